import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// The words of a search. Something matches if it has all of them, in any case.
struct SearchWords {
    private let words: [String]

    init(_ text: String) { words = text.lowercased().split(separator: " ").prefix(8).map(String.init) }

    func match(_ texts: [String?]) -> Bool {
        let text = texts.compactMap(\.self).joined(separator: " ").lowercased()
        return words.allSatisfy { text.contains($0) }
    }

    func match(_ object: GuardedObject) -> Bool {
        match(
            [
                object.metadata.name, object.metadata.namespace, object.agent, object.requester, object.objective,
                object.message,
            ]
                + (object.plan?.changes ?? []).map(\.target))
    }
}

/// Tasks, pools, agents and policies with some words.
enum SearchPage {
    private static let most: Int = 20

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        guard let query = visit.address["q"] else {
            return ConsolePage(
                title: "Search", section: .search,
                content: [
                    ConsoleParts.empty("Enter a search term", "You can search for tasks, pools, agents and policies.")
                ]
            )
        }
        let words = SearchWords(query)
        var content: [HTML] = []
        for (kind, title) in [(GPUNodePool.kind, "Pools"), (AgentConfig.kind, "Agents")] {
            let found = try await visit.list(kind) { listed in
                listed.decoded().flatMap { words.match($0) ? (text: "\($0.metadata.key)", address: $0.path) : nil }
            }
            content.append(links(title, found))
        }
        let policies = (visit.policies ?? [:]).keys.sorted().filter { words.match([$0]) }
        content.append(links("Policies", policies.map { ($0, PolicyFacts.address(of: $0)) }))
        let tasks = TaskEntry.newestFirst(
            try await visit.list(AgentTask.kind) { TaskEntry($0, searchedFor: words) }.filter(\.hasWords))
        if !tasks.isEmpty {
            let all = PageAddress(ConsoleSection.tasks.path, query: ["q": query])
            content.append(
                ConsoleParts.card(
                    "Tasks", aside: ConsoleParts.link("View and filter all \(tasks.count.groupedText)", to: all.text),
                    [TasksPage.table(tasks.prefix(most).compactMap { $0.listed.decoded() }, now: visit.now)]))
        }
        if content.allSatisfy(\.markup.isEmpty) {
            content = [ConsoleParts.empty("No results", "Try fewer search terms.")]
        }
        return ConsolePage(
            title: "Search", section: .search, below: "Results for “\(query)” \(visit.scope).", content: content)
    }

    private static func links(_ title: String, _ links: [(text: String, address: String)]) -> HTML {
        guard !links.isEmpty else { return "" }
        let items = links.prefix(most).map { HTML("li", [:], ConsoleParts.link($0.text, to: $0.address)) }
        return ConsoleParts.card(
            title, aside: links.count > most ? "First \(most) of \(links.count.groupedText)" : "",
            [HTML("ul", ["class": "links"], items)])
    }
}

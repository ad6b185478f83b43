import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import YAML

@testable import InterlockConsole

/// Objects from YAML, and pages as people read them.
enum PageText {
    /// Noon on 2026-11-03 in UTC.
    static let now: Timestamp = WaitingPlan.now

    static func object<Resource: CustomResource>(_ name: String, in namespace: String = "shop", _ rest: String) throws
        -> Resource
    {
        let kind = Resource.kind
        let head = """
            apiVersion: \(kind.apiVersion)
            kind: \(kind.kind)
            metadata: {name: \(name), namespace: "\(kind.isNamespaced ? namespace : "")", uid: uid-\(name)}

            """
        return try Resource(json: YAMLParser.documents(in: head + rest, source: name)[0].value)
    }

    static func plan(of object: GuardedObject) -> PlanView {
        PlanView(object: object, summary: object.summary, differences: [], reader: nil, user: "alice", now: now)
    }
}

extension ConsolePage {
    var markup: String { HTML([HTML(title), below ?? ""] + tools + content).markup }

    /// Without tags, and with one space between words.
    var words: String {
        let texts = markup.split(separator: "<").map {
            $0.split(separator: ">", omittingEmptySubsequences: false).last ?? ""
        }
        return texts.flatMap { $0.split(separator: " ") }.joined(separator: " ")
    }
}

import InterlockAPI
import KubeClient
import KubeCore

/// What `pending` prints of the tasks, pools and agents that it has read.
package struct PendingList: Sendable {
    package static let kinds = [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind]
    /// Agents come first: they say who cannot approve their tasks.
    static let readingOrder: [ResourceKind] = kinds.reversed()

    private struct Place: Hashable {
        let kind: String
        let key: ObjectKey
    }

    package private(set) var context: PendingContext
    /// The kinds that the caller may not read in some namespace, or that the cluster does not have, with the reason.
    package internal(set) var unreadable: [ResourceKind: String] = [:]
    /// Whether any list has succeeded.
    package internal(set) var hasReadAny: Bool = false
    private let form: ListForm
    private var items: [Place: PendingItem] = [:]
    private var briefs: [Place: ObjectBrief] = [:]
    private var planning: Set<ObjectKey> = []

    package init(_ context: PendingContext, as form: ListForm) {
        self.context = context
        self.form = form
    }

    /// In no order.
    package var waiting: [PendingItem] { Array(items.values) }

    /// What needs a person for something other than an approval.
    package var others: [ObjectBrief] { briefs.values.sorted { ($0.key, $0.kind) < ($1.key, $1.kind) } }

    /// The number of tasks that wait for something other than an approval.
    package var otherWaitingTasks: Int { planning.count }

    /// Whether an object can make a difference to the list.
    static func concerns(_ listed: ListedObject) -> Bool { listed.mayNeedPerson || listed.phase == .planning }

    mutating func add(_ listed: ListedObject, asking session: ClusterSession) async throws {
        if listed.phase == .planning { planning.insert(listed.key) }
        guard listed.mayNeedPerson, let object = listed.decoded() else { return }
        context.note(object)
        let place = Place(kind: listed.kind.kind, key: object.metadata.key)
        if object.isWaiting {
            let eligibility = try await session.eligibility(for: object, &context)
            items[place] = PendingItem(object, policies: context.policies, eligibility: eligibility, as: form)
        } else if object.attention != nil {
            briefs[place] = ObjectBrief(object, as: form)
        }
    }

    mutating func remove(_ key: ObjectKey, of kind: ResourceKind) {
        let place = Place(kind: kind.kind, key: key)
        (items[place], briefs[place]) = (nil, nil)
        if kind == AgentTask.kind { planning.remove(key) }
        if kind == AgentConfig.kind { context.involved[key] = nil }
    }

    mutating func removeObjects() {
        (items, briefs, planning, context.involved) = ([:], [:], [], [:])
    }
}

extension ClusterSession {
    /// Reads what waits in some namespaces. One that refuses a kind does not hide what waits in the others.
    package func pending(in namespaces: [String], _ context: PendingContext, as form: ListForm) async throws
        -> PendingList
    {
        var list = PendingList(context, as: form)
        for kind in PendingList.readingOrder {
            for namespace in namespaces {
                do {
                    list = try await reduce(kind, in: [namespace], into: list) { list, item in
                        try await list.add(ListedObject(item, kind: kind), asking: self)
                    }
                    list.hasReadAny = true
                } catch {
                    list.unreadable[kind] = try Self.reason(whyUnreadable: kind, error)
                }
            }
        }
        return list
    }

    /// Throws any error other than a missing right or a missing kind.
    static func reason(whyUnreadable kind: ResourceKind, _ error: any Error) throws -> String {
        guard let error = error as? APIError, error.isForbidden || error.isNotFound else { throw error }
        return printable(
            error.isNotFound
                ? "this cluster does not have \(kind.qualifiedPlural); \(Invocation.command("install")) installs them"
                : "\(error)")
    }
}

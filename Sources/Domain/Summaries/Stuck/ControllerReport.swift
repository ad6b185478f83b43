import InterlockAPI
import JSON
import KubeCore

/// What only the controller's process can know about its health.
///
/// The leader writes it into its lock with each renewal, which costs no request. Everybody with the role
/// `interlock-reader` can read the lock, so the report has no free text and names no object.
package struct ControllerReport: Sendable, Hashable {
    package enum Fault: String, Sendable, CaseIterable {
        case cachesUnusable = "CachesUnusable"
        case kindUnreadable = "KindUnreadable"
        case noProgress = "NoProgress"
        case clockSetBack = "ClockSetBack"
        case certificateLost = "CertificateLost"
        case haltLost = "HaltLost"
        case guardMissing = "GuardMissing"
        case guardIncomplete = "GuardIncomplete"
        case guardUnreachable = "GuardUnreachable"
        case stampsMissing = "StampsMissing"
        case stampsUnreachable = "StampsUnreachable"
        case writesWithoutVerdict = "WritesWithoutVerdict"
        case journalNotWritten = "JournalNotWritten"
        case journalNotCopied = "JournalNotCopied"
    }

    /// What a fault is about. The raw values name the lines of `status`.
    package enum Part: String, Sendable, CaseIterable {
        case controller, caches, webhook, journal, restore
    }

    package static let annotation = "interlock.dev/health"

    /// With the time at which each began.
    package var faults: [Fault: Timestamp] = [:]
    /// Nil if the leader could not read the webhook's configuration.
    package var writeGuard: WriteGuard?
    /// Whether a webhook is installed whose probe has no result.
    package var hasUnprobedWebhook: Bool = false
    /// Nil without a journal.
    package var journal: JournalReport?

    package init() {}

    /// Nil unless the current holder of the lock has written a report.
    package init?(lease: JSONValue?) {
        guard let text = lease?[path: "metadata", "annotations", Self.annotation]?.stringValue,
            let json = try? JSONValue(parsing: text), let holder = json["holder"],
            holder == lease?[path: "spec", "holderIdentity"]
        else { return nil }
        for fault in Fault.allCases {
            faults[fault] = json[path: "faults", fault.rawValue]?.stringValue.flatMap(Timestamp.init(parsing:))
        }
        writeGuard = json["writes"]?.stringValue.flatMap(WriteGuard.init(rawValue:))
        hasUnprobedWebhook = json["unprobed"] == true
        journal = json["journal"].map(JournalReport.init)
    }

    /// The value of the annotation.
    package func text(by holder: String) -> String {
        let times = Fault.allCases.compactMap { fault in faults[fault].map { (fault.rawValue, $0.json) } }
        var members: JSONObject = ["holder": .string(holder), "faults": .object(JSONObject(times))]
        members["writes"] = writeGuard.map { .string($0.rawValue) }
        if hasUnprobedWebhook { members["unprobed"] = true }
        members["journal"] = journal?.json
        return JSONValue.object(members).text()
    }

    /// The most urgent first.
    package var stuck: [StuckItem] { stuck { _ in true } }

    package func stuck(where isIncluded: (Fault) -> Bool) -> [StuckItem] {
        Fault.allCases.filter(isIncluded).compactMap { fault in
            let (reason, message, remedy) = fault.explanation
            return faults[fault].map {
                StuckItem(
                    reason: reason, kind: nil, key: ObjectKey(name: ""), since: $0, message: message, remedy: remedy)
            }
        }.sorted()
    }
}

extension ControllerReport.Fault {
    private static let reachWebhook: String =
        "let the API server reach the port named webhook of the controller's pods; interlock doctor shows the error"

    package var part: ControllerReport.Part {
        switch self {
        case .cachesUnusable, .noProgress, .clockSetBack, .certificateLost: .controller
        case .guardMissing, .guardIncomplete, .guardUnreachable, .stampsMissing, .stampsUnreachable,
            .writesWithoutVerdict:
            .webhook
        case .journalNotWritten, .journalNotCopied: .journal
        case .kindUnreadable: .caches
        case .haltLost: .restore
        }
    }

    fileprivate var explanation: (StuckReason, message: String, remedy: String) {
        switch self {
        case .cachesUnusable:
            (
                .leaderNotReconciling,
                "the leader is not admitting changes because its caches are out of date or contain an unreadable object",
                ObservedObject.checkController
            )
        case .kindUnreadable:
            (
                .kindUnreadable,
                "the controller cannot list a kind that decisions depend on, so the changes and measurements that need it wait",
                "the controller's log names the kind; let the controller list and watch it, or repair its API"
            )
        case .noProgress:
            (
                .leaderNotReconciling,
                "the leader holds its lock but is not completing reconciles, so leases do not end",
                ObservedObject.checkController
            )
        case .clockSetBack:
            (
                .clockSetBack, "the controller's clock was set back, so leases end late and spend is not counted",
                "correct the clock of the controller's node; if it is already correct, restart the controller"
            )
        case .certificateLost:
            (
                .certificateLost, "the webhook's certificate is missing or has expired",
                "check the controller's log for the cause; if you provide your own certificate, restore its Secret"
            )
        case .haltLost:
            (
                .haltLost, "the cluster was restored to a time before a halt, so that halt has ended",
                "run interlock halt again if it is still needed; the controller's log names the policies"
            )
        case .guardMissing:
            (
                .webhookMissing,
                "the webhook interlock-writes is not installed, so agents with a role can write past every policy and halt",
                "set guardWrites=true in the chart or run interlock install --apply --guard-writes, or remove the agents' roles"
            )
        case .guardIncomplete:
            (
                .webhookMissing, "the webhook interlock-writes does not cover all writes that agents can make",
                "interlock doctor names the agents and the setting"
            )
        case .guardUnreachable:
            (.webhookUnreachable, "the API server gets no answer from the webhook interlock-writes", Self.reachWebhook)
        case .stampsMissing:
            (
                .webhookMissing,
                "the webhook interlock-stamps was removed, so kubectl and GitOps tools cannot write tasks, pools and agents",
                "run helm upgrade or interlock install --apply; if you removed it on purpose, restart the controller"
            )
        case .stampsUnreachable:
            (
                .webhookUnreachable,
                "the API server gets no answer from the webhook interlock-stamps, so kubectl and GitOps tools cannot write tasks, pools and agents",
                Self.reachWebhook
            )
        case .writesWithoutVerdict:
            (
                .writesWithoutVerdict, "direct writes of agents are not getting a verdict",
                "check that one controller stays the leader and has enough CPU, and that the other replicas reach it"
            )
        case .journalNotWritten:
            (
                .journalNotWritten, "the journal cannot be written, so audit events are kept only in memory",
                "repair or enlarge its volume before the controller restarts; the controller's log has the error"
            )
        case .journalNotCopied:
            (
                .journalNotWritten, "the journal cannot be copied to its bucket",
                "the event JournalNotCopied and the controller's log have the error"
            )
        }
    }
}

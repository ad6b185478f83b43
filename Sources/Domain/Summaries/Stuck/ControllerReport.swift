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
        case noProgress = "NoProgress"
        case clockSetBack = "ClockSetBack"
        case certificateLost = "CertificateLost"
    }

    /// In bytes.
    package struct Volume: Sendable, Hashable {
        package let available: Int64
        package let capacity: Int64

        package init(available: Int64, capacity: Int64) { (self.available, self.capacity) = (available, capacity) }
    }

    package static let annotation = "interlock.dev/health"

    /// With the time at which each began.
    package var faults: [Fault: Timestamp] = [:]
    package var journalVolume: Volume?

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
        if let available = json[path: "journal", "available"]?.integerValue,
            let capacity = json[path: "journal", "capacity"]?.integerValue, capacity > 0, 0...capacity ~= available
        {
            journalVolume = Volume(available: available, capacity: capacity)
        }
    }

    /// The value of the annotation.
    package func text(by holder: String) -> String {
        let times = Fault.allCases.compactMap { fault in faults[fault].map { (fault.rawValue, $0.json) } }
        var members: JSONObject = ["holder": .string(holder), "faults": .object(JSONObject(times))]
        members["journal"] = journalVolume.map {
            ["available": .integer($0.available), "capacity": .integer($0.capacity)]
        }
        return JSONValue.object(members).text()
    }

    package var stuck: [StuckItem] {
        faults.map { fault, since in
            let (reason, message, remedy) = fault.explanation
            return StuckItem(
                reason: reason, kind: nil, key: ObjectKey(name: ""), since: since, message: message, remedy: remedy)
        }.sorted()
    }
}

extension ControllerReport.Fault {
    fileprivate var explanation: (StuckReason, message: String, remedy: String) {
        switch self {
        case .cachesUnusable:
            (
                .leaderNotReconciling,
                "the leader is not admitting changes because its caches are out of date or contain an unreadable object",
                ObservedObject.checkController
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
        }
    }
}

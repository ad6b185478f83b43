import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// The nodes that leave a pool.
extension WhyReport {
    /// `-o json` has all of them.
    private static let maximumDrains: Int = 20

    func drains(of object: GuardedObject) -> [String] {
        let all: [NodeDrain] = object.drains.filter { $0.needsAttention }
        var result: [String] = []
        for drain in all.prefix(Self.maximumDrains) {
            let time: String = drain.node.drainAt.map { " at \($0)" } ?? ", not scheduled"
            var details: [String] = [drain.cause]
            if let end = drain.node.admittedUntil { details.append("admitted until \(end)") }
            if let pods = drain.pods { details.append("pods: \(pods)") }
            if let obstacle = drain.obstacle { details.append("blocked: \(obstacle)") }
            result += facts.lines("drain", "node \(drain.node.name)\(time)", style: .yellow)
            result += facts.lines("", details)
        }
        if all.count > Self.maximumDrains {
            result += facts.lines("drain", "and \(all.count - Self.maximumDrains) more")
        }
        return result
    }
}

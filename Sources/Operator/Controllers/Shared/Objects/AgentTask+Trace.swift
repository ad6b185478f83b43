import Cryptography
import InterlockAPI
import KubeCore
import OpenTelemetry
import Text

extension AgentTask {
    /// The trace in which the agent asked for the task; nil if the task names none.
    var agentTrace: String? {
        metadata.annotations[InterlockKey.traceParent].flatMap(TraceContext.init(parsing:))?.trace
    }

    /// The trace of the task's life: the agent's, or one of its own.
    var traceID: String {
        agentTrace ?? TraceContext.identifier("\(metadata.uid)/Requested/\(metadata.generation)", digits: 32)
    }
}

extension TraceContext {
    /// Derives an identifier from a text, so that a span that is sent twice has the same ID.
    static func identifier(_ text: String, digits: Int) -> String {
        String(Hexadecimal.text(Digest.sha256(text.utf8)).prefix(digits))
    }
}

import HTTP
import InterlockAPI
import KubeCore
import KubeRuntime
import Text

/// The address at which browsers reach the console. Only the controller's command line sets it: people trust the link in a
/// message, so no author of an object may choose it.
package struct ConsoleAddress: Sendable, Hashable {
    /// Without a slash at the end.
    private let base: String

    /// Nil unless it is an `http` or `https` URL without user, query and fragment, and needs no escaping in any format.
    package init?(_ text: String) {
        guard let scheme = ["http://", "https://"].first(where: text.hasPrefix), text.utf8.count <= 500 else {
            return nil
        }
        let host = text.dropFirst(scheme.count).prefix { $0 != "/" }
        let path = String(text.dropFirst(scheme.count + host.count))
        guard !host.isEmpty, host.utf8.allSatisfy(HTTPHost.isCharacter),
            PercentEncoding.encode(path, except: "-._~/") == path
        else { return nil }
        base = text.hasSuffix("/") ? String(text.dropLast()) : text
    }

    /// The object's page, which knows whether the plan is still the one of the message; the first page for other kinds.
    func link(to object: ObjectReference, plan digest: String?) -> String {
        guard [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind].contains(where: { $0.kind == object.kind }) else {
            return base + "/"
        }
        let path = [object.kind.lowercased(), object.namespace, object.name].map { "/" + PercentEncoding.encode($0) }
        return base + path.joined() + (digest.map { "?plan=" + PercentEncoding.encode($0, except: ":") } ?? "")
    }
}

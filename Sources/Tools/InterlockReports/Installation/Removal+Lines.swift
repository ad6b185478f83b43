import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Text

extension Removal {
    /// What `uninstall` shows before it asks.
    package func lines(_ terminal: Terminal) -> [String] {
        var lines = [terminal.styled("Uninstall Interlock", .bold)]
        let place = "namespace \(printable(namespace))"
        if deletesNamespace {
            lines.append("  delete    the controller, its roles, the admission policies, and \(place) with its")
            lines.append("            objects; afterward, only RBAC limits what agents and users can change")
            if let release { lines.append("  delete    the Helm release \(printable(release)), with the namespace") }
        } else {
            lines.append(
                "  delete    the controller, its roles and the admission policies; afterward, only RBAC limits")
            lines.append("            what agents and users can change")
            lines.append("  keep      \(place)")
        }
        lines += volumes.map { "  keep      PersistentVolumeClaim \(printable($0))" }
        if let helmCommand { lines.append("  keep      the Helm release and its other objects, until \(helmCommand)") }
        let counts = objects.map { "\($0.kind) (\($0.count))" }.joined(separator: ", ")
        if !counts.isEmpty {
            lines.append("  \(keepsObjects ? "keep  " : "delete")    every \(counts)")
            if !keepsObjects {
                lines.append("            (--keep-objects keeps them for the next installation)")
            }
        }
        if !runningJobs.isEmpty {
            let noun = NumberText.count(runningJobs.count, "running Job")
            let names = printable(runningJobs.map(\.description).joined(separator: ", "))
            lines.append("  \(keepsObjects ? "keep  " : "stop  ")    \(noun) of tasks: \(names)")
        }
        if !leases.isEmpty {
            let loss: String = keepsObjects ? "nothing ends before the next installation" : "would lose their end"
            lines.append("  keep      leased workloads that \(loss):")
            lines += leases.map { "              " + printable("\($0.namespace)/\($0.title) (\($0.costText))") }
            lines.append("            (to end them first, run \(Invocation.command("halt --end-workloads")))")
        }
        for pool in pools {
            let nodes = NumberText.count(pool.nodes, "node")
            let object = pool.providerObject.map { " (\(printable($0)))" } ?? ""
            lines.append("  keep      \(nodes) of GPUNodePool \(printable("\(pool.key)"))\(object)")
            guard pool.isReference, let governed = pool.providerObject.map({ printable($0) }) else { continue }
            lines.append(
                keepsObjects
                    ? "  keep      the size that Interlock set for \(governed)"
                    : "  release   \(governed), as if its pool were deleted: Interlock stops limiting it")
        }
        if leavingNodes > 0 {
            let nodes = NumberText.count(leavingNodes, "node")
            lines.append("  cancel    the scheduled drain of \(nodes), and remove Interlock's taint")
        }
        if !delivered.isEmpty {
            let noun = NumberText.count(delivered.count, "ConfigMap")
            lines.append("  keep      \(noun) for agents")
        }
        return lines
    }
}

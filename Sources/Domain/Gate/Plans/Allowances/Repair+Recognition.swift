import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    mutating func searchRepair() -> Repair? {
        guard change.before != nil else { return isRunOfCronJob() ? .run : nil }
        guard change.changesTemplate, change.revisionQuery != nil, let live = livePods() else {
            return nil
        }
        let ready = Set(live.pods.filter(\.isReady).map(\.revision))
        // A pod that is only known from the status has no revision, and counts as one of the present template.
        if !ready.contains(""), revisions().isLastReady(after: change, ready: ready, hasReplicas: live.replicas > 0) {
            return .revision
        }
        return ready.isEmpty && change.kind != .daemonSet && !Repair.move.fields(of: decoded).isEmpty ? .move : nil
    }
}

extension Repair {
    private static let placement: [HarmlessField] = [
        HarmlessField("nodeSelector/** affinity/nodeAffinity/**"),
        HarmlessField("affinity nodeName") { $0 == nil || $0 == [:] },
    ].map { $0.below("template/spec") }

    func fields(of decoded: DecodedChange) -> [FieldDifference] {
        switch self {
        case .run: return decoded.differences
        case .revision:
            return decoded.contentDifferences.filter { $0.path.hasPrefix("/spec/template/") }
                + decoded.change.restoredAnnotations
        case .move:
            let (old, new) = (Self.tolerations(in: decoded.change.before), Self.tolerations(in: decoded.change.after))
            // Such pods could be moved to the control plane.
            guard new.allSatisfy({ $0["key"]?.stringValue?.hasPrefix("node-role.kubernetes.io/") == false }) else {
                return []
            }
            let isTolerable: Bool = new.allSatisfy {
                old.contains($0) || AcceleratorResources.taintKeys.contains($0["key"]?.stringValue ?? "")
            }
            let known: [HarmlessField] =
                Self.placement + (isTolerable ? [HarmlessField("template/spec/tolerations/**")] : [])
            return decoded.contentDifferences.filter { known.unlisted(among: [$0]).isEmpty }
        }
    }

    private static func tolerations(in spec: JSONValue?) -> [JSONValue] {
        PodView.template(in: spec).spec["tolerations"]?.arrayValue ?? []
    }
}

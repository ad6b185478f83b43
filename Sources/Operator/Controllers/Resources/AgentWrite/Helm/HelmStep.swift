import Gate
import InterlockAPI
import JSON

/// An object that a Helm command may write, as far as its manifests tell.
enum HelmStep: Sendable {
    case apply(JSONValue, after: JSONValue?)
    case delete(JSONValue)
    /// Helm deletes an earlier hook of the same name, and creates this one.
    case hook(JSONValue)

    /// Each takes a read and a dry run, within the time of one review.
    static let maximumChanged: Int = 200

    /// Helm also sets back what was changed without it. That is usual for workloads, so a few are planned in any case.
    private static let unchangedWorkloads: Int = 10

    var manifest: JSONValue {
        switch self {
        case .apply(let manifest, _), .delete(let manifest), .hook(let manifest): manifest
        }
    }

    var isHook: Bool { if case .hook = self { true } else { false } }

    /// Compares two manifests, first as text.
    ///
    /// - Parameter failed: of a later revision than `before`, which the cluster may have in part.
    static func all(
        from before: [HelmDocument], to after: [HelmDocument], failed: [HelmDocument]?, hooks: [HelmDocument]
    ) throws -> [HelmStep] {
        var same: Set<HelmDocument> = Set(before).intersection(after)
        if let failed { same.formIntersection(failed) }
        same.subtract(after.filter(\.isWorkload).prefix(unchangedWorkloads))
        var parser = HelmParser()
        func objects(_ documents: [HelmDocument]) throws -> [JSONValue] {
            try parser.objects(in: documents.filter { !same.contains($0) })
        }
        func byName(_ objects: [JSONValue]) -> [String: JSONValue] {
            Dictionary(objects.map { (name(of: $0), $0) }) { $1 }
        }
        let (old, new) = (try objects(before), try objects(after))
        let earlier: [[String: JSONValue]] = [byName(old)] + (try failed.map { [byName(try objects($0))] } ?? [])
        var (changed, unchanged): ([HelmStep], [HelmStep]) = ([], [])
        for manifest in new {
            try Task.checkCancellation()
            let step: HelmStep = .apply(manifest, after: earlier[0][name(of: manifest)])
            // A new version of a chart changes the labels of all its objects, which Interlock does not judge.
            if !earlier.allSatisfy({
                ObjectWrite(from: $0[name(of: manifest)].map(HelmPlanner.stored), to: HelmPlanner.stored(manifest))
                    .isEmpty
            }) {
                changed.append(step)
            } else if ["Deployment", "StatefulSet"].contains(manifest["kind"]) {
                unchanged.append(step)
            }
            guard changed.count <= maximumChanged else { throw HelmGap.tooManyObjects }
        }
        let kept = Set(new.map(name))
        // A task has only one write for each object, unless that is deleted and returns as a hook.
        var planned = Set((changed + unchanged).map { name(of: $0.manifest) })
        changed += old.filter { !kept.contains(name(of: $0)) }.map(delete)
        changed += try parser.objects(in: hooks).filter {
            $0.generatedName != nil || planned.insert(name(of: $0)).inserted
        }.map(hook)
        guard changed.count <= maximumChanged else { throw HelmGap.tooManyObjects }
        return changed + unchanged.prefix(unchangedWorkloads)
    }

    private static func name(of manifest: JSONValue) -> String {
        let target = ChangeTarget(ofManifest: manifest)
        return "\(target.kind.rawValue)/\(target.name)"
    }
}

import Differences
import Gate
import InterlockAPI
import JSON

extension CheckedChange {
    /// What each of `targets` does, with the name of its object.
    var differences: [(target: String, difference: ChangeDifference)] {
        let planned = Dictionary((plan?.changes ?? []).map { ($0.name, $0) }) { first, _ in first }
        return targets.filter { $0.before != $0.after }.map { change in
            // Comments are public, and `before` may come from the cluster.
            guard change.kind.name != "Secret" else {
                return (change.target, ChangeDifference(change: change.name, lines: [], gap: "it is a Secret"))
            }
            var after = change.after
            for unproven in change.unproven { after = after?.marking(unproven.field.split(separator: ".")[...]) }
            guard let planned = planned[change.name] else {
                let (before, after) = (
                    change.before.map { ["spec": $0] as JSONValue }, after.map { ["spec": $0] as JSONValue }
                )
                return (change.target, ChangeDifference(change: change.name, before: before, after: after))
            }
            return (change.target, ChangeDifference(planned, before: change.before, after: after))
        }
    }
}

extension JSONValue {
    /// With words in place of the value that stands in for an unknown one.
    fileprivate func marking(_ path: ArraySlice<Substring>) -> JSONValue {
        guard let key = path.first.map(String.init) else { return "unknown" }
        guard var object = objectValue else { return self }
        object[key] = object[key]?.marking(path.dropFirst())
        return .object(object)
    }
}

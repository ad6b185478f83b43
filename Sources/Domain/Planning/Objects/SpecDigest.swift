import Gate
import InterlockAPI
import JSON

/// The digest of a decoded spec, so that an explicit default and an omitted one have the same digest.
package enum SpecDigest {
    package static func of(_ spec: some SchemaObject) -> String { ContentDigest.sha256(spec.json) }
}

import InterlockAPI
import SSHSignature

/// The `allowed_signers` files that policies name, parsed once per version.
public struct SignerFiles: Sendable {
    private var files: [AllowedSignersReference: AllowedSigners] = [:]
    /// The namespace of the ConfigMaps, for messages; empty if the files were not read.
    public let namespace: String
    let revision: Revision = Revision()

    /// Every file counts as missing.
    public static let none = SignerFiles([:], namespace: "")

    /// - Parameter namespace: the controller's own.
    public init(_ texts: [AllowedSignersReference: String], namespace: String) {
        self.namespace = namespace
        files = texts.mapValues { AllowedSigners($0) }
    }

    func file(_ reference: AllowedSignersReference) -> Result<AllowedSigners, Missing> {
        if let file = files[reference] { return .success(file) }
        return .failure(
            Missing(
                message: namespace.isEmpty
                    ? "\(reference.title) was not loaded, so the allowed signers are unknown"
                    : "\(reference.title) does not exist; create the ConfigMap in namespace \(namespace), with the label \(InterlockKey.allowedSigners)"
            ))
    }

    /// The first missing file of these.
    func missing(among references: [AllowedSignersReference]) -> Missing? {
        references.lazy.compactMap { reference in
            guard case .failure(let missing) = file(reference) else { return nil }
            return missing
        }.first
    }

    /// The files of these that exist.
    func lists(_ references: [AllowedSignersReference]) -> [AllowedSigners] { references.compactMap { files[$0] } }

    struct Missing: Error, Hashable {
        var message: String
    }

    /// The lines that cannot be used in the files that a policy names, a message each. Missing files are reported where
    /// an approval waits for them.
    public func problems(for policy: GuardPolicySpec) -> [String] {
        let sets = policy.approvals.flatMap { [$0.from] + $0.committee.map(\.from) }
        return sets.flatMap(\.allowedSigners).withoutRepetition.flatMap { reference -> [String] in
            (files[reference]?.problems ?? []).map { "\(reference.title), \($0)" }
        }
    }
}

extension AllowedSignersReference {
    var title: String { "key \(key) of ConfigMap \(configMap)" }
}

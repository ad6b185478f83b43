import AWS
import KubeClient

extension CredentialSource {
    /// The credentials that the standard AWS environment variables configure.
    ///
    /// - Parameter region: the region of the token service, unless the environment names one.
    package static func configured(by environment: [String: String], region: String) throws(AWSError)
        -> CredentialSource
    {
        CredentialSource(try SignIn(environment: environment, region: region), environment: environment) { path in
            String(decoding: try LocalFile.read(path, limit: 1 << 20), as: UTF8.self)
        }
    }
}

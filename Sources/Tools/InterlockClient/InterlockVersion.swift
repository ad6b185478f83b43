/// The version that this program reports to users and servers.
package enum InterlockVersion {
    package static let text = "0.5.0"
}

/// When the webhook's certificate must be replaced, and what users are told about it.
package enum CertificateRenewal {
    /// The Secret in which the controller keeps the certificate that it generates.
    package static let secretName: String = "interlock-webhook-generated"
    /// From this time before its expiry, the controller replaces a generated certificate.
    package static let renewalTime: Duration = .seconds(365 * 86_400)
    /// From this time before its expiry, the controller warns. cert-manager renews its certificates two days earlier.
    package static let warningTime: Duration = .seconds(28 * 86_400)
    package static let remedy: String =
        "renew it if you manage it; otherwise, see the controller's log for why the renewal fails"

    package static func message(timeLeft: Duration) -> String {
        timeLeft <= .zero
            ? "the webhook's certificate has expired, so kubectl cannot write tasks, pools and agents"
            : "the webhook's certificate expires in \(timeLeft.components.seconds / 86_400) days"
    }
}

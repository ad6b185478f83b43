extension InterlockMetrics {
    static let webhookCertificateLeft = "interlock_webhook_certificate_left_seconds"

    static let webhookHelp = [
        // gauge
        webhookCertificateLeft: "Time until the webhook's certificate expires; NaN without a webhook."
    ]
}

extension InterlockMetrics {
    static let webhookCertificateLeft = "interlock_webhook_certificate_left_seconds"

    static let webhookHelp = [
        // gauge
        webhookCertificateLeft:
            "Time until the webhook's certificate expires; 0 if it is missing or unusable, NaN without a webhook."
    ]
}

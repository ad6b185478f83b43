import AWS
import ArgumentParser
import Controllers
import Evidence
import FoundationEssentials
import InterlockClient
import KubeCEL
import KubeCore
import KubeRuntime
import ObjectStorage
import SSHSignature

/// Options for the record of everything that happens.
struct JournalOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Directory for the journal: one line for each plan, verdict, approval, admission, step, check and rule change.",
            discussion: "Requires --journal-key. Read it with interlock journal.",
            valueName: "directory"),
        completion: .directory)
    var journal: String?

    @Option(
        help: ArgumentHelp(
            "Private key that signs the journal, from ssh-keygen -t ed25519 -N ''.", valueName: "file"),
        completion: .file())
    var journalKey: String?

    @Option(
        help: ArgumentHelp(
            "Bucket to which the journal is copied every minute, in the form s3://BUCKET/PREFIX.",
            discussion: """
                Credentials come from the standard AWS sources: AWS_ACCESS_KEY_ID, web identity (IRSA), a credentials \
                file, or container credentials (EKS Pod Identity). Temporary credentials are refreshed automatically.
                """, valueName: "bucket"))
    var journalBucket: String?

    @Option(
        help: ArgumentHelp(
            "Region of the bucket. Default: $AWS_REGION, $AWS_DEFAULT_REGION or us-east-1.", valueName: "region"))
    var journalRegion: String?

    @Option(
        help: ArgumentHelp(
            "Address of an S3-compatible server. Default: $AWS_ENDPOINT_URL_S3, $AWS_ENDPOINT_URL, or AWS in the region.",
            valueName: "url"))
    var journalEndpoint: String?

    @Option(
        help: ArgumentHelp(
            "Delete journal files this many days after their last line, such as 400d.",
            discussion:
                "With --journal-bucket, files are deleted only after they are uploaded. Default: keep all files.",
            valueName: "days"))
    var journalRetention: String?

    @Option(
        help: ArgumentHelp(
            "Space that the journal may use, such as 10Gi, if its file system does not show that limit.",
            discussion: "Used for warnings only; nothing is deleted. Default: the size of the file system.",
            valueName: "size"))
    var journalCapacity: String?

    private var capacityBytes: Int64? {
        // The text is reported by `validate`.
        guard let bytes = journalCapacity.flatMap({ try? Quantity(parsing: $0) })?.approximateDouble else { return nil }
        return (1...1e18).contains(bytes) ? Int64(bytes) : nil
    }

    private var retentionDays: Int64? {
        guard let text = journalRetention, text.hasSuffix("d"), let days = Int64(text.dropLast()) else { return nil }
        return (1...36_500).contains(days) ? days : nil
    }

    func validate() throws {
        guard journalRetention == nil || journal != nil else {
            throw ValidationError("--journal-retention requires --journal")
        }
        guard journalRetention == nil || retentionDays != nil else {
            throw ValidationError("--journal-retention must be a number of days from 1d to 36500d")
        }
        guard journalCapacity == nil || journal != nil else {
            throw ValidationError("--journal-capacity requires --journal")
        }
        guard journalCapacity == nil || capacityBytes != nil else {
            throw ValidationError("--journal-capacity must be a positive size, such as 500Mi or 10Gi")
        }
        guard journalBucket == nil || journal != nil else {
            throw ValidationError(
                "--journal-bucket requires --journal, because the bucket receives a copy of that directory")
        }
        guard (journal == nil) == (journalKey == nil) else {
            throw ValidationError("--journal and --journal-key must be used together")
        }
    }

    /// Nil without a journal.
    func settings() throws -> JournalSettings? {
        guard let journal, let journalKey else { return nil }
        let text = try UserFile.text(of: journalKey)
        let key: PrivateKey
        do throws(SSHSignatureError) {
            key = try PrivateKey(openSSH: text)
        } catch {
            throw CommandExit.error("\(printable(journalKey)): \(error)")
        }
        try createFolder(journal)
        var settings = JournalSettings(folder: JournalFolder(journal), key: key)
        settings.bucket = try journalBucket.map(bucket)
        settings.retention = retentionDays.map { .seconds($0 * 86_400) }
        settings.capacity = capacityBytes
        return settings
    }

    private func createFolder(_ path: String) throws {
        do {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        } catch {
            throw CommandExit.error(
                "the journal directory \(printable(path)) cannot be created: \(systemReason(of: error))")
        }
    }

    private func bucket(_ text: String) throws -> Bucket {
        let environment = ConnectionOptions.environment
        let region = journalRegion ?? AWSRegion.configured(in: environment) ?? "us-east-1"
        do {
            let endpoint = journalEndpoint ?? AWSEndpoint.configured(for: "S3", in: environment)
            let address = try BucketAddress(text, region: region, endpoint: endpoint)
            return Bucket(
                address, source: try CredentialSource.configured(by: environment, region: region),
                tls: AWSEndpoint.tls(in: environment),
                proxy: try address.server().proxy(in: environment),
                allowsChecksums: environment["AWS_REQUEST_CHECKSUM_CALCULATION"]?.lowercased() != "when_required",
                now: { Timestamp.systemNow().microseconds / 1_000_000 })
        } catch {
            throw CommandExit.error("--journal-bucket: \(error)")
        }
    }
}

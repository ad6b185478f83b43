import Evidence
import ObjectStorage
import SSHSignature

/// Where the journal is written, and with which key it is signed.
public struct JournalSettings: Sendable {
    public var folder: JournalFolder
    public var key: PrivateKey
    /// Gets a copy of each file. Nil for none.
    public var bucket: Bucket?
    /// Files are removed this long after their last line, if the bucket has them. Nil keeps all.
    public var retention: Duration?
    /// How many bytes the files may take, if that is less than their file system has.
    package var capacity: Int64?
    /// Checkpoints are signed this often, also when nothing happened.
    public var checkpointPeriod = Duration.seconds(60)

    public init(folder: JournalFolder, key: PrivateKey) {
        self.folder = folder
        self.key = key
    }
}

import KubeCore

/// The marks of objects that were created from a backup. Users can write them, so they never permit anything.
package enum RestoreKey {
    /// An annotation of `interlock restore`, with the object's UID in the backup. A new object with it waits for its status.
    package static let restoredFrom: String = "interlock.dev/restored-from"
    /// Velero labels every object that it creates.
    package static let veleroLabel: String = "velero.io/restore-name"
}

extension ObjectMeta {
    /// Whether the object is marked as created from a backup.
    package var isRestored: Bool {
        annotations[RestoreKey.restoredFrom] != nil || labels[RestoreKey.veleroLabel] != nil
    }
}

import InterlockClient
import JSON

/// The manifests of `submit`: what will be applied, and what was applied before.
package struct SubmitFiles {
    package let manifests: SubmittedManifests
    package let previous: SubmittedManifests
    /// They name everything else in the files.
    package let notes: [String]

    package init(reading paths: [String], previous: String?) throws {
        let files = try InputFiles(reading: paths)
        try self.init(
            files.texts, previous: try previous.map { try InputFiles.texts(of: [$0]) },
            notes: InputFiles.SkippedFile.notes(files.skipped))
    }

    init(_ texts: [SourceText], previous earlier: [SourceText]?, notes: [CheckFinding] = []) throws {
        var skipped = SkippedObjects()
        let operation: HelmOperation = earlier == nil ? .install : .upgrade
        var applied: [ManifestObject] = []
        for object in try Self.objects(in: texts, skipped: &skipped) {
            if operation.applies(object) {
                applied.append(object)
            } else {
                skipped.add(object, because: .hookNotRun(operation))
            }
        }
        guard !applied.isEmpty else {
            throw ClientError(
                .invalid,
                "the files contain no objects to apply; hooks that this Helm command would not run do not count")
        }
        let mark: [UInt8] = Array("# Source: ".utf8)
        manifests = try Self.manifests(applied, isFromHelm: texts.contains { $0.bytes.firstRange(of: mark) != nil })
        let before: [ManifestObject] = try Self.objects(in: earlier ?? [], skipped: &skipped)
        if let name = earlier?.first?.name, before.isEmpty {
            throw ClientError(
                .invalid,
                "\(printable(name)) contains no object, so the plan would lack what the upgrade deletes; check the command that wrote it, or omit --previous for a first installation"
            )
        }
        // Hooks do not belong to a release, so an upgrade does not delete those that the chart has dropped.
        previous = try Self.manifests(before.filter(\.helmHooks.isEmpty), isFromHelm: false)
        self.notes = (notes + skipped.notes).map(\.line)
    }

    private static func objects(in texts: [SourceText], skipped: inout SkippedObjects) throws -> [ManifestObject] {
        var objects: [ManifestObject] = []
        do throws(CheckFinding) {
            for text in texts { objects += try ManifestFile(text).clusterObjects(skipped: &skipped) }
        } catch {
            throw ClientError(finding: error)
        }
        return objects
    }

    private static func manifests(_ objects: [ManifestObject], isFromHelm: Bool) throws -> SubmittedManifests {
        var seen: [String: [ManifestObject]] = [:]
        for object in objects {
            // A dry run needs the name.
            guard !object.name.isEmpty else { throw ClientError(finding: object.missingName) }
            if let first = seen[object.name]?.first(where: { $0.value.isSameObject(as: object.value) }) {
                throw object.error(
                    at: "metadata.name",
                    printable("\(object.kind) \(object.name) is defined twice, first at \(first.place.description)"))
            }
            seen[object.name, default: []].append(object)
        }
        return SubmittedManifests(objects: objects.map(\.value), isFromHelm: isFromHelm)
    }
}

import Foundation
import ProgramRuns
import RepositoryRoot
import Testing

@testable import Machines

@Suite("Scripts/generate/gpu-instance-types")
struct InstanceTypeScriptTests {
    @Test("new machine types are added to the table, existing ones stay, and a GPU without a class is reported")
    func update() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "types-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let table = folder.appending(path: "instance-types.txt")
        let list = repositoryRoot.appending(path: "Sources/Base/CDataFiles/data/gpus/instance-types.txt")
        try FileManager.default.copyItem(at: list, to: table)
        let files = [
            "--aws":
                "p4d.24xlarge\tNVIDIA\tA100\t8\t40960\np99.48xlarge\tNVIDIA\tA100\t16\t81920\nz9.large\tACME\tX1\t1\t8\n",
            "--google": "a9-highgpu-8g\tnvidia-b200\t8\nct6e-standard-1t\tct6e\t1\n",
            "--azure": "Standard_NC192ads_A100_v4\t8\r\nStandard_NP80s\t8\r\n",
        ]
        var command = [
            repositoryRoot.appending(path: "Scripts/generate/gpu-instance-types").path, "--table", table.path,
        ]
        for (option, text) in files {
            let file = folder.appending(path: option)
            try Data(text.utf8).write(to: file)
            command += [option, file.path]
        }
        let run = try await ProgramRun(command)
        #expect(run.code == 1)
        #expect(run.errors.contains("aws z9.large: its GPU has no class"))
        func lines(_ url: URL) throws -> Set<Substring> {
            Set(String(decoding: try Data(contentsOf: url), as: UTF8.self).split(separator: "\n"))
        }
        let added = try lines(table).subtracting(lines(list))
        #expect(
            added == [
                "aws p99.48xlarge 16 nvidia-a100-80gb", "azure standard_nc192ads_a100_v4 8 nvidia-a100-80gb",
                "google a9-highgpu-8g 8 nvidia-b200",
            ])
        #expect(try lines(list).isSubset(of: lines(table)))
    }

    @Test("all GPUs in the table have a known name, and a part of a GPU counts as one")
    func names() {
        for cloud in [Cloud.aws, .google, .azure] {
            for (type, entry) in GPUInstanceTypes.table(of: cloud) {
                #expect(GPUNames[entry.gpuClass] != nil, "\(type)")
            }
        }
        let part = GPUInstanceTypes.table(of: .aws)["gr6f.4xlarge"]
        #expect(part?.isPart == true && part?.count == 1)
    }
}

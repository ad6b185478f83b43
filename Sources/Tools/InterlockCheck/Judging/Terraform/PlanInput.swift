import InterlockClient
import Terraform

/// A Terraform plan, or the error of its parser.
struct PlanInput: Sendable {
    /// The path as the user gave it, or `standard input`.
    let name: String
    let content: Result<TerraformPlan, TerraformError>

    init(path: String) throws {
        self.init(
            name: UserFile.name(of: path), bytes: try UserFile.bytes(of: path, limit: PlanLimits().maximumBytes))
    }

    init(_ text: SourceText) {
        self.init(name: text.name, bytes: text.bytes)
    }

    /// The text itself is not kept, because it may contain secrets.
    private init(name: String, bytes: [UInt8]) {
        self.name = name
        do throws(TerraformError) {
            content = .success(try TerraformPlan.read(parsing: bytes))
        } catch {
            content = .failure(error)
        }
    }
}

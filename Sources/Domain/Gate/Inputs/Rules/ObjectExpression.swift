import CEL
import JSON
import KubeCEL

/// A CEL expression over one object of the cluster, for the checks of tasks.
public struct ObjectExpression: Sendable {
    private static let environment = Environment.kubernetes(variables: [.init("object", .dynamic)])
    private let program: Program

    /// Throws a message about the first error.
    public init(_ text: String) throws(Problem) {
        do throws(CompileError) {
            program = try Self.environment.compile(Source(text), expecting: .bool)
        } catch {
            let problem = error.problems.first
            let (line, column) = error.source.position(at: problem?.offset ?? 0)
            throw Problem(description: "\(problem?.message ?? "it cannot be read"), at \(line):\(column)")
        }
    }

    /// The first error of an expression; nil if there is none.
    public static func problem(in text: String) -> String? {
        do throws(Problem) {
            _ = try Self(text)
            return nil
        } catch {
            return error.description
        }
    }

    /// Whether it is true for an object.
    public func isTrue(for object: JSONValue) throws(Problem) -> Bool {
        var activation = Activation(Self.environment)
        activation["object"] = Value(object)
        switch program.evaluate(activation, limits: Limits(cost: RuleLimits.perExpression)).value {
        case .bool(let isTrue): return isTrue
        case .error(let error): throw Problem(description: String(error.message.prefix(300)))
        case let other: throw Problem(description: "its value is of type \(other.typeName), not a boolean")
        }
    }

    public struct Problem: Error, CustomStringConvertible {
        public let description: String
    }
}

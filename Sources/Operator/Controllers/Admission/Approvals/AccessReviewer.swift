import Gate
import JSON
import KubeCore
import KubeRuntime

/// Asks the API server who may approve, and caches the answers for a short time.
///
/// If there is no answer, it asks again with back-off.
actor AccessReviewer {
    struct Question: Sendable, Hashable {
        var user: String
        var groups: [String]
        var verb: String
        var kind: ResourceKind
        var key: ObjectKey
    }

    struct Answer: Sendable, Hashable {
        var authorCheck: ApprovalAnnotation.AuthorCheck
        /// Set if the API server gave no answer.
        var retryAfter: Duration?
    }

    private struct Entry {
        var authorization: ApprovalAnnotation.AuthorCheck
        var until: Duration
        /// How many requests in a row had no answer.
        var failures = 0
    }

    static let lifetime = Duration.seconds(30)
    static let maximumRemembered = 1024

    private let stopwatch: Stopwatch
    private var entries: [Question: Entry] = [:]

    init(clock: any Clock<Duration>) {
        stopwatch = Stopwatch(clock)
    }

    /// - Parameter review: creates a SubjectAccessReview and returns the server's version of it.
    func answer(
        _ question: Question, by review: @Sendable (JSONValue) async throws -> JSONValue
    ) async -> Answer {
        let known = entries[question]
        if let known, known.until > stopwatch.elapsed { return Self.answer(known, now: stopwatch.elapsed) }
        var entry: Entry
        do {
            entry = Entry(authorization: Self.authorization(try await review(question.review), question), until: .zero)
        } catch {
            entry = Entry(authorization: .unknown(Self.failure(question, "\(error)")), until: .zero)
        }
        if case .unknown = entry.authorization {
            entry.failures = (known?.failures ?? 0) + 1
            entry.until = stopwatch.elapsed + min(Self.lifetime, .seconds(1 << min(entry.failures - 1, 5)))
        } else {
            entry.until = stopwatch.elapsed + Self.lifetime
        }
        remember(entry, for: question)
        return Self.answer(entry, now: stopwatch.elapsed)
    }

    private static func answer(_ entry: Entry, now: Duration) -> Answer {
        guard case .unknown = entry.authorization else { return Answer(authorCheck: entry.authorization) }
        return Answer(authorCheck: entry.authorization, retryAfter: max(entry.until - now, .zero))
    }

    private func remember(_ entry: Entry, for question: Question) {
        if entries.count >= Self.maximumRemembered, entries[question] == nil {
            let kept = entries.sorted { $0.value.until > $1.value.until }.prefix(Self.maximumRemembered / 2)
            entries = Dictionary(uniqueKeysWithValues: kept.map { ($0.key, $0.value) })
        }
        entries[question] = entry
    }

    var numberOfAnswers: Int { entries.count }

    private static func authorization(_ review: JSONValue, _ question: Question) -> ApprovalAnnotation.AuthorCheck {
        let status = review["status"]
        let isDenied = status?["denied"]?.boolValue ?? false
        if let error = status?["evaluationError"]?.stringValue, !error.isEmpty,
            isDenied || status?["allowed"]?.boolValue != true
        {
            return .unknown(failure(question, error))
        }
        guard let isAllowed = status?["allowed"]?.boolValue else {
            return .unknown(failure(question, "the response contains no decision"))
        }
        if isAllowed, !isDenied { return .allowed }
        return .refused(
            "\(question.user) is not allowed to \(question.verb) \(question.kind.plural) here; grant that verb with RBAC"
        )
    }

    private static func failure(_ question: Question, _ error: String) -> String {
        """
        the API server did not report whether \(question.user) may \(question.verb) \(question.kind.plural) \
        (\(error.prefix(200))); the controller will retry
        """
    }
}

extension AccessReviewer.Question {
    fileprivate var review: JSONValue {
        [
            "apiVersion": .string(ResourceKind.subjectAccessReview.apiVersion),
            "kind": .string(ResourceKind.subjectAccessReview.kind),
            "spec": [
                "user": .string(user), "groups": .array(groups.map(JSONValue.string)),
                "resourceAttributes": [
                    "verb": .string(verb), "group": .string(kind.group), "version": .string(kind.version),
                    "resource": .string(kind.plural), "namespace": .string(key.namespace), "name": .string(key.name),
                ],
            ],
        ]
    }
}

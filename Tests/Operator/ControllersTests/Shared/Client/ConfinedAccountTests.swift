import HTTP
import KubeCore
import Testing

@testable import Controllers
@testable import KubeClient

@Suite("A confined account")
struct ConfinedAccountTests {
    @Test("sends a request again whose refusal has lost its text", arguments: ["", #"{"kind":"Status","apiV"#])
    func lostText(body: String) async throws {
        let sender = try await ConfinedAccount(name: .planning, namespace: "system").ifNeeded {
            guard let account = Impersonation.current else {
                throw ResponseStatus.status(code: 403, headers: HTTPHeaders(), body: Array(body.utf8))
            }
            return account.user
        }
        #expect(sender == "system:serviceaccount:system:interlock-planning")
    }
}

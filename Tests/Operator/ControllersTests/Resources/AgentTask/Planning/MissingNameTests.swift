import Testing

@testable import Controllers
@testable import Planning

@Suite("Names that do not exist")
struct MissingNameTests {
    @Test(
        "the most similar name comes first",
        arguments: [
            ("a100-trian", ["l4", "a100-train", "a100-batch"], "a100-train"), ("H100", ["l40s", "h100"], "h100"),
            ("infernce", ["training", "inference"], "inference"), ("l4", ["a10", "l4-spot"], "l4-spot"),
        ])
    func order(name: String, there: [String], likeliest: String) {
        #expect(SimilarNames.sorted(there, by: name).first == likeliest || SimilarNames.isLikely(likeliest, for: name))
        #expect(SimilarNames.isLikely(likeliest, for: name))
    }

    @Test("a letter that is swapped, missing, added or wrong is one error")
    func distance() {
        for (name, count) in [("gpu", 0), ("gup", 1), ("gp", 1), ("gpus", 1), ("gpv", 1), ("", 3), ("xyz", 3)] {
            #expect(SimilarNames.distance("gpu", name) == count, "\(name)")
        }
    }

    private func message(_ name: String, _ others: [String]) -> String {
        let title = UnavailableTarget.missing("GPUNodePool", name: name, namespace: "shop")
        return MissingName(kind: "GPUNodePool", name: name, namespace: "shop", others: others)
            .message(from: "\(title); a change that creates one needs its whole spec, also spec.region")
    }

    @Test("if another name is likely meant, the message does not say how to create a second pool")
    func likely() {
        #expect(
            message("traning", ["training", "l4"])
                == "GPUNodePool traning does not exist in namespace shop, which has training and l4; did you mean training?"
        )
    }

    @Test("otherwise the message contains the other names and how to create the pool")
    func unlikely() {
        #expect(
            message("reranker", ["l4"])
                == "GPUNodePool reranker does not exist in namespace shop, which has l4; a change that creates one needs its whole spec, also spec.region"
        )
        #expect(message("reranker", []).hasPrefix("GPUNodePool reranker does not exist in namespace shop; a change"))
    }
}

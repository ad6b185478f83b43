import InterlockAPI
import JSON

/// The changes to an agent that require no approval: changes to its responses, and changes that reduce its access.
enum HarmlessAgents {
    static func unlisted(from before: AgentConfigSpec, to after: AgentConfigSpec, in differences: [FieldDifference])
        -> [String]
    {
        var fields = [HarmlessField("enabled owner/team prompt/**")]
        if after.tools.allSatisfy({ tool in before.tools.contains { $0.utf8.elementsEqual(tool.utf8) } }) {
            fields.append(HarmlessField("tools/*"))
        }
        if after.retrieval.allSatisfy({ isKnown($0, among: before.retrieval) }) {
            fields.append(HarmlessField("retrieval/**"))
        }
        // With only known endpoints, prompts and their data reach no new destination, and bounds have already checked
        // each region and price.
        if after.endpoints.allSatisfy({ isKnown($0, among: before.endpoints) }) {
            fields.append(HarmlessField("endpoints/**"))
        }
        if !spreadsDanger(from: before, to: after) { fields.append(HarmlessField("features/** flags/**")) }
        return fields.unlisted(among: differences)
    }

    private static func isKnown(_ index: RetrievalIndex, among earlier: [RetrievalIndex]) -> Bool {
        earlier.contains {
            $0.index == index.index && $0.region == index.region && (index.encryptedAtRest || !$0.encryptedAtRest)
        }
    }

    private static func isKnown(_ endpoint: ModelEndpoint, among earlier: [ModelEndpoint]) -> Bool {
        earlier.contains { other in
            var weighted = other
            weighted.weight = endpoint.weight
            return weighted == endpoint
        }
    }

    /// Whether a dangerous feature gets more sessions or more time, or stops being marked as dangerous.
    private static func spreadsDanger(from before: AgentConfigSpec, to after: AgentConfigSpec) -> Bool {
        let losesMark = before.flags.filter(\.isDangerous).contains { old in
            !after.flags.contains { $0.name == old.name && $0.isDangerous }
        }
        return losesMark
            || after.flags.filter(\.isDangerous).contains { new in
                if after.features[new.name] == true, before.features[new.name] != true { return true }
                guard let old = before.flags.first(where: { $0.name == new.name }) else { return new.percentage > 0 }
                let lastsLonger = old.until.map { end in new.until.map { $0 > end } ?? true } ?? false
                return new.percentage > old.percentage || (lastsLonger && new.percentage > 0)
            }
    }
}

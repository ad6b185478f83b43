import Gate
import InterlockAPI
import InterlockClient
import InterlockPrices
import JSON
import KubeCore
import Machines

/// A scan for programs. What is not known is null, and never 0.
package enum ScanDocument {
    /// - Parameter opinions: nil without policies.
    package static func json(_ scan: ClusterScan, opinions: [PolicyOpinion]? = nil) -> JSONValue {
        var document: JSONObject = [
            "server": .string(scan.server), "time": scan.time.json, "user": text(scan.caller?.user),
            "prices": prices(of: scan), "allNodes": number(scan.allNodes),
            "nodes": number(scan.allNodes == nil ? nil : scan.nodes),
            "gpus": number(scan.allNodes == nil ? nil : scan.gpus), "hourly": json(scan.hourly),
            "hourlyAtLimits": json(scan.hourlyAtLimits), "unlimited": .bool(!scan.unlimitedGroups.isEmpty),
            "unrequested": scan.unrequested.map(json) ?? .null,
        ]
        document["groups"] = .array(scan.groups.map { json($0, isRead: scan.allNodes != nil) })
        document["namespaces"] = list(scan.namespaces, json)
        document["serviceAccounts"] = list(scan.accounts, json)
        document["policy"] = opinions.map { .array($0.map(json)) }
        document["problems"] = list(scan.problems) {
            ["kind": .string($0.kind.rawValue), "message": .string($0.message)]
        }
        return .object(document)
    }

    private static func text(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }

    private static func number(_ number: Int?) -> JSONValue { number.map { .integer(Int64($0)) } ?? .null }

    private static func list<Element>(_ list: [Element]?, _ json: (Element) -> JSONValue) -> JSONValue {
        list.map { .array($0.map(json)) } ?? .null
    }

    private static func prices(of scan: ClusterScan) -> JSONValue {
        let books = list(scan.prices.books) { book in
            [
                "name": .string(book.metadata.name), "source": book.spec.source?.json ?? .null,
                "ageInDays": number(book.spec.source?.age(at: scan.time)),
            ]
        }
        return [
            "origin": .string(scan.prices.origin.rawValue),
            "currency": text(scan.currency.isEmpty ? nil : scan.currency),
            "books": books,
        ]
    }

    private static func json(_ amount: Amount) -> JSONValue {
        ["amount": amount.isWhole ? amount.known.json : .null, "atLeast": amount.known.json]
    }

    private static func json(_ share: GPUShare) -> JSONValue {
        [
            "gpus": share.isCounted ? .double(share.gpus) : .null, "gpusAtLeast": .double(share.gpus),
            "hourly": json(share.hourly),
        ]
    }

    private static func json(_ use: NamespaceUse) -> JSONValue {
        [
            "name": .string(use.name), "pods": number(use.pods), "waitingPods": number(use.waitingPods),
            "gpus": .double(use.share.gpus), "hourly": json(use.share.hourly),
        ]
    }

    private static func identity(of group: ScannedGroup) -> JSONObject {
        let maker =
            switch group.maker {
            case .nodeGroup(let kind): kind.rawValue
            case .none: "None"
            case .nodePool, .machineDeployment, .machinePool, .computeClass: group.maker.title
            }
        return ["name": .string(group.name), "maker": .string(maker), "namespace": text(group.namespace)]
    }

    /// - Parameter isRead: whether the nodes were read.
    private static func json(_ group: ScannedGroup, isRead: Bool) -> JSONValue {
        var object = identity(of: group)
        object["object"] = text(group.object?.key.description)
        object["pool"] = text(group.pool?.description)
        object["platform"] = text(group.platform?.name)
        object["cloud"] = text(group.cloud?.rawValue)
        object["region"] = text(group.region)
        object["zones"] = list(group.zones, JSONValue.string)
        object["inAnotherCluster"] = .bool(group.isElsewhere)
        object["nodes"] = number(isRead ? group.nodes : nil)
        object["gpus"] = number(isRead && group.areAllCounted ? group.gpus : nil)
        object["hourly"] = json(group.hourly + (isRead ? .zero : .unknown))
        object["unrequested"] = group.unrequested.map(json) ?? .null
        object["machines"] = list(group.machines, json)
        object["allowedInstanceTypes"] = list(Set(group.allowed.compactMap(\.instanceType)).sorted(), JSONValue.string)
        object["limit"] = json(group.limit)
        object["namespaces"] = list(group.namespaces, json)
        return .object(object)
    }

    private static func json(_ machines: ScannedMachines) -> JSONValue {
        [
            "nodes": number(machines.nodes), "instanceType": text(machines.instanceType),
            "gpuClass": text(machines.gpuClass), "gpusPerNode": number(machines.gpusPerNode),
            "capacityType": .string(machines.capacityType.rawValue), "region": text(machines.region),
            "hourlyPerNode": machines.price?.json ?? .null,
        ]
    }

    private static func json(_ limit: GroupLimit) -> JSONValue {
        switch limit {
        case .unlimited(let reason): ["state": "Unlimited", "reason": .string(reason)]
        case .unknown(let reason): ["state": "Unknown", "reason": .string(reason)]
        case .limited(let most):
            [
                "state": "Limited", "nodes": number(most.nodes), "gpus": number(most.gpus), "hourly": json(most.hourly),
                "dearestMix": list(most.dearestMix, json),
            ]
        }
    }

    private static func json(_ account: AccountAccess) -> JSONValue {
        let isGroup = if case .group = account.subject { true } else { false }
        return [
            "name": .string(account.subject.title), "kind": isGroup ? "Group" : "ServiceAccount",
            "system": .bool(account.isSystem), "power": .string(account.power.rawValue),
            "grants": list(account.grants, json),
        ]
    }

    private static func json(_ grant: AccountAccess.Grant) -> JSONValue {
        [
            "power": .string(grant.power.rawValue), "resources": list(grant.resources, JSONValue.string),
            "resourceNames": list(grant.names, JSONValue.string), "namespace": text(grant.namespace),
            "actsAs": text(grant.actsAs?.title), "role": .string(grant.role), "binding": .string(grant.binding),
        ]
    }

    private static func json(_ opinion: PolicyOpinion) -> JSONValue {
        var object = identity(of: opinion.group)
        object["subject"] = text(opinion.subject)
        object["answer"] = .string(opinion.answer.rawValue)
        object["reasons"] = list(opinion.reasons) { ["rule": text($0.rule), "message": .string($0.message)] }
        return .object(object)
    }
}

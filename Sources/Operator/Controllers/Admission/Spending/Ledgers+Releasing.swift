import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers

extension Ledgers {
    /// Releases reservations whose holder was never admitted, and returns those that still count. Call this under the
    /// admission lock.
    ///
    /// The caches show most admissions, and `AssumedAdmissions` has the latest ones of this process. If neither knows
    /// the holder, another process may be about to admit it. Writing the holder's status first makes that write fail,
    /// after which the reservation can be released safely. See `docs/contributing/decisions/0023`.
    ///
    /// - Parameter uid: of the object that is being admitted, whose old reservation is replaced.
    func releaseStale(
        _ reservations: [Reservation], replacing uid: String? = nil, at now: Timestamp
    ) async throws -> [Reservation] {
        var kept: [Reservation] = []
        for reservation in reservations where reservation.uid != uid {
            switch state(of: reservation) {
            case .active: kept.append(reservation)
            case .ended: continue
            case .unconfirmed: try await release(reservation, at: now)
            }
        }
        return kept
    }

    private enum ReservationState {
        /// Admitted, and its target has not adopted all of it.
        case active
        /// The target has adopted the change, or the holder has ended.
        case ended
        /// Nothing shows that the holder was admitted.
        case unconfirmed
    }

    private func state(of reservation: Reservation) -> ReservationState {
        guard let holder = ReservationHolder(reservation) else { return .ended }
        if holder.kind == AgentTask.kind {
            guard let cached = context.cluster.tasks.store[holder.key], cached.uid == holder.uid,
                cached.document.string(at: "status", "admission", "digest") == reservation.digest
            else { return lock.assumed.contains(holder.uid) ? .active : .unconfirmed }
            // The store can be newer than the totals derived from it, so update them first.
            context.cluster.committed.recount(task: holder.key)
            return cached.phase == .applying && !cached.isBeingDeleted ? .active : .ended
        }
        guard let cached = context.cluster.pools.store[holder.key], cached.uid == holder.uid,
            cached.document.string(at: "status", "admittedBy", "digest") == reservation.digest
        else { return lock.assumed.contains(holder.uid) ? .active : .unconfirmed }
        context.cluster.committed.recount(pool: holder.key)
        return .ended
    }

    /// Releases a reservation after ensuring that no in-flight write can still admit its holder.
    private func release(_ reservation: Reservation, at now: Timestamp) async throws {
        guard let holder = ReservationHolder(reservation) else { return }
        let address = ResourceReference(kind: holder.kind, key: holder.key)
        let live = try await context.client.get(address)
        // A deleted holder cannot be admitted any more, nor can another object with its name.
        guard let live, live[path: "metadata", "uid"]?.stringValue == holder.uid else { return }
        let path = holder.kind == AgentTask.kind ? "admission" : "admittedBy"
        if live[path: "status", path, "digest"]?.stringValue == reservation.digest {
            throw ControllerError.outdatedRead("\(holder.kind.kind) \(holder.key)")
        }
        // Any status write changes the resource version, which makes an in-flight admission fail. It also reconciles the
        // holder, which then writes its own message again.
        let newMessage =
            "the reservation for plan \(PlanName.short(reservation.digest)) was released at \(now.microTime)"
        let patch: JSONValue = [
            "metadata": ["resourceVersion": live[path: "metadata", "resourceVersion"] ?? ""],
            "status": ["message": .string(newMessage)],
        ]
        do {
            _ = try await context.client(of: self).merge(address, patch, into: .status)
        } catch let answer as Status where answer.hasCode(.conflict, .notFound) {
            throw ControllerError.outdatedRead("\(holder.kind.kind) \(holder.key)")
        }
        context.logger.notice(
            "released a reservation that has no admission",
            metadata: ["holder": "\(reservation.holder)", "plan": "\(reservation.digest)"])
    }
}

import CCurl

/// The loop itself: executes commands, runs libcurl and delivers results, all on one thread.
final class TransferDriver {
    private typealias Instant = ContinuousClock.Instant

    private let loop: TransferLoop
    private let multi: MultiHandle
    private var waiting: [UInt64: TransferOrder] = [:]
    private var running: [UInt64: Transfer] = [:]
    private var identifiers: [UnsafeMutableRawPointer: UInt64] = [:]
    private var admission: AdmissionQueue
    /// No time limit passes before this; nil without limits.
    private var nextCheck: Instant?
    private var isStopping = false

    init(loop: TransferLoop, multi: MultiHandle) {
        self.loop = loop
        self.multi = multi
        admission = AdmissionQueue(limits: loop.admissionLimits)
        let connections = max(1, loop.admissionLimits.exclusive)
        _ = il_multi_set_long(multi.pointer, CURLMOPT_MAX_HOST_CONNECTIONS, connections)
        // By default, libcurl closes all but four connections after every burst of requests, and the next burst needs new
        // TLS handshakes. This keeps those of a few hosts.
        _ = il_multi_set_long(multi.pointer, CURLMOPT_MAXCONNECTS, 4 * connections)
    }

    func run() {
        while true {
            for command in loop.takeCommands() { take(command) }
            if isStopping { break }
            let rest = perform()
            collectEnded()
            handleReceived()
            checkLimits()
            if loop.isPaced, running.isEmpty, waiting.isEmpty { break }
            var descriptors: Int32 = 0
            curl_multi_poll(multi.pointer, nil, 0, min(rest, pollTimeout), &descriptors)
        }
        stop()
    }

    /// Runs all transfers once, and returns the longest sleep that is safe afterwards, in milliseconds.
    ///
    /// libcurl can have the rest of an HTTP/2 response in its own buffers while neither the socket nor a timer signals
    /// it. The transfer would then wait for an unrelated timer, usually that of its connect limit:
    /// - Before 8.4, a pass that handles a timer also discards the timers that it sets for the same transfer within its
    ///   first millisecond (curl #11937). So the timer that was next before the pass still limits the sleep after it.
    /// - 7.88 sets no timer when it resumes a stream whose buffer was full. So a pass that delivered data is repeated.
    private func perform() -> Int32 {
        var timer = -1
        curl_multi_timeout(multi.pointer, &timer)
        var count: Int32 = 0
        curl_multi_perform(multi.pointer, &count)
        guard count > 0 else { return .max }
        if running.values.contains(where: { $0.hasReceived && $0.head.version == .http2 }) { return 0 }
        return timer < 0 ? .max : Int32(clamping: timer)
    }

    private func take(_ command: TransferLoop.Command) {
        switch command {
        case .start(let order):
            if order.cancellation.isSet || isStopping {
                order.fail(HTTPError(isStopping ? .shutDown : .cancelled, origin: order.origin.description))
                return
            }
            waiting[order.id] = order
            checkAgain(at: order.limits.total.map { order.begun + $0 })
            admission.enqueue(order.id, for: order.origin)
            admit(order.origin)
        case .cancel(let id):
            end(id, .cancelled)
        case .limitIdle(let id, let limit):
            guard let transfer = running[id] else { return }
            transfer.idleLimit = limit
            checkAgain(at: transfer.check(now: .now).next)
        case .shutDown:
            isStopping = true
        }
    }

    private func admit(_ origin: HTTPOrigin) {
        while let id = admission.admit(for: origin) {
            guard let order = waiting.removeValue(forKey: id) else {
                admission.release(for: origin)
                continue
            }
            begin(order)
        }
    }

    private func begin(_ order: TransferOrder) {
        guard let easy = EasyHandle() else {
            return fail(order, HTTPError(.outOfResources, origin: order.origin.description))
        }
        let transfer = Transfer(order: order, easy: easy)
        if let error = transfer.prepare(loop) { return fail(order, error) }
        guard curl_multi_add_handle(multi.pointer, transfer.easy.pointer) == CURLM_OK else {
            return fail(order, HTTPError(.outOfResources, origin: order.origin.description))
        }
        running[order.id] = transfer
        identifiers[transfer.easy.pointer] = order.id
        checkAgain(at: transfer.check(now: .now).next)
    }

    private func fail(_ order: TransferOrder, _ error: HTTPError) {
        admission.release(for: order.origin)
        order.fail(error)
    }

    private func remove(_ id: UInt64) -> Transfer? {
        guard let transfer = running.removeValue(forKey: id) else { return nil }
        identifiers[transfer.easy.pointer] = nil
        curl_multi_remove_handle(multi.pointer, transfer.easy.pointer)
        if transfer.head.isComplete { admission.observe(transfer.head.version, from: transfer.order.origin) }
        admission.release(for: transfer.order.origin)
        return transfer
    }

    /// Ends a transfer from this side.
    private func end(_ id: UInt64, _ kind: HTTPError.Kind) {
        if let order = waiting.removeValue(forKey: id) {
            admission.withdraw(id, for: order.origin)
            order.fail(HTTPError(kind, origin: order.origin.description))
        } else if let transfer = remove(id) {
            complete(transfer, transfer.error(kind))
            admit(transfer.order.origin)
        }
    }

    private func collectEnded() {
        var handle: UnsafeMutableRawPointer?
        var code = CURLE_OK
        while il_multi_next_ended(multi.pointer, &handle, &code) == 1 {
            guard let handle, let id = identifiers[handle], let transfer = remove(id) else { continue }
            complete(transfer, transfer.failure(code))
            admit(transfer.order.origin)
        }
    }

    private func complete(_ transfer: Transfer, _ error: HTTPError?) {
        switch transfer.order.recipient {
        case .ping: break
        case .unary(let continuation):
            if let error { return continuation.resume(returning: .failure(error)) }
            let head = transfer.head
            continuation.resume(
                returning: .success(
                    HTTPResponse(
                        status: head.status, headers: head.headers, body: transfer.takeReceived(), version: head.version
                    )))
        case .stream(let continuation, let buffer):
            if error == nil { deliver(transfer, buffer) }
            guard transfer.hasStreamBegun else {
                return continuation.resume(
                    returning: .failure(error ?? transfer.error(.protocolViolation)))
            }
            buffer.finish(error)
        }
    }

    private func handleReceived() {
        for transfer in running.values where transfer.hasReceived {
            transfer.hasReceived = false
            if case .stream(_, let buffer) = transfer.order.recipient { deliver(transfer, buffer) }
            guard ConnectionPing.mayBeNeeded(for: transfer) else { continue }
            transfer.pingTime = .now + ConnectionPing.delay
            checkAgain(at: transfer.pingTime)
        }
    }

    private func deliver(_ transfer: Transfer, _ buffer: StreamBuffer) {
        if let version = transfer.takeVersion() {
            admission.observe(version, from: transfer.order.origin)
            admit(transfer.order.origin)
        }
        transfer.startStream()
        buffer.flush()
    }
}

extension TransferDriver {
    private func checkAgain(at instant: Instant?) {
        guard let instant else { return }
        nextCheck = min(nextCheck ?? instant, instant)
    }

    /// Checks all transfers, but only if the earliest limit may have passed.
    private func checkLimits() {
        let now = Instant.now
        guard let due = nextCheck, due <= now else { return }
        nextCheck = nil
        for (id, order) in waiting {
            guard let total = order.limits.total else { continue }
            if order.begun + total <= now { end(id, .timeout(.total)) } else { checkAgain(at: order.begun + total) }
        }
        for (id, transfer) in running {
            let (passed, next) = transfer.check(now: now)
            if let passed { end(id, .timeout(passed)) } else { checkAgain(at: next) }
            if passed == nil { pingIfSilent(transfer, now: now) }
        }
    }

    private func pingIfSilent(_ transfer: Transfer, now: Instant) {
        guard let time = transfer.pingTime, time <= now else { return checkAgain(at: transfer.pingTime) }
        transfer.pingTime = nil
        let ping = ConnectionPing.order(for: transfer.order)
        if running[ping.id] == nil, waiting[ping.id] == nil { take(.start(ping)) }
    }

    private var pollTimeout: Int32 {
        guard let nextCheck else { return 600_000 }
        // One more, because a truncated millisecond would make the loop spin.
        return Int32(clamping: min(600_000, (nextCheck - Instant.now).wholeMilliseconds + 1))
    }

    private func stop() {
        for id in Array(waiting.keys) + Array(running.keys) { end(id, .shutDown) }
        for case .start(let order) in loop.close() {
            order.fail(HTTPError(.shutDown, origin: order.origin.description))
        }
        multi.destroy()
        loop.noteStop()
        loop.end()
    }
}

extension FullObjects {
    static let prices = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: PriceBook
        metadata:
        \(metadata)
        spec:
          currency: USD
          source: {name: AWS Price List, url: "https://example.com/prices", date: "2026-07-20"}
          prices:
          - {gpuClass: nvidia-l4, instanceType: g6.xlarge, region: eu-west-1, capacityType: Spot, hourly: "0.8048",
             from: "2026-11-01T00:00:00Z", until: "2027-01-01T00:00:00Z"}
          instanceTypes: [{name: g6.xlarge, gpuClass: nvidia-l4, gpus: 2, gpuName: l4, resource: nvidia.com/gpu,
            cpus: 4, memoryGiB: 16}]
          devices: [{name: example.com/npu, gpus: "0.50"}]
          models: [{model: large-*, input: "2.50", cachedInput: "0.25", cacheWrite: "3.125", output: "10"}]
        status:
          observedGeneration: 5
          prices: 1
          conditions:
          - type: Ready
            status: Unknown
            reason: Ready
            message: can be used
            observedGeneration: 5
            lastTransitionTime: "2026-11-21T10:08:59Z"

        """

    static let ledger = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: SpendLedger
        metadata:
        \(metadata)
        spec: {policy: gpu-guard, currency: USD, start: "2026-11-01T00:00:00Z", end: "2026-12-01T00:00:00Z",
            timeZone: Europe/Berlin}
        status:
          observedGeneration: 5
          reserved: "393.28"
          spent: "12"
          through: "2026-11-21T10:08:59Z"
          committed: "288"
          forecast: "300"
          breakdown: {parts: [{namespace: ns, pool: p, agent: a, amount: "288"}], unpricedPools: [ns/q]}
          ungoverned: {nodes: 3, hourly: "12", complete: false}
          budget: "1000"
          left: "700"
          daily: [{namespace: shop, pool: h100, agent: scaler, amounts: ["0", "10"], remainders: [0, 5]}]
          days: [{amount: "10", remainder: 5, since: "2026-11-20T00:00:00Z"}]
          accounts:
          - namespace: ns
            pool: p
            agent: a
            task: t
            assumed: true
            month: {amount: "12", remainder: 7, since: "2026-11-01T00:00:00Z"}
            day: {amount: "2", remainder: 8, since: "2026-11-21T00:00:00Z"}
            hour: {amount: "1", remainder: 9, since: "2026-11-21T10:00:00Z"}
          running: [{namespace: ns, workload: Deployment.apps/w, agent: a, task: t, gpus: 8, hourly: "80"}]
          podsSince: "2026-11-01T00:00:00Z"
          prices: [{instanceType: p5.48xlarge, gpuClass: nvidia-h100-80gb, gpusPerNode: 8, capacityType: Spot, region: eu-west-1, hourly: "80"}]
          closings:
          - {window: Month, of: ns, closed: true, at: "2026-11-21T10:08:59Z", until: "2026-12-01T00:00:00Z", amount: "1000",
             warnedAt: "2026-11-20T10:08:59Z", message: m}
          alerts: [{window: Day, since: "2026-11-21T00:00:00Z", of: ns, percent: 80, at: "2026-11-21T10:08:59Z"}]
          workloads:
          - {namespace: ns, kind: Deployment.apps, apiVersion: apps/v1, name: w, labels: {a: b}, gpus: 8, hourly: "80", running: "40",
             scaler: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, name: s}, pool: n/p, gpusOnPool: 2, unknownGPUs: why,
             observed: true, created: true, waiting: true, user: bot, uid: u, released: true, ownReplicas: 3, agentReplicas: 1,
             shares: [{agent: a, user: bot, replicas: 2}], largerPods: true, formerOwner: o,
             ending: {patch: {replicas: 2}, created: true, marks: [m], new: true, sizes: {/replicas: 3}, knownAt: "2026-11-21T10:08:59Z", resumedAt: "2026-11-21T10:08:59Z", disguised: true},
             unknownPrice: why, agent: a, task: t, taskUID: u, change: c, from: "2026-11-21T10:08:59Z", until: "2026-11-21T11:08:59Z",
             endedAt: "2026-11-21T10:09:59Z", unapproved: [{at: "2026-11-21T10:08:59Z", pods: 1, gpus: 2, hourly: "20",
             minimum: true}], reservedUntil: "2026-11-21T10:09:44Z", minHourly: "20"}
          countsNodes: true
          grants: [{namespace: ns, task: t, taskUID: u, user: bot, agent: a, gpus: 8, until: "2026-11-21T10:08:59Z", accepted: [x]}]
          increases:
          - {requester: r, agent: a, namespace: ns, kind: Deployment.apps, name: w, at: "2026-11-21T10:08:59Z", hourly: "20", total: "5", pods: 1,
             hourlyBefore: "60", minHourlyBefore: "20"}
          operations:
          - {operation: Scale, kind: Deployment.apps, requester: r, agent: a, namespace: ns, at: "2026-11-21T10:08:59Z", count: 2, field: f, lowest: 1, highest: 3, added: -1,
             restoredGPUs: 4, restoredReplicas: 2, restoredStrategy: {type: Recreate}, restoredPodGPUs: 2}
          teams: {ns: search}
          leases:
          - {namespace: ns, kind: Deployment.apps, apiVersion: apps/v1, name: w, uid: u, agent: a, user: bot, task: t, endsWithTask: true,
             earlierUIDs: [e], grant: g, nodes: {selection: s, hourly: "1", nodeHourly: "8", overrun: "2"}, writer: t, queued: true, held: true, policy: p, ending: {patch: {replicas: 2}, created: true, marks: [m], new: true, sizes: {/replicas: 3}, knownAt: "2026-11-21T10:08:59Z", resumedAt: "2026-11-21T10:08:59Z", disguised: true}, duration: 4h, lastingShare: 400,
             size: {gpus: 1, milliCPUs: 2, memoryMiB: 3, pods: 4, oldPodMilliGPUs: 500}, version: "7", pendingUntil: "2026-11-21T10:08:59Z", from: "2026-11-21T10:08:59Z",
             until: "2026-11-21T10:08:59Z", confirmedAt: "2026-11-21T10:08:59Z", noticeAt: "2026-11-21T10:08:59Z", endedAt: "2026-11-21T10:08:59Z",
             postponedUntil: "2026-11-21T10:08:59Z", dueAt: "2026-11-21T10:08:59Z", stoppedAt: "2026-11-21T10:08:59Z", overdueAt: "2026-11-21T10:08:59Z",
             unwritten: true, cause: c, revoked: true, stops: 1, resumed: true, hourly: "5", currency: USD, graceSeconds: 30, formerOwner: o, foreign: true, message: m}
          reservations:
          - {holder: AgentTask/n/t, uid: u, digest: "\(digest)", hourly: "393.28", at: "2026-11-21T10:08:59Z"}
          conditions:
          - type: Ready
            status: "True"
            reason: Ready
            message: can be used
            observedGeneration: 5
            lastTransitionTime: "2026-11-21T10:08:59Z"

        """
}

extension FullObjects {
    static let schedule = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: ScheduledTask
        metadata:
        \(metadata)
        spec:
          schedule: "0 20 * * 1-5"
          timeZone: Europe/Berlin
          startingDeadlineSeconds: 600
          concurrencyPolicy: Replace
          suspend: true
          successfulTasksHistoryLimit: 5
          failedTasksHistoryLimit: 7
          taskTemplate:
            metadata: {labels: {team: checkout}, annotations: {example.com/ticket: INC-1}}
            spec:
        \(taskSpec.replacing("\n", with: "\n    ").prefixed(by: "    "))
        status:
          observedGeneration: 5
          message: the next task is due tonight
          active: [nightly-29000000]
          lastScheduleTime: "2026-11-20T19:00:00Z"
          lastSuccessfulTime: "2026-11-20T19:10:00Z"
          nextScheduleTime: "2026-11-23T19:00:00Z"
          proof: {policies: "\(digest)", generation: 3, setAside: ["alice \(digest)"], requester: "\(digest)", syncAccount: flux, settledPlan: "\(digest)"}
          conditions:
          - type: Ready
            status: Unknown
            reason: Scheduled
            message: m
            observedGeneration: 5
            lastTransitionTime: "2026-11-21T10:08:59Z"

        """
}

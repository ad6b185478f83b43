/// Objects in which every field of every resource is set, to something other than its default.
enum FullObjects {
    static let yaml = task + policy + pool + agent + prices + ledger + schedule + verdicts

    static let digest = "sha256:" + String(repeating: "3f", count: 32)
    private static let terms = """
        {digest: "\(digest)", intent: "\(digest)", rules: [a], currency: USD, hourlyBefore: "1", hourlyAfter: "2", hourlyIncrease: "1", hourlyOverlap: "1", unlimited: true, costUnknown: true, losses: [c WorkLost], remainingPods: {PodDisruptionBudget b: 1}, surgeGPUs: 2, drains: [{change: c, count: 1, nodes: [a], work: \(work)}]}
        """

    private static let work = """
        [{kind: Job, namespace: ml, name: train, uid: u, pods: 4, gpus: 32, startedAt: "2026-11-21T10:08:59Z"}]
        """

    static let metadata = """
          name: full
          namespace: checkout-prod
          uid: 4901eaf0-d0f8-4c7c-997b-aab3c00ff21c
          resourceVersion: "53"
          generation: 5
          labels: {team: checkout}
          annotations: {interlock.dev/requested-by: agent-bot}
          ownerReferences:
          - {apiVersion: v1, kind: ConfigMap, name: owner, uid: u, controller: true, blockOwnerDeletion: true}
          finalizers: [interlock.dev/test]
          creationTimestamp: "2026-11-21T10:08:59Z"
          deletionTimestamp: "2026-11-21T11:08:59Z"
        """

    /// What a task, a pool and an agent have in common in their status.
    private static let decided = """
          needs: 2 of group platform-approvers
          message: waits for approval
          plan:
            digest: \(digest)
            impact: Destructive
            unknownCost: why
            cost: {currency: USD, hourlyBefore: "196.64", hourlyAfter: "589.92", hourlyDelta: "393.28", hourlyOverlap: "196.64",
              worstCase: "1573.12", unnoticed: "1573.12", overrun: "3", peakHourlyDelta: "400", monthlyBefore: "100", monthlyAfter: "300", note: why}
            changes:
            - name: more-h100
              kind: AgentConfig
              target: devops-assistant
              uid: u
              operation: Delete
              impact: High
              effect: 2 → 6 nodes
              gpusBefore: 2
              gpusAfter: 6
              evictions: {nodes: 1, gpus: 8, nodeNames: [node], namespaces: [ml], omittedPods: 1, providerChooses: true, unknown: u,
                work: \(work), omittedWork: 1, obstacle: o, afterLease: true,
                pods: [{namespace: ml, name: train, node: node, gpus: 8, startedAt: "2026-11-21T10:08:59Z"}]}
              routine: [Scale]
              grant: g
              effects: [{type: DataLost, text: deletes the volume data, dependents: [Pod a], affected: [Job b]}, {type: WorkLost, text: stops it, outage: true, otherOutage: BudgetOutage, affected: [PodDisruptionBudget b], remainingPods: 1}]
              verb: Update
              unlisted: [/spec/model]
              sum: 1 → 6 nodes within 1h without approval
              fields:
              - {path: /spec/replicas, from: 2, to: {any: [thing]}, fromDigest: \(digest), toDigest: \(digest), fromHidden: true, toHidden: true}
              omitted: 3
              remainder:
                fields: [{path: /spec/model, from: a, to: b, fromDigest: \(digest), toDigest: \(digest), fromHidden: true, toHidden: true}]
                missing: 1
              impliedReplicas: {value: 2, field: floor}
              digest: \(digest)
              requestDigest: \(digest)
              beforeDigest: \(digest)
              autoscaled: true
              hourlyIncrease: "1.50"
              lease: 4h
              owners: [{manager: helm, tool: Helm, restores: OnApply, fields: [/spec/replicas], object: MachinePool mp, remedy: remove it}]
            reviewDigest: \(digest)
            terms: \(terms)
            source: {generation: 4, syncedBy: Argo CD Application argocd/gpus, revision: 4f2c, author: alice, problem: none}
            purpose: {objective: 82faac279f05db28, justification: cab501b9a740ede1}
            previous:
            - {digest: \(digest), reason: "/spec/replicas was 4 and is 6", at: "2026-11-21T10:07:59Z", terms: \(terms)}
            explanation:
              digest: \(digest)
              cause: it deletes an agent
              advice: add a line
              changes: [{name: more-h100, action: Delete agent devops-assistant, detail: ", now", loss: it is gone}]
              lease: 6h
              onFailure: Rollback
              hourlyOfJobs: "1.50"
              totalOfJobs: "9.20"
              currency: USD
              worstCasePeriod: 4h
              rules: [{rule: gpu-guard/risky-or-dear, message: it is dear, facts: [the impact is High], expression: "true"}]
              budgets:
              - {policy: gpu-guard, window: Month, scope: agent ops, currency: USD, limit: "900", before: "100", after: "400",
                 lasting: "950", unreservedHourly: "2.50", closedUntil: "2026-12-01T00:00:00Z", problem: none}
              budgetsAt: "2026-11-21T10:07:59Z"
          verdict:
            decision: RequireApproval
            rules:
            - {policy: gpu-guard, rule: risky-or-dear, decision: Warn, kind: Expression, message: "two people must approve", code: RuleViolated, values: {expression: "false"},
               content: \(digest)}
            warnings:
            - {policy: trial, rule: regions, decision: Deny, kind: Bound,
               message: "us is denied by regions of policy trial", code: NameDenied, values: {name: us}, content: \(digest)}
          approvals:
            needed:
            - {rule: gpu-guard/risky-or-dear, seat: owners, quorum: 2, have: 1, from: group platform-approvers, names: [platform-approvers],
               obstacle: the requester is unknown}
            given:
            - by: alice
              person: Alice A.
              answer: Deny
              at: "2026-11-21T10:08:59Z"
              expires: "2026-11-21T14:08:59Z"
              method: SecurityKey
              key: SHA256:0000
              groups: [platform-approvers]
              digest: 3f3f3f3f3f3f
              justification: not now
              source: \(digest)
              counts: true
              reason: it is for another plan
              outdated: /spec/replicas was 4 and is 6
              used: true
            terms: [\(terms)]
            used: ["\(digest)"]
            proof: {policies: "\(digest)", generation: 3, setAside: ["alice \(digest)"], requester: "\(digest)", syncAccount: flux, settledPlan: "\(digest)"}
          breakGlass:
          - by: bob
            person: Bob B.
            requester: agent-bot
            at: "2026-11-21T10:08:59Z"
            digest: \(digest)
            policy: gpu-guard
            justification: the region is down
            rules: [risky-or-dear]
            reviewBy: "2026-11-22T10:08:59Z"
            reviewed: {by: carol, at: "2026-11-21T12:08:59Z", justification: it was right}
            remindedAt: "2026-11-22T10:08:59Z"
          conditions:
          - type: Ready
            status: "False"
            reason: AwaitingApproval
            message: waits for approval
            observedGeneration: 5
            lastTransitionTime: "2026-11-21T10:08:59Z"
        """

    private static let grant = """
        {duration: 8h, gpus: 16, budget: "300", cpus: 64, serviceAccounts: [a], secrets: [s], volumes: [v], actions: [Restart], maxReplicas: 4, actionsOnly: true, accepted: [x]}
        """

    /// Also the template of a schedule.
    static let taskSpec = """
          agent: devops-assistant
          objective: Bring checkout p95 back under 800 ms
          justification: SLO breach INC-4211
          context:
          - {name: prompt, digest: "\(digest)", uri: "https://example.com/p"}
          writes:
          - {name: web, target: {apiVersion: apps/v1, kind: Deployment, name: web}, verb: Update, baseDigest: "\(digest)",
             patch: [{op: replace, path: /spec/replicas, value: 3}], sealed: {data: AAAA, keys: [AAAA]}}
          changes:
          - name: more-h100
            target: {apiVersion: apps/v1, kind: Deployment, name: devops-assistant}
            operation: Delete
            spec: {replicas: 6, unknown: {to: [us]}}
            data: {any: thing}
            pool: h100
            dependsOn: [other]
            timeout: 10m
            verify:
            - {name: errors, prometheus: {address: "https://p", query: up}, object: {apiVersion: v1, kind: Node, name: gpu-1, expression: "true"}, job: {spec: {parallelism: 2}, pool: h100}, min: "-0.10", max: "0.80", noWorseThan: 10%, better: Higher,
              slack: "0.50", for: 1h30m, timeout: 2h}
          bounds: {maxHourlyIncrease: "200", maxTotal: "900.50"}
          lease: 6h
          sandbox: {warmPool: agents, timeout: 5m}
          grant: \(grant)
          verify:
          - {name: p95, prometheus: {address: "https://p", query: up}, object: {apiVersion: v1, kind: Node, name: gpu-1, expression: "true"}, job: {spec: {parallelism: 2}, pool: h100}, min: "-0.10", max: "0.80", noWorseThan: 10%, better: Lower,
              slack: "0.50", for: 1h30m, timeout: 2h}
          onFailure: Rollback
          deadline: 2h
          suspend: true
        """

    private static let task = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: AgentTask
        metadata:
        \(metadata)
        spec:
        \(taskSpec)
        status:
          observedGeneration: 5
          phase: AwaitingApproval
          held: false
          approverTerms: {by: alice, lease: 4h, grant: \(grant)}
          grant: {id: 82faac279f05db28, terms: \(grant), user: bot, agent: a, rules: [r], currency: USD, maxHourly: "110",
            from: "2026-11-21T10:08:59Z", until: "2026-11-21T10:08:59Z", through: "2026-11-21T10:08:59Z", spent: "12", assumed: "1",
            hourly: "55", gpus: 8, objects: {u: Job/train}, overrun: "5", queued: 2, unleased: [u], countsNodes: true, workloadCount: 1, writeCount: 2, costs: {Job train: "12"},
            writes: [{at: "2026-11-21T10:08:59Z", summary: Create Job train}], takenOver: [Job keep], noticeAt: "2026-11-21T10:08:59Z",
            stoppedAt: "2026-11-21T10:08:59Z", endReason: Revoked, revokedBy: alice, delay: d, unsettled: "1", usedNodes: [b], waitedAt: "2026-11-21T10:08:59Z",
            emptyNodes: [{name: a, hourly: "1", until: "2026-11-21T10:08:59Z", unused: true}], endedAt: "2026-11-21T10:08:59Z", report: r}
          restoredAt: "2026-11-21T10:08:59Z"
          problem: {message: not allowed, count: 2, until: "2026-11-21T10:18:59Z"}
          sandbox: {claim: c, name: warm-7, addresses: [10.0.0.1], from: "2026-11-21T10:08:59Z", endedAt: "2026-11-21T10:18:59Z"}
          session: {id: s-1, changes: 82faac279f05db28, startedAt: "2026-11-21T10:08:59Z", lastProgressAt: "2026-11-21T10:09:59Z"}
        \(decided)
          admission:
            digest: \(digest)
            at: "2026-11-21T10:08:59Z"
            hourlyDelta: "-0.000001"
            stuckAfter: 15m
            targets:
            - change: more-h100
              kind: Deployment.apps
              apiVersion: apps/v1
              name: devops-assistant
              operation: Delete
              uid: u
              before: \(digest)
              after: \(digest)
              spec: {replicas: 6}
              over: 2
              earlier: {spec: {replicas: 2}, digest: "\(digest)", owners: [{manager: helm}]}
              sealed: {digest: d, owners: [{manager: helm}], data: AAAA}
              tolerated: [82faac279f05db28]
              resumed: true
              created: true
            checks:
            - name: errors
              change: more-h100
              onFailure: Rollback
              check: {name: errors, prometheus: {address: "https://p", query: up}, object: {apiVersion: v1, kind: Node, name: gpu-1, expression: "true"}, job: {spec: {parallelism: 2}, pool: h100}, min: "-0.10", max: "0.80", noWorseThan: 10%, better: Lower,
              slack: "0.50", for: 1h30m, timeout: 2h}
            onMissingData: {after: 1h, action: Rollback}
          interrupted:
          - {change: more-h100, kind: Deployment.apps, apiVersion: apps/v1, name: web, operation: Apply, uid: u, before: b, after: a,
             spec: {replicas: 6}, over: 2, earlier: {spec: {replicas: 2}, digest: d, owners: [{manager: helm}]}, tolerated: [t],
             sealed: {digest: d, owners: [{manager: helm}], data: AAAA},
             resumed: true, created: true}
          failure: the deadline has passed
          endingJobs: [j]
          counted: {generation: 2, at: "2026-11-21T10:08:59Z", requester: agent-bot, agent: devops-assistant}
          refusal: {limit: RequestRate, requester: agent-bot, retryAt: "2026-11-21T10:09:59Z", reportedAt: "2026-11-21T10:08:59Z"}
          lease: {from: "2026-11-21T10:08:59Z", until: "2026-11-21T16:08:59Z", endedAt: "2026-11-21T16:09:00Z"}
          steps:
          - {name: more-h100, phase: Waiting, attempts: 3, startedAt: "2026-11-21T10:08:59Z", message: not ready,
             attempt: {name: web, resourceVersion: "7", generation: 2},
             job: {name: j, exitCode: 3, message: m, reason: r, startedAt: "2026-11-21T10:08:59Z", ranFrom: "2026-11-21T10:09:59Z", endedAt: "2026-11-21T10:18:59Z", cost: "12.50", currency: USD}}
          checks:
          - name: gpu-guard/errors
            phase: Failing
            value: "0.25"
            baseline: "0.2"
            measuredAt: "2026-11-21T10:08:59Z"
            from: "2026-11-21T10:08:59Z"
            until: "2026-11-21T10:18:59Z"
            since: "2026-11-21T10:08:59Z"
            progress: 2
            message: above 0.22
          calls:
            interlock-0: {models: 2, tools: 1, inputTokens: 9, outputTokens: 3, costs: [{at: "2026-11-21T10:09:59Z", amount: "0.02"}], withoutPrice: [small], lastSpans: [a1], earlierTask: t, agent: a, currency: USD}
          rollback:
            reason: check errors failed
            digest: \(digest)
            startedAt: "2026-11-21T10:18:59Z"
            steps:
            - {name: more-h100, phase: Failed, attempts: 1, startedAt: "2026-11-21T10:08:59Z", message: changed since,
             attempt: {name: web, resourceVersion: "7", generation: 2},
             job: {name: j, exitCode: 3, message: m, reason: r, startedAt: "2026-11-21T10:08:59Z", ranFrom: "2026-11-21T10:09:59Z", endedAt: "2026-11-21T10:18:59Z", cost: "12.50", currency: USD}}

        """

    private static let policy = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: GuardPolicy
        metadata:
        \(metadata)
        spec:
          match:
            namespaces: ["checkout-*"]
            namespaceSelector:
              matchLabels: {env: nonprod}
              matchExpressions:
              - {key: team, operator: NotIn, values: [a, b]}
              - {key: legacy, operator: DoesNotExist}
            objectSelector:
              matchLabels: {team: checkout}
              matchExpressions:
              - {key: env, operator: In, values: [nonprod]}
            agents: {riskClasses: [Autonomous, Advisory], names: ["devops-*"]}
            kinds: [GPUNodePool, AgentConfig]
            operations: [Delete]
            users: ["system:serviceaccount:*"]
            groups: ["system:serviceaccounts"]
          matchConditions: [{name: scales, expression: has(object.spec.replicas)}]
          enforcement: Audit
          bounds:
            gpuClasses: {allow: ["nvidia-*"], deny: [nvidia-a100-*]}
            instanceTypes: {allow: ["p5.*"], deny: ["p4d.*"]}
            zones: {allow: [eu-west-1*], deny: [eu-west-1c]}
            regions: {allow: [eu-*], deny: [eu-south-1]}
            capacityTypes: {allow: [Spot], deny: [Reserved]}
            maxGPUs: 64
            maxGPUsPerNamespace: 32
            maxGPUsPerAgent: 16
            maxNodesPerPool: 16
            maxScaleFactor: "2.50"
            maxScaleStep: 4
            scaleWindow: 2h
            requireEncryptionAtRest: true
            retrievalRegions: {allow: [eu], deny: [us]}
            models: {allow: [m], deny: [other]}
            tools: {allow: ["*"], deny: ["shell*"]}
            modelRegions: {allow: [eu-*], deny: [us-*]}
            maxModelPrice: "20"
            maxChangesPerTask: 10
            maxLease: 24h
            images: {allow: ["example.com/*"], deny: ["*:latest"]}
            requireImageDigests: true
            serviceAccounts: {allow: [evaluator], deny: [admin]}
            maxJobGPUs: 8
            maxJobDuration: 2h
            maxJobCost: "400"
            warmPools: {allow: [agents], deny: [gpus]}
          budget:
            currency: USD
            maxHourly: "250"
            maxDaily: "4000"
            maxMonthly: "40000"
            timeZone: Europe/Berlin
            maxPerTask: "900"
            alertAt: [50, 80, 95]
            per: Namespace
            onExhausted: ScaleToFloor
            charge: Running
            teamLabel: example.com/team
          nodePools: [{name: gpu, pool: ml/gpu}]
          allow:
          - actions: [Scale, SetImage, SetValue, Exec]
            kinds: [Deployment.apps]
            upTo: {hourly: "20.50", dailyTotal: "100", gpus: 8, cpus: "2.50", memory: 64Gi, pods: 9}
            lease: 8h
            maxPerHour: 3
            maxFactor: "2.50"
            minReplicas: 1
            maxReplicas: 20
            repositories: [example.com/*]
            values: [{field: Env, name: LOG_LEVEL, values: [debug]}]
            commands: [ps]
            serviceAccounts: [web]
            warmPools: [python]
          routine:
          - {operation: Scale, kinds: [Deployment.apps], maxPerHour: 3, maxFactor: "2.50", minReplicas: 1, maxReplicas: 20,
             repositories: [example.com/*]}
          harmlessValues: [{field: Env, name: LOG_LEVEL, values: [debug]}]
          workloadKinds:
          - kind: Trainer.example.com
            version: v1
            creates: [Job.batch]
            createdLabel: example.com/trainer
            references: "[]"
            variables: [{name: size, expression: object.spec.size}]
            replicas: "1"
            podSets:
            - {name: main, forEach: "[1]", pod: object.spec.pod, minCount: "1", maxCount: variables.size, currentCount: "1",
               unlimited: [{when: "false", message: m, messageExpression: "'m'"}]}
            unknown: [{when: "false", message: m, messageExpression: "'m'"}]
            suspended: "false"
            finished: "false"
            deadline: "0"
            schedule: {cron: object.spec.schedule, overlaps: "false"}
            autoscaler: {target: object.spec.target, minReplicas: "1", maxReplicas: "2"}
            notReady: [{when: "false", message: m, messageExpression: "'m'"}]
            scaleFields: [/spec/size]
          idleness: {retireAfter: 2h, query: avg(up), below: "0.10"}
          shadowChanges: PutBack
          rules:
            variables: [{name: big, expression: "1 > 0"}]
            validations:
            - {name: v, expression: variables.big, message: not big, messageExpression: "'no'", decision: Warn}
            - {name: w, expression: variables.big, decision: RequireApproval, approval: gpu-class}
          approvals:
          - name: gpu-class
            when: plan.impact in ['High']
            message: large changes need two people
            quorum: 2
            from:
              groups: [platform-approvers]
              users: [alice]
              signers: [{principal: alice@example.com, publicKey: ssh-ed25519 AAAA}]
              allowedSigners: [{configMap: approvers, key: allowed_signers}]
            committee:
            - name: owners
              quorum: 2
              from:
                groups: [owners]
                users: [bob]
                signers: [{principal: bob@example.com, publicKey: ssh-ed25519 AAAA}]
                allowedSigners: [{configMap: approvers, key: owners}]
            separationOfDuties: false
            secondFactor: SecurityKey
            requireJustification: true
            validFor: 30m
            maxGrant: 2h
          identities: [{person: Alice A., users: [alice], principals: [alice@example.com]}]
          breakGlass:
            from: {groups: [on-call], users: [bob]}
            validFor: 10m
            reviewWithin: 12h
          escalateTo: {webhook: {url: "https://example.com/hook", urlFrom: {file: hook}, format: Slack}, after: 5m}
          autonomy: {maxConcurrentTasks: 2, maxTasksPerHour: 6, stuckAfter: 15m, circuitBreaker: {failures: 3, regressions: 2, window: 2h, cooldown: 20m},
            maxOpenTasks: 20, maxRequestsPerMinute: 30,
            escalateTo: {webhook: {url: "https://example.com/agents", urlFrom: {file: agents}, format: Slack}, after: 5m}}
          verification:
            checks:
            - {name: errors, prometheus: {address: "https://p", query: up}, object: {apiVersion: v1, kind: Node, name: gpu-1, expression: "true"}, job: {spec: {parallelism: 2}, pool: h100}, min: "-0.10", max: "0.80", noWorseThan: 10%, better: Lower,
              slack: "0.50", for: 1h30m, timeout: 2h}
            onFailure: Hold
            onMissingData: {after: 1h, action: Rollback}
          evaluations:
          - {suite: safety, minScore: "0.90", riskClasses: [Autonomous], signers: [{principal: ci, publicKey: ssh-ed25519 AAAA}], job: {template: {}}}
          retireUnusedAfter: 720h
          retention: {endedTasks: 168h}
          evidence: Required
          telemetry: {required: true, recordText: true}
          freeze:
          - {name: quarter-end, start: "2026-12-28T00:00:00Z", end: "2027-01-02T00:00:00Z"}
          - {name: nights, schedule: "0 20 * * *", duration: 12h, timeZone: Europe/Berlin}
          halt: true
        status:
          observedGeneration: 5
          matchedNamespaces: 2
          matchedPools: 3
          matchedAgents: 1
          gpusCommitted: 24
          hourlyCommitted: "196.64"
          writes:
            counts: [{day: "2026-11-21", user: u, namespace: ns, action: Scale, outcome: Denied, audited: true, count: 2}]
            recent: [{at: "2026-11-21T10:08:59Z", user: u, namespace: ns, summary: s, outcome: Denied, audited: true, reason: r}]
          budgetUsed: 78
          denials:
          - at: "2026-11-21T10:08:59Z"
            kind: AgentTask
            namespace: checkout-prod
            name: t
            rule: regions
            decision: Warn
            enforcement: Audit
            message: us is denied by regions of policy trial
            plan: "\(digest)"
          conditions:
          - type: Ready
            status: "True"
            reason: Ready
            message: in force
            observedGeneration: 5
            lastTransitionTime: "2026-11-21T10:08:59Z"

        """

    private static let poolSpec = """
        gpuClass: nvidia-h100-80gb, instanceType: p5.48xlarge, gpusPerNode: 8, replicas: 3, initialReplicas: 2, floor: 2, ceiling: 9,
            gpuClasses: [nvidia-l4], instanceTypes: [g6.xlarge], sizeIn: GPUs, capacityTypes: [Spot, OnDemand],
            capacityType: Spot, region: eu-west-1, zones: [eu-west-1a], encryption: {atRest: true}, labels: {workload: i},
            taints: [{key: nvidia.com/gpu, value: "yes", effect: NoExecute}], lease: 24h, retireAfterIdle: 20m,
            removal: {busyNodes: Wait, notice: 2m, deadline: 1h},
            provider: {none: {a: 1}, clusterAPI: {kind: MachinePool, name: mp},
            nodePool: {name: gpu, notSold: [g6.48xlarge]}, nodeGroup: {kind: ContainerNodePool, name: gpu}, karpenter: {
            nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: gpu}, sizing: Limits,
            requirements: [{key: example.com/rack, operator: NotIn, values: [a]}],
            startupTaints: [{key: example.com/boot, value: "yes", effect: NoSchedule}],
            disruption: {consolidationPolicy: WhenEmpty, consolidateAfter: 10m,
            budgets: [{nodes: 10%, reasons: [Drifted], schedule: "0 9 * * *", duration: 8h}]},
            expireAfter: 720h, terminationGracePeriod: 1h}}
        """

    private static let admittedBy = """
        digest: "\(digest)", at: "2026-11-21T10:08:59Z", since: "2026-11-20T10:08:59Z", task: checkout-prod/t, taskUID: u, agent: a, change: more-h100, drains: [node], drainedWork: \(work),
            requester: agent-bot, approved: true, generation: 4,
            source: {generation: 4, syncedBy: Argo CD Application argocd/gpus, revision: 4f2c, author: alice, problem: none}
        """

    private static let pool = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: GPUNodePool
        metadata:
        \(metadata)
        spec: {\(poolSpec)}
        status:
          observedGeneration: 5
          admitted: {\(poolSpec)}
          base: {\(poolSpec)}
          admittedBy: {\(admittedBy)}
          replicas: 3
          readyReplicas: 2
          nodes: 4
          overlays:
          - {task: checkout-prod/t, taskUID: u, change: c, agent: a, digest: "\(digest)", replicas: 6, over: 2, poolUID: u,
             from: "2026-11-21T10:08:59Z", since: "2026-11-21T08:08:59Z", until: "2026-11-21T16:08:59Z", warnedAt: "2026-11-21T15:53:59Z"}
          restraints:
          - {reason: BudgetExhausted, replicas: 2, at: "2026-11-21T10:08:59Z", digest: "\(digest)", message: m, policy: p,
             agent: a, task: checkout-prod/t, until: "2026-12-01T00:00:00Z"}
          scaling: [{at: "2026-11-21T10:08:59Z", from: 2, to: 6, leasedSince: "2026-11-21T09:08:59Z"}]
          unapproved: [{at: "2026-11-21T10:08:59Z", replicas: 2, floor: 1}]
          provider: {kind: NodePool, name: np, uid: u, replicas: 6, waitingSince: "2026-11-21T10:08:59Z", joined: 2, message: m,
            nodeGroup: g, autoscaled: true, referenced: true, takeover: {at: "2026-11-21T10:08:59Z", replicas: 2, size: 2, kept: 4}}
          machines:
          - {nodes: 2, instanceType: t, gpuClass: c, gpusPerNode: 8, capacityType: Spot, region: r, zone: z, draining: true}
          leaving:
          - {name: node, uid: u, reason: Outdated, since: "2026-11-21T10:08:59Z", drainAt: "2026-11-21T10:09:59Z", heldBy: h,
             cause: c, trigger: t, admittedUntil: "2026-11-21T10:09:59Z", noticeUntil: "2026-11-21T10:09:59Z", pods: [ml/train], podCount: 1,
             hourlyCost: "98.32", chosenByProvider: true, noticeRenewed: true, pausedBy: p, pausedUntil: "2026-11-21T10:24:59Z", work: \(work)}
          canceledDrains: [{at: "2026-11-21T10:08:59Z", message: m}]
          deletionApproved: true
          admittedHourlyCost: "589.92"
          idle: {since: "2026-11-21T10:08:59Z", observedAt: "2026-11-21T10:09:59Z", percent: 3, message: m, retiring: [u]}
          hourlyCost: "196.64"
          currency: USD
        \(decided)

        """

    private static let agentSpec = """
        owner: {team: checkout, onCall: oncall@example.com}, users: [agent-bot], namespaces: [shop], namespaceSelector: {matchLabels: {env: dev}, matchExpressions: [{key: a, operator: In, values: [b]}]}, riskClass: ChangeMaking, enabled: false, model: m,
            prompt: {text: t, uri: "https://example.com/p", digest: "\(digest)"}, tools: [kubernetes-read],
            retrieval: [{index: runbooks, region: eu, encryptedAtRest: true}], features: {careful: true},
            flags: [{name: shell, percentage: 25, until: "2027-01-01T00:00:00Z", dangerous: true}],
            endpoints: [{name: eu, url: "https://llm.example.com/v1", region: eu-west-1, price: "2.50", weight: 3, backend: llm-eu}],
            routing: {latency: {address: "https://p", query: up}, errors: {address: "https://p", query: up}, maxErrors: "0.05", httpRoute: llm},
            rollout: {steps: [{setWeight: 10, pause: {duration: 10m}}], analysis: {interval: 30s, failureLimit: 2, noDataTimeout: 2h, metrics: [
              {name: errors, prometheus: {address: "https://p", query: up}, min: "-1", max: "0.05", noWorseThan: 10%, better: Lower, slack: "0.01"}]}}
        """

    private static let rollout = """
        {phase: Evaluating, serving: a 90% b 10%, since: "2026-11-21T10:08:59Z", revision: devops-assistant-3f3f, content: \(digest),
            step: 2, startedAt: "2026-11-21T10:08:59Z", stepAt: "2026-11-21T10:09:59Z", message: pauses, rolledBack: [old], command: retry a b,
            shares: [{from: "2026-11-21T10:08:59Z", stable: a, canary: b, weight: 10}],
            metrics: [{name: errors, phase: Passing, value: "0.01", stableValue: "0.02", failures: 1, measuredAt: "2026-11-21T10:08:59Z", unknownSince: "2026-11-21T10:08:59Z", message: m}],
            evaluations: [{name: guard/safety, phase: Passed, score: "0.93", message: m}],
            riskClass: Advisory, required: [guard/safety], previous: {name: devops-assistant-2e2e, digest: \(digest)},
            failed: [{content: \(digest), reason: m, evaluations: [guard/safety]}],
            guards: [{steps: [{setWeight: 10, pause: {duration: 10m}}], analysis: {interval: 30s, failureLimit: 2, noDataTimeout: 2h, metrics: [
              {name: errors, prometheus: {address: "https://p", query: up}, min: "-1", max: "0.05", noWorseThan: 10%, better: Lower, slack: "0.01"}]}}]}
        """

    private static let agent = """
        ---
        apiVersion: interlock.dev/v1alpha1
        kind: AgentConfig
        metadata:
        \(metadata)
        spec: {\(agentSpec)}
        status:
          observedGeneration: 5
          admitted: {\(agentSpec)}
          admittedBy: {\(admittedBy)}
          earlier: {\(agentSpec)}
          revision: devops-assistant-3f3f
          rollout: \(rollout)
          flags: [{name: web-search, setting: 25% of sessions, changedBy: alice@example.com, changedAt: "2026-11-21T10:08:59Z"}]
          endpoints: [{name: eu, weight: 60, latency: "0.2", errors: "0.01", failedAt: "2026-11-21T10:08:59Z", message: m}]
          checkedUsers: [agent-bot]
          endpointsMeasuredAt: "2026-11-21T10:08:59Z"
          unused: [{kind: Model, name: small-1, since: "2026-11-21T10:08:59Z"}]
          sessions:
          - {session: 0d7f0d7f-2, task: more-h100, policies: [gpu-guard], admittedAt: "2026-11-21T10:08:59Z",
             endedAt: "2026-11-21T10:09:59Z", failed: true}
          breakers:
          - {policy: gpu-guard, openedAt: "2026-11-21T10:09:59Z", until: "2026-11-21T10:39:59Z", closedAt: "2026-11-21T10:42:59Z"}
          regressions:
          - {at: "2026-11-21T10:09:59Z", namespace: shop, kind: Deployment.apps, name: web, user: bot, writes: [w], message: m, doubtful: true, policies: [p],
             breakers: [{policy: p, openedAt: "2026-11-21T10:09:59Z", until: "2026-11-21T10:39:59Z", closedAt: "2026-11-21T10:42:59Z"}]}
        \(decided)

        """

}

extension String {
    func prefixed(by text: String) -> String { text + self }
}

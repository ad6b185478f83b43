import InterlockAPI
import JSON
import KubeCore
import YAML

/// Valid objects that contain the parent of every field of a spec. So a test can make exactly one value invalid.
enum ValidObjects {
    static func object(_ kind: ResourceKind, in sandbox: Sandbox) throws -> JSONValue {
        guard let object = try objects(kind, in: sandbox).first else { throw UnknownKind(name: kind.kind) }
        return object
    }

    /// A kind has several objects if some of its fields exclude each other.
    static func objects(_ kind: ResourceKind, in sandbox: Sandbox) throws -> [JSONValue] {
        let documents = try YAMLParser.documents(
            in: yaml.replacing("SUFFIX", with: sandbox.suffix), source: "ValidObjects")
        return documents.map(\.value).filter { $0["kind"]?.stringValue == kind.kind }.map { object in
            var object = object
            object["apiVersion"] = .string(kind.apiVersion)
            object["metadata"] = ["name": .string(sandbox.name("full"))]
            if kind.isNamespaced { object["metadata"]?["namespace"] = .string(sandbox.namespace) }
            return object
        }
    }

    private static let digest = "sha256:" + String(repeating: "3f", count: 32)

    /// Also the template of a schedule.
    private static let taskSpec = """
          agent: devops-assistant
          objective: Bring checkout p95 back under 800 ms
          justification: SLO breach INC-4211
          context:
          - {name: prompt, digest: "\(digest)", uri: "https://example.com/p"}
          changes:
          - name: more-h100
            target: {kind: GPUNodePool, name: h100}
            operation: Apply
            spec: {replicas: 6}
            dependsOn: [other]
            timeout: 10m
            verify:
            - {name: p95, prometheus: {address: "https://p", query: up}, min: "-0.10", max: "0.80", for: 1h30m, timeout: 2h}
            - {name: errors, prometheus: {query: up}, noWorseThan: 10%, better: Higher, slack: "0.50"}
            - {name: ready, object: {apiVersion: v1, kind: Pod, name: a, expression: "true"}}
            - {name: smoke, job: {spec: {template: {}}, pool: h100}}
          - name: other
            target: {kind: AgentConfig, name: devops-assistant}
            operation: Delete
          - name: evaluate
            target: {apiVersion: batch/v1, kind: Job, name: evaluate}
            operation: Run
            spec: {template: {spec: {containers: []}}}
            pool: h100
          - name: settings
            target: {apiVersion: v1, kind: ConfigMap, name: settings}
            data: {stage: canary}
          bounds: {maxHourlyIncrease: "200", maxTotal: "900.50"}
          lease: 6h
          sandbox: {warmPool: agents, timeout: 5m}
          verify:
          - {name: p95, prometheus: {address: "https://p", query: up}, min: "-0.10", max: "0.80", for: 1h30m, timeout: 2h}
          - {name: errors, prometheus: {query: up}, noWorseThan: 10%, better: Higher, slack: "0.50"}
          - {name: ready, object: {apiVersion: v1, kind: Pod, name: a, expression: "true"}}
          - {name: smoke, job: {spec: {template: {}}, pool: h100}}
          onFailure: Rollback
          deadline: 2h
          suspend: true
        """

    private static let writingSpec = """
          agent: devops-assistant
          objective: Scale the web server
          justification: INC-4211
          writes:
          - {name: web, target: {apiVersion: apps/v1, kind: Deployment, name: web}, verb: Update, baseDigest: "\(digest)",
             patch: [{op: replace, path: /spec/replicas, value: 3}]}
        """

    private static let grantSpec = """
          agent: devops-assistant
          objective: Find the best learning rate
          justification: The sweep has 40 runs
          grant: {duration: 8h, gpus: 16, budget: "300", cpus: 64, serviceAccounts: [a], secrets: [s], volumes: [v], actions: [Restart]}
        """

    private static let yaml = """
        kind: AgentTask
        spec:
        \(taskSpec)
        ---
        kind: AgentTask
        spec:
        \(grantSpec)
        ---
        kind: AgentTask
        spec:
        \(writingSpec)
        ---
        kind: GuardPolicy
        spec:
          match:
            namespaces: ["checkout-*"]
            namespaceSelector:
              matchLabels: {env: SUFFIX}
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
          nodePools: [{name: gpu-SUFFIX, pool: ml/gpu}]
          allow:
          - actions: [Scale, SetImage, SetValue, Exec]
            kinds: [Deployment.apps]
            upTo: {hourly: "20.50", gpus: 8, cpus: "2.50", memory: 64Gi, pods: 9}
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
          - {operation: Scale, kinds: [Deployment.apps], maxPerHour: 3, maxFactor: "2.50", minReplicas: 1, maxReplicas: 20}
          - {operation: SetImage, repositories: [example.com/*]}
          harmlessValues: [{field: Env, name: LOG_LEVEL, values: [debug]}]
          workloadKinds:
          - kind: Trainer.example.com
            version: v1
            creates: [Job.batch]
            createdLabel: example.com/trainer
            variables: [{name: size, expression: object.spec.size}]
            podSets: [{name: main, pod: object.spec.pod, unlimited: [{when: "false", message: it has no maximum}]}]
            unknown: [{when: "false", message: it has no size}]
            notReady: [{when: "false", message: it is starting}]
            scaleFields: [/spec/size]
            schedule: {cron: object.spec.schedule}
            autoscaler: {target: object.spec.target, minReplicas: "1", maxReplicas: "2"}
          idleness: {retireAfter: 2h, query: avg(up), below: "0.1"}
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
            separationOfDuties: false
            secondFactor: SecurityKey
            requireJustification: true
            validFor: 30m
          - name: committee
            when: "true"
            committee:
            - name: owners
              quorum: 2
              from:
                groups: [owners]
                users: [bob]
                signers: [{principal: bob@example.com, publicKey: ssh-ed25519 AAAA}]
                allowedSigners: [{configMap: approvers, key: owners}]
            secondFactor: SecurityKeyVerified
          identities: [{person: Alice A., users: [alice], principals: [alice@example.com]}]
          breakGlass:
            from: {groups: [on-call], users: [bob]}
            validFor: 10m
            reviewWithin: 12h
          escalateTo: {webhook: {urlFrom: {file: hook}, format: Slack}, after: 5m}
          autonomy: {maxConcurrentTasks: 2, maxTasksPerHour: 6, stuckAfter: 15m, circuitBreaker: {failures: 3, regressions: 2, window: 2h, cooldown: 20m},
            maxOpenTasks: 20, maxRequestsPerMinute: 30,
            escalateTo: {webhook: {urlFrom: {file: agents}, format: Slack}, after: 5m}}
          verification:
            checks:
            - {name: p95, prometheus: {address: "https://p", query: up}, min: "-0.10", max: "0.80", for: 1h30m, timeout: 2h}
            - {name: errors, prometheus: {query: up}, noWorseThan: 10%, better: Higher, slack: "0.50"}
            - {name: ready, object: {apiVersion: v1, kind: Pod, name: a, expression: "true"}}
            - {name: smoke, job: {spec: {template: {}}, pool: h100}}
            onMissingData: {after: 1h, action: Rollback}
          evaluations:
          - {suite: safety, minScore: "0.90", riskClasses: [Autonomous], signers: [{principal: ci, publicKey: ssh-ed25519 AAAA}]}
          - {suite: contract, job: {template: {}}}
          retireUnusedAfter: 720h
          retention: {endedTasks: 168h}
          evidence: Required
          telemetry: {required: true, recordText: true}
          freeze:
          - {name: quarter-end, start: "2026-12-28T00:00:00Z", end: "2027-01-02T00:00:00Z"}
          - {name: nights, schedule: "0 20 * * *", duration: 12h, timeZone: Europe/Berlin}
          halt: true
        ---
        kind: GPUNodePool
        spec:
          gpuClass: nvidia-h100-80gb
          instanceType: p5.48xlarge
          gpusPerNode: 8
          replicas: 3
          floor: 2
          ceiling: 9
          capacityType: Spot
          region: eu-west-1
          zones: [eu-west-1a]
          encryption: {atRest: true}
          labels: {workload: inference}
          taints: [{key: nvidia.com/gpu, value: "yes", effect: NoExecute}]
          lease: 24h
          retireAfterIdle: 20m
          removal: {busyNodes: Drain, notice: 2m}
          provider:
            karpenter:
              nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: gpu}
              sizing: Limits
              requirements: [{key: example.com/rack, operator: NotIn, values: [a]}]
              startupTaints: [{key: example.com/boot, value: "yes", effect: NoSchedule}]
              disruption:
                consolidationPolicy: WhenEmpty
                consolidateAfter: 10m
                budgets: [{nodes: 10%, reasons: [Drifted], schedule: "0 9 * * *", duration: 8h}]
              expireAfter: 720h
              terminationGracePeriod: 1h
        ---
        kind: GPUNodePool
        spec:
          gpuClass: nvidia-h100-80gb
          region: eu-west-1
          provider: {clusterAPI: {kind: MachinePool, name: h100}}
        ---
        kind: GPUNodePool
        spec:
          gpuClasses: [nvidia-l4, nvidia-l40s]
          instanceTypes: [g6.xlarge, g6e.12xlarge]
          capacityTypes: [Spot, OnDemand]
          sizeIn: GPUs
          region: eu-west-1
          provider: {nodePool: {name: gpu, notSold: [g6.48xlarge]}}
        ---
        kind: GPUNodePool
        spec:
          gpuClass: nvidia-l4
          region: europe-west4
          provider: {nodeGroup: {kind: ContainerNodePool, name: gpu}}
        ---
        kind: AgentConfig
        spec:
          owner: {team: checkout, onCall: oncall@example.com}
          users: [agent-bot]
          namespaces: [shop]
          namespaceSelector: {matchLabels: {env: dev}, matchExpressions: [{key: a, operator: In, values: [b]}]}
          riskClass: ChangeMaking
          enabled: false
          model: m
          prompt: {uri: "https://example.com/p", digest: "\(digest)"}
          tools: [kubernetes-read]
          retrieval: [{index: runbooks, region: eu, encryptedAtRest: true}]
          features: {careful: true}
          flags: [{name: shell, percentage: 25, until: "2027-01-01T00:00:00Z", dangerous: true}]
          endpoints: [{name: eu, url: "https://llm.example.com/v1", region: eu-west-1, price: "2.50", weight: 3, backend: llm-eu}]
          routing: {latency: {query: up}, errors: {query: up}, maxErrors: "0.05", httpRoute: llm}
          rollout:
            steps: [{setWeight: 10}, {pause: {duration: 10m}}, {pause: {}}]
            analysis:
              interval: 30s
              failureLimit: 2
              metrics: [{name: errors, prometheus: {query: "errors{revision='$revision'}"}, max: "0.05", noWorseThan: 10%, slack: "0.01"}]
        ---
        kind: PriceBook
        spec:
          currency: USD
          source: {name: List prices, url: "https://prices.example.com/gpus", date: "2026-07-20"}
          prices:
          - {gpuClass: nvidia-l4, region: eu-west-1, capacityType: Spot, hourly: "0.8048"}
          - {instanceType: g6.xlarge, hourly: "0.8048", from: "2026-11-01T00:00:00Z", until: "2027-01-01T00:00:00Z"}
          instanceTypes:
          - {name: g6.xlarge, gpuClass: nvidia-l4, gpus: 1, gpuName: l4, resource: nvidia.com/gpu}
          devices:
          - {name: example.com/npu, gpus: "0.50"}
          models:
          - {model: large-*, input: "2.50", cachedInput: "0.25", cacheWrite: "3.125", output: "10"}
        ---
        kind: SpendLedger
        spec: {policy: gpu-guard, currency: USD, start: "2026-11-01T00:00:00Z", end: "2026-12-01T00:00:00Z", timeZone: UTC}
        ---
        kind: ScheduledTask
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
            \(taskSpec.replacing("\n", with: "\n    "))
        ---
        kind: ScheduledTask
        spec:
          schedule: "0 8 * * *"
          taskTemplate:
            spec:
            \(grantSpec.replacing("\n", with: "\n    "))
        ---
        kind: ScheduledTask
        spec:
          schedule: "0 8 * * *"
          taskTemplate:
            spec:
            \(writingSpec.replacing("\n", with: "\n    "))
        """
}

# Six pools and a month of changes. The controller evaluates every step, and the demo stops if a step has an unexpected result.
# A step with `takes` gives its changes a long timeout: the simulated clock jumps ahead and could outrun a slow target.
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    metadata: {name: h100-inference, namespace: checkout-prod}
    spec: {<<: &pool {region: eu-west-1, encryption: {atRest: true}, provider: {none: {}}},
      gpuClass: nvidia-h100-80gb, instanceType: p5.48xlarge, gpusPerNode: 8,
      floor: 2, initialReplicas: 2, ceiling: 8}
  answers:
  - {by: bob, after: 2m, says: "Capacity plan"}
  - {by: carol, after: 2m, says: "Capacity plan"}
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    metadata: {name: l40s-ranker, namespace: search-prod}
    spec: {<<: *pool, gpuClass: nvidia-l40s, instanceType: g6e.xlarge, gpusPerNode: 1,
      floor: 8, initialReplicas: 12, ceiling: 16}
  answers:
  - {by: bob, after: 2m, says: "Capacity plan"}
  - {by: carol, after: 2m, says: "Capacity plan"}
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    metadata: {name: l4-embeddings, namespace: search-prod}
    spec: {<<: *pool, gpuClass: nvidia-l4, instanceType: g6.12xlarge, gpusPerNode: 4,
      floor: 2, initialReplicas: 3, ceiling: 12}
  answers:
  - {by: bob, after: 2m, says: "Capacity plan"}
  - {by: carol, after: 2m, says: "Capacity plan"}
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    metadata: {name: l40s-assistant, namespace: support-prod}
    spec: {<<: *pool, gpuClass: nvidia-l40s, instanceType: g6e.12xlarge, gpusPerNode: 4,
      floor: 1, initialReplicas: 2, ceiling: 8}
  answers:
  - {by: bob, after: 2m, says: "Capacity plan"}
  - {by: carol, after: 2m, says: "Capacity plan"}
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    metadata: {name: a100-training, namespace: research}
    spec: {<<: *pool, gpuClass: nvidia-a100-40gb, instanceType: p4d.24xlarge, gpusPerNode: 8,
      floor: 1, initialReplicas: 2, ceiling: 8}
  answers:
  - {by: bob, after: 2m, says: "Capacity plan"}
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    metadata: {name: l4-batch, namespace: checkout-dev}
    spec: {<<: *pool, gpuClass: nvidia-l4, instanceType: g6.xlarge, gpusPerNode: 1,
      floor: 1, initialReplicas: 3, ceiling: 10}
- day: -31
  at: "09:12"
  task: checkout-dev/embedding-backlog
  spec:
    agent: capacity-agent
    objective: Finish the nightly embedding job before the load test
    justification: The queue grew by 40 % since yesterday
    changes: [{name: resize, target: {kind: GPUNodePool, name: l4-batch}, spec: {replicas: 5}}]
- day: -30
  at: "14:05"
  task: search-prod/ranker-for-new-catalog
  spec:
    agent: capacity-agent
    objective: Rank the enlarged catalog within 250 ms
    justification: The catalog has 18 % more items since the import
    changes: [{name: resize, target: {kind: GPUNodePool, name: l40s-ranker}, spec: {replicas: 14}}]
- day: -29
  at: "08:31"
  task: research/sweep-learning-rates
  spec:
    agent: training-agent
    objective: Sweep 16 learning rates for the new ranker
    justification: Experiment 112 is next in the queue
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 4}}]
    lease: 14h
  answers:
  - {by: alice, after: 9m, says: "Fits the plan for the ranker"}
- day: -28
  at: "10:47"
  task: checkout-dev/a100-for-fraud-model
  spec:
    agent: capacity-agent
    objective: Compare the latency of the fraud model on A100 and L4
    justification: Experiment 118 of the fraud team
    changes: [{name: new-pool, target: {kind: GPUNodePool, name: a100-experiment},
      spec: {<<: *pool, gpuClass: nvidia-a100-40gb, instanceType: p4d.24xlarge, gpusPerNode: 8, replicas: 1}}]
  reaches: Denied
- day: -27
  at: "11:20"
  task: support-prod/assistant-for-returns-wave
  spec:
    agent: capacity-agent
    objective: Keep the response time under 4 seconds
    justification: Chats about returns are up 45 % after the sale
    changes: [{name: resize, target: {kind: GPUNodePool, name: l40s-assistant}, spec: {replicas: 3}}]
  answers:
  - {by: bob, after: 6m, says: "Support confirmed the wave"}
- day: -26
  at: "15:40"
  task: checkout-prod/flash-sale-capacity
  spec:
    agent: capacity-agent
    objective: Serve the flash sale without queueing
    justification: Marketing expects twice the usual orders from 17:00
    changes: [{name: resize, target: {kind: GPUNodePool, name: h100-inference}, spec: {replicas: 4}}]
    lease: 20h
  answers:
  - {by: alice, after: 4m, says: "Agreed during sale planning"}
  - {by: bob, after: 11m, says: "Fine, the lease expires automatically"}
- day: -25
  at: "13:02"
  task: checkout-dev/batch-back-to-three
  spec:
    agent: capacity-agent
    objective: Release two idle nodes
    justification: Utilization was under 20 % for two days
    changes: [{name: resize, target: {kind: GPUNodePool, name: l4-batch}, spec: {replicas: 3}}]
- day: -24
  at: "07:55"
  task: research/third-training-node
  spec:
    agent: training-agent
    objective: Shorten the experiment queue
    justification: Experiments waited 19 hours on average last week
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 3}}]
- day: -23
  at: "10:15"
  task: checkout-prod/checkout-api-4-18-0
  spec:
    agent: release-agent
    objective: Release checkout-api 4.18.0
    justification: It passed staging and the load test
    changes: [{name: image, timeout: 12h, target: {apiVersion: apps/v1, kind: Deployment, name: checkout-api},
      spec: {template: {spec: {containers: [{name: main, image: "registry.example.com/checkout/api:4.18.0"}]}}}}]
    verify: [{name: p95, prometheus: {query: 'max(checkout_request_seconds{quantile="0.95"})'}, max: "0.8", timeout: 2m}]
    onFailure: Rollback
  answers:
  - {by: carol, after: 14m, says: "Reviewed the release notes"}
  takes: 8m
- day: -22
  at: "16:28"
  task: search-prod/reindex-embeddings
  spec:
    agent: capacity-agent
    objective: Embed the catalog with the new model
    justification: The index has to be ready for the A/B test
    changes: [{name: resize, target: {kind: GPUNodePool, name: l4-embeddings}, spec: {replicas: 5}}]
    lease: 30h
- day: -21
  at: "09:03"
  task: research/h100-for-pretraining
  spec:
    agent: training-agent
    objective: Pretrain the query encoder on H100
    justification: It would take 3 days instead of 8
    changes: [{name: new-pool, target: {kind: GPUNodePool, name: h100-pretraining},
      spec: {<<: *pool, gpuClass: nvidia-h100-80gb, instanceType: p5.48xlarge, gpusPerNode: 8, replicas: 4}}]
  reaches: Denied
- day: -21
  at: "09:41"
  task: research/pretrain-query-encoder
  spec:
    agent: training-agent
    objective: Pretrain the query encoder on A100
    justification: H100s are not allowed in research
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 5}}]
    lease: 44h
  answers:
  - {by: bob, after: 22m, says: "Within the research budget"}
- day: -20
  at: "12:10"
  task: support-prod/assistant-after-returns
  spec:
    agent: capacity-agent
    objective: Release the node added for the wave of returns
    justification: Chats are back at their usual level
    changes: [{name: resize, target: {kind: GPUNodePool, name: l40s-assistant}, spec: {replicas: 2}}]
- day: -19
  at: "18:36"
  task: checkout-prod/double-h100-for-good
  spec:
    agent: capacity-agent
    objective: Keep spare H100s for the next sale
    justification: The last sale came close to the limit
    changes: [{name: resize, target: {kind: GPUNodePool, name: h100-inference}, spec: {replicas: 4}}]
  answers:
  - {by: alice, verb: deny, after: 25m, says: "Lease them for each sale instead: this is 80,000 USD per month"}
  reaches: Denied
- day: -18
  at: "08:20"
  task: search-prod/embeddings-for-images
  spec:
    agent: capacity-agent
    objective: Embed product images, too
    justification: Visual search goes to all customers
    changes: [{name: resize, target: {kind: GPUNodePool, name: l4-embeddings}, spec: {replicas: 5}}]
- day: -17
  at: "21:14"
  task: search-prod/fewer-embedding-nodes
  spec:
    agent: capacity-agent
    objective: Save two nodes after the first week of visual search
    justification: Utilization was 41 % in the last 24 hours
    changes: [{name: resize, timeout: 12h, target: {kind: GPUNodePool, name: l4-embeddings}, spec: {replicas: 3}}]
    verify: [{name: p95, prometheus: {query: 'max(search_request_seconds{quantile="0.95"})'}, max: "0.3", timeout: 2m}]
    onFailure: Rollback
  metrics: {search_request_seconds: "0.74"}
  takes: 8m
  reaches: RolledBack
- day: -16
  at: "09:30"
  task: checkout-dev/load-test-capacity
  spec:
    agent: capacity-agent
    objective: Run the weekly load test
    justification: It needs five nodes for its replay
    changes: [{name: resize, target: {kind: GPUNodePool, name: l4-batch}, spec: {replicas: 5}}]
    lease: 6h
  metrics: {search_request_seconds: "0.22"}
- day: -15
  at: "10:52"
  task: search-prod/ranker-in-us-east
  spec:
    agent: capacity-agent
    objective: Rank closer to our American customers
    justification: Their p95 is 180 ms above that of Europe
    changes: [{name: new-pool, target: {kind: GPUNodePool, name: l40s-ranker-us},
      spec: {<<: *pool, gpuClass: nvidia-l40s, instanceType: g6e.xlarge, gpusPerNode: 1, replicas: 6, region: us-east-1}}]
  reaches: Denied
- day: -14
  at: "07:45"
  task: research/distil-ranker
  spec:
    agent: training-agent
    objective: Distill the ranker into a model for L4
    justification: It would make the L40S pool unnecessary
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 4}}]
    lease: 30h
- day: -13
  at: "17:08"
  task: checkout-prod/payday-peak
  spec:
    agent: capacity-agent
    objective: Keep checkout p95 under 800 ms on payday
    justification: Orders were up 60 % on each of the last three paydays
    changes: [{name: resize, target: {kind: GPUNodePool, name: h100-inference}, spec: {replicas: 3}}]
    lease: 28h
  answers:
  - {by: carol, after: 7m, says: "Same as last month"}
  - {by: alice, after: 5m, says: "Checked the forecast"}
- day: -12
  at: "11:33"
  task: support-prod/assistant-for-voice
  spec:
    agent: capacity-agent
    objective: Answer calls with the assistant, too
    justification: The pilot for the hotline starts tomorrow
    changes: [{name: resize, target: {kind: GPUNodePool, name: l40s-assistant}, spec: {replicas: 3}}]
  answers:
  - {by: alice, after: 18m, says: "Pilot agreed with support"}
- day: -11
  at: "14:19"
  task: research/all-nodes-for-ablation
  spec:
    agent: training-agent
    objective: Run all 32 ablations at once
    justification: The paper is due on Friday
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 8}}]
    lease: 24h
  reaches: Denied
- day: -11
  at: "14:26"
  task: research/ablation-in-two-rounds
  spec:
    agent: training-agent
    objective: Run the ablations in two rounds
    justification: Eight nodes exceed the hourly budget
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 5}}]
    lease: 18h
  answers:
  - {by: carol, after: 12m, says: "Two rounds are fine"}
- day: -10
  at: "09:58"
  task: checkout-prod/checkout-api-4-19-0
  spec:
    agent: release-agent
    objective: Release checkout-api 4.19.0
    justification: It passed staging
    changes: [{name: image, timeout: 12h, target: {apiVersion: apps/v1, kind: Deployment, name: checkout-api},
      spec: {template: {spec: {containers: [{name: main, image: "registry.example.com/checkout/api:4.19.0"}]}}}}]
    verify: [{name: p95, prometheus: {query: 'max(checkout_request_seconds{quantile="0.95"})'}, max: "0.8", timeout: 2m}]
    onFailure: Rollback
  answers:
  - {by: bob, after: 8m, says: "Go ahead"}
  metrics: {checkout_request_seconds: "1.9"}
  takes: 8m
  reaches: RolledBack
- day: -9
  at: "08:44"
  task: search-prod/embeddings-after-cache
  spec:
    agent: capacity-agent
    objective: Release one node
    justification: The new cache answers 30 % of the queries
    changes: [{name: resize, timeout: 12h, target: {kind: GPUNodePool, name: l4-embeddings}, spec: {replicas: 4}}]
    verify: [{name: p95, prometheus: {query: 'max(search_request_seconds{quantile="0.95"})'}, max: "0.3", timeout: 2m}]
    onFailure: Rollback
  metrics: {checkout_request_seconds: "0.64"}
  takes: 8m
- day: -8
  at: "19:02"
  task: support-prod/assistant-for-outage
  spec:
    agent: capacity-agent
    objective: Answer the chats about the late parcels
    justification: A carrier is on strike, and 900 chats are queued
    changes: [{name: resize, target: {kind: GPUNodePool, name: l40s-assistant}, spec: {replicas: 5}}]
    lease: 16h
  answers:
  - {by: bob, after: 3m, says: "Support is overrun"}
- day: -7
  at: "13:15"
  task: search-prod/twenty-ranker-nodes
  spec:
    agent: capacity-agent
    objective: Test the ranker with twice the candidates
    justification: Experiment 131 of the search team
    changes: [{name: resize, target: {kind: GPUNodePool, name: l40s-ranker}, spec: {replicas: 20}}]
  reaches: Denied
- day: -6
  at: "06:50"
  task: checkout-prod/weekend-sale-capacity
  spec:
    agent: capacity-agent
    objective: Serve the sale without queueing
    justification: Marketing expects 2.2 times the usual orders
    changes: [{name: resize, target: {kind: GPUNodePool, name: h100-inference}, spec: {replicas: 4}}]
    lease: 34h
  answers:
  - {by: alice, after: 13m, says: "On the sale calendar"}
  - {by: carol, after: 6m, says: "Lease ends after the sale"}
- day: -5
  at: "22:40"
  task: support-prod/assistant-for-night-shift
  spec:
    agent: capacity-agent
    objective: Answer chats from America faster
    justification: Their response time was 5.1 seconds last night
    changes: [{name: resize, timeout: 12h, target: {kind: GPUNodePool, name: l40s-assistant}, spec: {replicas: 4}}]
    deadline: 2h
  takes: 4h
  reaches: Failed
- day: -4
  at: "10:06"
  task: research/evaluate-distilled-ranker
  spec:
    agent: training-agent
    objective: Evaluate the distilled ranker on a year of queries
    justification: The last step before the L40S pool can be deleted
    changes: [{name: resize, target: {kind: GPUNodePool, name: a100-training}, spec: {replicas: 4}}]
    lease: 12h
- day: -3
  at: "09:25"
  task: checkout-dev/batch-for-fraud-replay
  spec:
    agent: capacity-agent
    objective: Replay a month of orders through fraud-v13
    justification: It blocks the release of fraud-v13
    changes: [{name: resize, target: {kind: GPUNodePool, name: l4-batch}, spec: {replicas: 4}}]
- day: -3
  at: "11:00"
  by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: ScheduledTask
    metadata: {name: fewer-at-night, namespace: checkout-dev}
    spec:
      schedule: "0 19 * * *"
      taskTemplate:
        spec:
          agent: capacity-agent
          objective: Scale down at night
          justification: Nobody tests after 19:00
          changes: [{name: resize, target: {kind: GPUNodePool, name: l4-batch}, spec: {replicas: 2}}]
- by: dana
  create:
    apiVersion: interlock.dev/v1alpha1
    kind: ScheduledTask
    metadata: {name: more-by-day, namespace: checkout-dev}
    spec:
      schedule: "0 6 * * *"
      taskTemplate:
        spec:
          agent: capacity-agent
          objective: Have nodes ready for the working day
          justification: Tests begin at 07:00
          changes: [{name: resize, target: {kind: GPUNodePool, name: l4-batch}, spec: {replicas: 4}}]
- day: -2
  at: "15:37"
  task: checkout-prod/train-fraud-in-prod
  spec:
    agent: capacity-agent
    objective: Train the fraud model on the last quarter overnight
    justification: The monthly training is due
    changes: [{name: new-pool, target: {kind: GPUNodePool, name: h100-training},
      spec: {<<: *pool, gpuClass: nvidia-h100-80gb, instanceType: p5.48xlarge, gpusPerNode: 8, replicas: 8}}]
  reaches: Denied

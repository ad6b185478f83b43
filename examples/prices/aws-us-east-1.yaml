# 16 prices and 11 instance types from examples/prices/aws-us-east-1.csv.
# Review the prices and keep them in version control, because they determine what Interlock admits.
apiVersion: interlock.dev/v1alpha1
kind: PriceBook
metadata:
  name: aws-us-east-1
spec:
  currency: USD
  prices:
  - instanceType: p5.48xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '98.32'
    until: '2025-06-01T00:00:00Z'
  - instanceType: p5.48xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '55.04'
    from: '2025-06-01T00:00:00Z'
  - instanceType: p5.48xlarge
    region: us-east-1
    capacityType: Spot
    hourly: '55.04'
    from: '2025-06-01T00:00:00Z'
  - instanceType: p5.48xlarge
    region: us-east-1
    capacityType: Reserved
    hourly: '43.16'
    from: '2025-06-01T00:00:00Z'
  - instanceType: p5en.48xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '63.296'
    from: '2025-06-01T00:00:00Z'
  - instanceType: p4d.24xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '32.7726'
    until: '2025-06-01T00:00:00Z'
  - instanceType: p4d.24xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '21.957642'
    from: '2025-06-01T00:00:00Z'
  - instanceType: p4d.24xlarge
    region: us-east-1
    capacityType: Spot
    hourly: '21.957642'
    from: '2025-06-01T00:00:00Z'
  - instanceType: p4de.24xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '27.44705'
    from: '2025-06-01T00:00:00Z'
  - instanceType: g6e.xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '1.861'
  - instanceType: g6e.48xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '30.13118'
  - instanceType: g6.xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '0.8048'
  - instanceType: g6.12xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '4.6016'
  - instanceType: g6.48xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '13.3504'
  - instanceType: g5.xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '1.006'
  - instanceType: g5.48xlarge
    region: us-east-1
    capacityType: OnDemand
    hourly: '16.288'
  instanceTypes:
  - name: p5.48xlarge
    gpuClass: nvidia-h100-80gb
    gpus: 8
    gpuName: h100
  - name: p5en.48xlarge
    gpuClass: nvidia-h200-141gb
    gpus: 8
    gpuName: h200
  - name: p4d.24xlarge
    gpuClass: nvidia-a100-40gb
    gpus: 8
    gpuName: a100
  - name: p4de.24xlarge
    gpuClass: nvidia-a100-80gb
    gpus: 8
    gpuName: a100
  - name: g6e.xlarge
    gpuClass: nvidia-l40s-48gb
    gpus: 1
    gpuName: l40s
  - name: g6e.48xlarge
    gpuClass: nvidia-l40s-48gb
    gpus: 8
    gpuName: l40s
  - name: g6.xlarge
    gpuClass: nvidia-l4-24gb
    gpus: 1
    gpuName: l4
  - name: g6.12xlarge
    gpuClass: nvidia-l4-24gb
    gpus: 4
    gpuName: l4
  - name: g6.48xlarge
    gpuClass: nvidia-l4-24gb
    gpus: 8
    gpuName: l4
  - name: g5.xlarge
    gpuClass: nvidia-a10g-24gb
    gpus: 1
    gpuName: a10g
  - name: g5.48xlarge
    gpuClass: nvidia-a10g-24gb
    gpus: 8
    gpuName: a10g

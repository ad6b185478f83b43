# One run under the grant of grant.yaml. Each `kubectl create` gives it another name.
apiVersion: batch/v1
kind: Job
metadata: {generateName: experiment-, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: train
        image: registry.example.com/shop/train:2.0
        resources: {limits: {nvidia.com/gpu: 8}}

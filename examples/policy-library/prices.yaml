# Round prices for the tests of this library, per GPU and hour. Do not apply them to a cluster.
apiVersion: interlock.dev/v1alpha1
kind: PriceBook
metadata: {name: test-prices}
spec:
  currency: USD
  prices:
  - {gpuClass: nvidia-l4, hourly: "1"}
  - {gpuClass: nvidia-h100-80gb, hourly: "10"}

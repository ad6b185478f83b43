# Five namespaces, and the prices of their instance types.
apiVersion: v1
kind: Namespace
metadata: {name: checkout-prod, labels: {env: prod, team: checkout}}
---
apiVersion: v1
kind: Namespace
metadata: {name: search-prod, labels: {env: prod, team: search}}
---
apiVersion: v1
kind: Namespace
metadata: {name: support-prod, labels: {env: prod, team: support}}
---
apiVersion: v1
kind: Namespace
metadata: {name: checkout-dev, labels: {env: dev, team: checkout}}
---
apiVersion: v1
kind: Namespace
metadata: {name: research, labels: {env: research, team: research}}
---
apiVersion: interlock.dev/v1alpha1
kind: PriceBook
metadata: {name: on-demand-eu}
spec:
  currency: USD
  prices:
  - {instanceType: p5.48xlarge, hourly: "55.04"}
  - {instanceType: p4d.24xlarge, hourly: "32.77"}
  - {instanceType: g6e.12xlarge, hourly: "10.49"}
  - {instanceType: g6.12xlarge, hourly: "4.60"}
  - {instanceType: g6e.xlarge, hourly: "1.861"}
  - {instanceType: g6.xlarge, hourly: "0.8048"}

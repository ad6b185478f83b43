replicas: 1
model: small
service: false

# A journal on a new volume, with a copy in a bucket. docs/guides/audit/history.md shows how to create the two Secrets.
#   helm upgrade interlock CHART -n interlock-system --reset-then-reuse-values --values examples/journal/values.yaml
journal:
  enabled: true
  keySecret: interlock-journal-key
  bucket:
    url: s3://audit/interlock
    region: eu-west-1
    # On EKS, set aws.roleARN or aws.podIdentity instead.
    credentialsSecret: interlock-journal-bucket

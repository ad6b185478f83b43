tests:
- healthStatus:
    status: Healthy
    message: 'Valid: the policy matches 3 namespaces'
  inputPath: testdata/valid.yaml
- healthStatus:
    status: Degraded
    message: 'Invalid: the policy blocks what it matches until it is fixed: spec.rules.validations[0].expression: undeclared reference'
  inputPath: testdata/invalid.yaml
- healthStatus:
    status: Healthy
    message: 'spec.halt is true: no matching change is admitted'
  inputPath: testdata/halted.yaml
- healthStatus:
    status: Progressing
    message: 'Interlock has not processed this version yet'
  inputPath: testdata/unseen.yaml

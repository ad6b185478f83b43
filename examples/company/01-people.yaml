# The company of `interlock demo --console`. It is entirely fictional. ../README.md describes the steps.
- day: -32
  at: "08:00"
  # In addition to admin, the approvers alice and bob, and the controller.
  people:
    carol: [platform-approvers]
    dana: [team-leads]
    erin: [sre-on-call]
    capacity-agent: [ai-agents]
    coding-agent: [ai-agents]
    release-agent: [ai-agents]
    training-agent: [ai-agents]
  metrics:
    checkout_request_seconds: "0.62"
    search_request_seconds: "0.21"
    search_errors_total: "0.002"
    assistant_errors_total: "0.011"
    assistant_answer_seconds: "2.4"
    assistant_handovers_total: "0.18"
    'pool="h100-inference"': "0.93"
    'pool="l40s-ranker"': "0.08"
    'pool="l4-embeddings"': "0.71"
    'pool="l40s-assistant"': "0.84"
    'pool="a100-training"': "0.96"
    'pool="l4-batch"': "0.42"

# The kubelet reports Ready for as long as the network plugin's configuration file exists.
like: worker
poll:
  answers:
    boot: {text: b}
    node:
      text: |
        {"status": {"nodeInfo": {"kubeletVersion": "v1.33.4", "bootID": "b"},
         "conditions": [{"type": "Ready", "status": "True"}, {"type": "NetworkUnavailable", "status": "True", "reason": "CalicoIsDown"}]}}
  expect: {verdict: not-ready, reason: "The network of its pods is unavailable: CalicoIsDown"}

# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints nodes, and 200 pods on the node out-1, each with a copy for the scheduler. No two pods compete for room."""

import json
import random

KEYS = ["a", "example.org/b", "c"]
VALUES = ["1", "2", "10", ""]
EFFECTS = ["NoSchedule", "NoExecute", "PreferNoSchedule"]


def some(make, most):
    return [make() for _ in range(random.randint(0, most))]


def labels(most):
    return {key: random.choice(VALUES) for key in random.sample(KEYS, random.randint(0, most))}


def node(number):
    taints = [{"key": key, "value": value, "effect": random.choice(EFFECTS)} for key, value in labels(2).items()]
    return {
        "kind": "Node",
        "metadata": {"name": f"n-{number}", "labels": {"extra": "", **labels(3)}},
        "spec": {"taints": taints},
        "status": {
            "conditions": [{"type": "Ready", "status": "True"}],
            "allocatable": {"cpu": "4", "memory": "8Gi", "pods": "500"},
        },
    }


def expression():
    operator = random.choice(["In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"])
    values = {"In": random.sample(VALUES, 2), "NotIn": random.sample(VALUES, 2), "Gt": ["1"], "Lt": ["3"]}
    return {"key": random.choice(KEYS), "operator": operator, "values": values.get(operator, [])}


def term():
    name = {"key": "metadata.name", "operator": random.choice(["In", "NotIn"]), "values": [f"n-{random.randrange(5)}"]}
    return {"matchExpressions": some(expression, 2), "matchFields": [name] if random.random() < 0.2 else []}


def toleration():
    key = random.choice([*KEYS, ""])
    compared = {"value": random.choice(VALUES)} if key and random.random() < 0.6 else {"operator": "Exists"}
    # A pod that tolerates everything would be placed on a cordoned node.
    return {"key": key, "effect": random.choice([*EFFECTS, ""] if key else EFFECTS[1:]), **compared}


def container(name):
    requests = random.choice([{"cpu": "1m"}, {"memory": "1M"}] + [{}] * 10 + [{"cpu": "4001m"}, {"memory": "8.6G"}])
    return {"name": name, "image": "none", "resources": {"requests": requests}}


def pods(number):
    spec = {
        "terminationGracePeriodSeconds": 0,
        "initContainers": some(lambda: container("init"), 1),
        "containers": [container("main")],
        "nodeSelector": labels(1),
        "tolerations": some(toleration, 3),
    }
    if terms := some(term, 2):
        required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
        spec["affinity"] = {"nodeAffinity": required}
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "a", "uid": "1", "controller": True}
    metadata = {"name": f"pod-{number}", "ownerReferences": [owner]}
    yield {"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "out-1", **spec}}
    yield {"kind": "Pod", "metadata": {"name": f"copy-{number}"}, "spec": spec}


random.seed(1)
items = [node(number) for number in range(5)] + [pod for number in range(200) for pod in pods(number)]
print(json.dumps({"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", **item} for item in items]}))

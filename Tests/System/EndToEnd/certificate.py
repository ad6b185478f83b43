"""The certificate that the controller generates for its webhooks."""

import json

import release
import team
from cluster import SYSTEM, Cluster, eventually, expect

SECRET = "secret/interlock-webhook-generated"


def lost_secret(cluster: Cluster) -> None:
    containers = release.controller_containers(cluster)
    before = cluster.admin.get(SYSTEM, SECRET)["data"]["tls.crt"]
    cluster.admin.run("kubectl", "delete", SECRET, "-n", SYSTEM)

    def is_served() -> None:
        expect("a new certificate", cluster.admin.get(SYSTEM, SECRET)["data"]["tls.crt"] != before, True)
        for pod in release.controller_pods(cluster):
            log = cluster.admin.run("kubectl", "logs", pod["metadata"]["name"], "-n", SYSTEM)
            expect("a second listener", log.count("the webhook is listening") > 1, True)
        # Only the webhook can add the requester.
        cluster.agent.run("kubectl", "create", "--dry-run=server", "-f", "-", text=json.dumps(team.task("stamped")))

    eventually(is_served)
    expect("the controller's containers", release.controller_containers(cluster), containers)

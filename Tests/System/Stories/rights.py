"""What the account that ends leases can do, and what an uninstallation would leave without an end."""

from api import Refusal, make, require, until
from team import Team

ACCOUNT = "system:serviceaccount:interlock-system:interlock-ending"


class RightsStory(Team):
    def __init__(self, world, name, plot):
        super().__init__(world, name)
        self.ender = self.admin.named("interlock")
        self.ender.user = {"Impersonate-User": ACCOUNT}

    def tell(self):
        work, job = self.workload("Deployment"), self.workload("Job", size=1)
        job["spec"]["suspend"] = True
        system = make("Deployment", self.name, "kube-system", spec=work["spec"] | {"replicas": 0})
        for item in work, job, system:
            self.admin.create(item)
        refused = [
            (work, {"spec": {"replicas": 3}}),
            (work, {"spec": {"replicas": 1, "template": {"spec": {"serviceAccountName": "admin"}}}}),
            (work, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}}),
            (work, {"metadata": {"labels": {"role": None}}}),
            (job, {"spec": {"suspend": False}}),
            (system, {"spec": {"replicas": 0}}),
        ]
        for item, patch in refused:
            require("interlock-ending may" in self.refusal(item, patch), f"the account could write {patch}")
        require(not self.refusal(work, {"spec": {"replicas": 1}}), "the account cannot shrink a workload")
        leased = self.workload("Job", "leased", size=1)
        leased["metadata"]["annotations"]["interlock.dev/lease"] = "1h"
        self.write(lambda: self.agent.create(leased))
        line = f"{self.name}/Job leased (6.88 USD per hour)"
        # Without a terminal, it asks nothing and removes nothing.
        until("uninstall lists the lease", lambda: line in self.world.interlock("uninstall", check=False), every=5)
        self.note = "it can only stop"

    def refusal(self, item, patch):
        try:
            self.ender.patch(item, patch)
        except Refusal as refusal:
            return str(refusal)
        return ""

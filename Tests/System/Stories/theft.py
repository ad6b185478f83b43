"""What the controller's own token can write, by itself and through the accounts that it can impersonate."""

import json

from api import documents, make, require, run, until
from team import Team, patiently

SYSTEM = "interlock-system"
MARKS = {"labels": {"interlock.dev/agent": "bot", "app.kubernetes.io/part-of": "interlock"}}


class TheftStory(Team):
    def __init__(self, world, name, plot):
        super().__init__(world, name)
        options = ["--user", name, "--enforce", "--helm", "--direct-only"]
        self.onboarding = documents(text=world.interlock("agent", "onboard", "bot", "-n", name, *options))
        self.note = "it wrote only its own objects, and those that an admin opened"

    def send(self, account, verb, item, *options):
        command = ["kubectl", "--kubeconfig", self.world.folder / "kubeconfig-interlock", verb, "-f", "-", *options]
        identity = ["--as", f"system:serviceaccount:{SYSTEM}:interlock-{account}"] if account else []
        return run(*command, *identity, text=json.dumps(item), check=False)

    def expect_refusal(self, verb, item, *options):
        for account in "", "delivery", "planning":
            answer = self.send(account, verb, item, *options)
            require("is forbidden" in answer, f"account {account!r} could {verb} {item['metadata']}: {answer}")

    def tell(self):
        self.foreign_objects()
        self.own_objects()
        self.opened_objects()

    def foreign_objects(self):
        places = [("aws-auth", "kube-system"), ("coredns", "kube-system"), ("log-agent", self.name), ("ca", SYSTEM)]
        for name, namespace in places:
            labels = {"labels": {"app.kubernetes.io/part-of": "interlock"}}
            self.admin.create(item := make("ConfigMap", name, namespace, labels, data={"a": "b"}))
            for patch in {"data": {"a": "c"}}, {"metadata": MARKS}:
                self.expect_refusal("patch", item, "-p", json.dumps(patch))
            self.expect_refusal("delete", item)
        for name in "coredns-custom", "interlock-webhook-probe", "optional-agent":
            item = make("ConfigMap", name, "kube-system", MARKS, data={"LD_PRELOAD": "x"})
            self.expect_refusal("apply", item, "--server-side")
        self.expect_refusal("create", self.workload("Pod", gpus=0))
        self.expect_refusal("delete", make("Deployment", "other", self.name))

    def own_objects(self):
        patiently(lambda: self.admin.patch(make("AgentConfig", "bot", self.name), {"spec": {"enabled": False}}))
        pointer = make("ConfigMap", "bot-agent", self.name)
        until("the change is delivered", lambda: self.admin.get(pointer)["data"]["enabled"] == "false")
        self.admin.patch(pointer, {"metadata": {"labels": None}, "data": {"foreign": "key"}})
        until("the drift is corrected", lambda: "foreign" not in self.admin.get(pointer)["data"])
        until("the label is back", lambda: "labels" in self.admin.get(pointer)["metadata"])

    def opened_objects(self):
        rule = ["--verb=patch", "--resource=configmaps", "--resource-name=log-agent"]
        run("kubectl", "create", "role", "open", "-n", self.name, *rule)
        binding = ["--role=open", f"--serviceaccount={SYSTEM}:interlock"]
        run("kubectl", "create", "rolebinding", "open", "-n", self.name, *binding)
        item, patch = make("ConfigMap", "log-agent", self.name), json.dumps({"data": {"a": "c"}})
        until("the role opens the ConfigMap", lambda: "patched" in self.send("", "patch", item, "-p", patch))

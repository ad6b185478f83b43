"""The real Helm as an agent: what one approval covers, and what a refusal leaves behind."""

import json
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from api import Refusal, documents, make, require, run, until
from machines import node
from team import Team, patiently


class ReleaseStory(Team):
    def __init__(self, world, name, plot):
        super().__init__(world, name)
        self.is_audit, self.note = plot.kind == "audit", "the release is usable"
        options = ["--user", name, "--helm"] + ([] if self.is_audit else ["--enforce", "--direct-only"])
        self.onboarding = documents(text=world.interlock("agent", "onboard", "bot", "-n", name, *options))
        self.chart = world.folder / name
        (self.chart / "templates").mkdir(parents=True)
        (self.chart / "Chart.yaml").write_text("{apiVersion: v2, name: web, version: 1.0.0}")
        self.web = self.workload("Deployment", size=1, gpus=0)
        self.role = make(
            "Role", "web:leader", name, rules=[{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]
        )
        self.hook = make(
            "ServiceAccount", "hook", name, {"annotations": {"helm.sh/hook": "pre-install,pre-upgrade,pre-rollback"}}
        )

    def render(self, tag, verb):
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] = f"example.com/model:{tag}"
        self.role["rules"][0].update(verbs=[verb], resourceNames=[])
        secret = make("Secret", "db", self.name, stringData={"password": str(tag), verb: "1", "unset": None})
        secret["type"], secret["metadata"]["annotations"] = "", {"unset": None}
        # Helm waits until a Job has finished, which no simulated pod does, so this hook is a suspended CronJob.
        migration = self.workload("CronJob", "migration", size=1, gpus=0)
        migration["metadata"]["annotations"], migration["spec"]["suspend"] = self.hook["metadata"]["annotations"], True
        container = migration["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]
        container.update(image=f"example.com/migration:{tag}", envFrom=[{"secretRef": {"name": "db"}}])
        container["env"] = [{"name": "VERSION", "value": str(tag)}]
        migration["metadata"]["name"] += "-{{.Release.Revision}}-db"
        items = self.web, self.role, self.hook, secret, migration, make("Role", "empty", self.name, rules=[])
        self.save(*items)

    def save(self, *items):
        for number, item in enumerate(items):
            (self.chart / f"templates/{number}.yaml").write_text(json.dumps(item))

    def helm(self, *arguments):
        with self.undisturbed():
            identity = ["--kube-as-user", self.name, "--kube-as-group", "ai-agents"]
            return run("helm", *arguments, "-n", self.name, *identity, check=False)

    def expect(self, words, *arguments):
        """Runs a command that takes one approval, or none in an audit."""
        text = self.helm(*arguments)
        if not self.is_audit:
            task = re.search(r"interlock wait (helm-\S+)", text)
            require(task, f"helm {arguments[0]} made no request: {text}")
            require("could not be planned within" not in text, f"helm {arguments[0]} has an incomplete request: {text}")
            request = self.admin.get(make("AgentTask", task[1], self.name))
            # A restart forgets that an earlier approval includes the hook, so each request must have it.
            targets = [write["target"]["name"] for write in request["spec"]["writes"]]
            require("hook" in targets, f"the request of helm {arguments[0]} has only {targets}")
            self.admit(request)
            text = self.helm(*arguments)
        require(words in text, f"helm {arguments[0]}: {text}")
        # A pod that becomes ready between the next approval and its command would rightly outdate that.
        if "STATUS: deployed" in text:
            until("the rollouts have finished", self.is_rolled_out, every=1)

    def is_rolled_out(self):
        """Without the workloads whose image never becomes ready."""
        for kind in "Deployment", "StatefulSet":
            for item in self.admin.send("GET", self.admin.collection(kind, self.name))["items"]:
                size, status = item["spec"]["replicas"], item.get("status", {})
                counts = {status.get(field, 0) for field in ("replicas", "updatedReplicas", "readyReplicas")}
                is_current = status.get("observedGeneration") == item["metadata"]["generation"]
                if "-bad" not in str(item["spec"]["template"]) and not (is_current and counts == {size}):
                    return False
        return True

    def tell(self):
        self.render("0-bad", "get")
        self.expect("has been uninstalled", "install", "web", self.chart, "--atomic", "--timeout", "20s")
        self.render(1, "get")
        self.expect("STATUS: deployed", "install", "web", self.chart)
        self.render(1, "list")
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        self.expect("Rollback was a success", "rollback", "web", 1, "--history-max", 2)
        self.render("2-bad", "watch")
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")
        require(self.admin.get(self.role)["rules"][0]["verbs"] == ["get"], "the role was not rolled back")
        # No entry of spec.allow would help, so the refusal must not advise one.
        token = make("Secret", "token", self.name, {"annotations": {"kubernetes.io/service-account.name": "hook"}})
        token["type"] = "kubernetes.io/service-account-token"
        self.refused(lambda: self.agent.create(token), "the token of a service account")
        if self.is_audit:
            self.expect_other_kinds()

    def expect_other_kinds(self):
        """An agent that is already at work has roles for kinds that no starter policy names."""
        run("kubectl", "create", "role", "earlier", "--verb=*", "--resource=endpoints", "-n", self.name)
        run("kubectl", "create", "rolebinding", "earlier", "--role=earlier", "--user", self.name, "-n", self.name)
        self.render(1, "get")
        for port in 5432, 5433, None:
            subsets = [{"addresses": [{"ip": "192.0.2.1"}], "ports": [{"port": port}]}]
            content = json.dumps(make("Endpoints", "db", self.name, subsets=subsets)) if port else ""
            (self.chart / "templates/other.yaml").write_text(content)
            self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        other = self.person.create(make("Endpoints", "other", self.name))
        self.refused(lambda: self.agent.delete(other), "no policy allows")
        # The audit of a namespace opens nothing outside of it.
        run("kubectl", "create", "clusterrole", self.name, "--verb=create", "--resource=priorityclasses")
        run("kubectl", "create", "clusterrolebinding", self.name, "--clusterrole", self.name, "--user", self.name)
        command = "kubectl", "create", "priorityclass", self.name, "--as", self.name, "--as-group", "ai-agents"
        until("the class is denied", lambda: "no policy allows" in run(*command, check=False), every=1)


class ChartStory(ReleaseStory):
    def __init__(self, world, name, plot):
        super().__init__(world, name, plot)
        self.tell = getattr(self, plot.kind.replace("-", "_"))

    def install_under_limit(self, gpus, *options):
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait", *options)
        policy = self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"bounds": {"maxGPUs": gpus}}})
        until("the limit is in force", lambda: self.status(policy).get("observedGeneration") == 2)

    def moved_gpus(self):
        def save(*sizes):
            self.save(*(self.workload("Deployment", name, size) for name, size in zip("ab", sizes, strict=True)))

        save(3, 1)
        self.install_under_limit(5)
        save(2, 2)
        text = self.helm("upgrade", "web", self.chart)
        require("exceed the limit of 5" in text, f"helm upgrade: {text}")
        require(self.admin.get(make("Deployment", "a", self.name))["spec"]["replicas"] == 3, "it was refused halfway")

    def spread_pods(self):
        """Both workloads fit only if the smaller pods share a node, but the scheduler spreads them."""

        def sized(name, size, memory, priority=self.name):
            item = self.workload("Deployment", name, size, 0, fleet=self.name)
            pod = item["spec"]["template"]["spec"]
            pod["priorityClassName"], pod["containers"][0]["resources"]["limits"]["memory"] = priority, memory
            return item

        run("kubectl", "create", "priorityclass", self.name, "--value=1000")
        for suffix in "ab":
            self.admin.create(node(f"{self.name}-{suffix}", {"fleet": self.name}))
        other = self.admin.create(sized("db", 2, "1800Gi", None))
        until("both nodes are in use", lambda: self.status(other).get("readyReplicas") == 2)
        self.save(sized("a", 0, "100Gi"), sized("b", 0, "200Gi"))
        run("helm", "install", "web", self.chart, "-n", self.name)
        self.save(sized("a", 2, "100Gi"), sized("b", 1, "200Gi"))
        text = self.helm("upgrade", "web", self.chart)
        require("can then preempt" in text and "interlock wait helm-" in text, f"helm upgrade: {text}")

    def unplanned_rollback(self):
        """A rollback that is refused halfway has made a revision, so its repetition must name the target."""
        # Together, they are too large for a plan.
        parts = [make("ConfigMap", f"part-{number}", self.name, data={"a": "x" * 900_000}) for number in range(10)]
        for value in "12":
            self.save(make("Secret", "key", self.name, stringData={"a": value}), *parts)
            run("helm", "upgrade", "--install", "web", self.chart, "-n", self.name)
        text = self.helm("rollback", "web")
        require("one object at a time" in text and "allowed once: helm rollback web " in text, f"helm rollback: {text}")

    def hook_tag(self):
        """The hook has versions of its own, and its rollback must not run an image that the approver did not see."""
        hook = self.workload("CronJob", "migration", size=1, gpus=0)
        hook["metadata"]["annotations"], hook["spec"]["suspend"] = self.hook["metadata"]["annotations"], True
        container = hook["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]
        container["image"] = "example.com/migration:70"
        self.save(self.web, hook)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        container.update(image="example.com/migration:71", args=["--online"])
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, hook, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")
        tasks = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        why = self.interlock("why", tasks[0]["metadata"]["name"])
        require("example.com/migration:70" in why, f"the approver did not see the earlier image: {why}")

    def rollback_hook(self):
        """One approval covers a hook that only the rollback runs, and a successful upgrade does not wait for it."""
        self.role["metadata"]["annotations"] = {"helm.sh/hook": "pre-rollback"}
        container = self.web["spec"]["template"]["spec"]["containers"][0]
        self.save(self.web, self.role)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        for tag, result in ("2-bad", "has been rolled back"), ("3", "STATUS: deployed"):
            container["image"] = f"example.com/model:{tag}"
            self.save(self.web, self.role, self.hook)
            self.expect(result, "upgrade", "web", self.chart, *(["--atomic", "--timeout", "15s"] * ("bad" in tag)))
        for task in self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]:
            require("web:leader" in self.interlock("why", task["metadata"]["name"]), "the request omits the hook")
            until("the request has succeeded", lambda task=task: self.status(task)["phase"] == "Succeeded")

    def tasks(self):
        return self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]

    def upgrade_beside(self, hook):
        """Returns what the approver has read."""
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] = "example.com/model:2"
        self.save(self.web, self.hook, hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart, "--timeout", "60s")
        (task,) = self.tasks()
        return " ".join(self.interlock("why", task["metadata"]["name"], check=False).split())

    def running_hook(self):
        """Helm deletes the migration of an earlier command, which still runs."""
        job = self.workload("Job", "migration", size=1, gpus=0)
        job["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade"}
        self.save(self.web)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        self.admin.create(job)
        until("it runs", lambda: self.status(job).get("ready"))
        job["spec"]["completions"] = 0
        why = self.upgrade_beside(job)
        require("stops a running Job" in why, f"the approver did not see the loss: {why}")

    def claim_hook(self, annotations):
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        rule = {"apiGroups": [""], "resources": ["persistentvolumeclaims"], "verbs": ["*"]}
        self.admin.create(make("Role", "volumes", self.name, rules=[rule]))
        subjects = [f"--user={self.name}", "--serviceaccount=interlock-system:interlock"]
        run("kubectl", "create", "rolebinding", "volumes", "-n", self.name, "--role=volumes", *subjects)
        return make("PersistentVolumeClaim", "data", self.name, {"annotations": annotations}, spec=spec)

    def volume_hook(self):
        claim = self.claim_hook({"helm.sh/hook": "pre-install,pre-upgrade"})
        self.save(self.web, claim)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        why = self.upgrade_beside(claim)
        require("deletes the volume data" in why, f"the approver did not see the loss: {why}")
        self.refused(lambda: self.agent.delete(claim), "requires approval")

    def scratch_hook(self):
        self.save(self.web)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        annotations = {"helm.sh/hook": "pre-upgrade", "helm.sh/hook-delete-policy": "hook-succeeded"}
        self.upgrade_beside(self.claim_hook(annotations))

    def new_hook(self, tag="2", result="STATUS: deployed"):
        """An ordinary object becomes a hook, so Helm deletes it and creates it again."""
        self.save(self.web, make("ServiceAccount", "hook", self.name))
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] = f"example.com/model:{tag}"
        self.save(self.web, self.hook)
        self.expect(result, "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")
        require(len(self.tasks()) == 1, "the upgrade has made a second request")

    def failed_new_hook(self):
        self.new_hook("2-bad", "has been rolled back")
        require(not self.admin.get(self.hook)["metadata"]["annotations"].get("helm.sh/hook"), "it is still a hook")

    def uninstall_hook(self):
        """One hook runs both before and after the deletions."""
        self.hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-delete,post-delete"}
        self.save(self.web, self.hook)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        self.helm("uninstall", "web")
        for task in self.tasks():
            self.admit(task)
        text = self.helm("uninstall", "web")
        require('release "web" uninstalled' in text and len(self.tasks()) == 2, f"helm uninstall: {text}")

    def adopted_volumes(self):
        """A smaller StatefulSet deletes the volumes of the pods that it adopts."""
        server, scaler = self.autoscaled_set(2)
        self.admin.create(server | {"spec": server["spec"] | {"replicas": 2}})
        until("its pods are ready", lambda: self.status(server).get("readyReplicas") == 2)
        run("kubectl", "delete", "statefulset/db", "-n", self.name, "--cascade=orphan")
        self.refused(lambda: self.agent.create(server), "deletes the volume data-db-1")
        self.admin.create(scaler | {"spec": scaler["spec"] | {"minReplicas": 1}})
        server["spec"]["replicas"] = 2
        self.refused(lambda: self.agent.create(server), "can delete the volume data-db-1")

    def kept_object(self):
        """An uninstall also deletes an object that has the annotation to keep it only in the cluster."""
        account = make("ServiceAccount", "hook", self.name)
        self.save(self.web, account)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        self.admin.patch(account, {"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}})
        self.expect('release "web" uninstalled', "uninstall", "web")

    def repaired_settings(self):
        """The name of a ConfigMap does not hold up the return to the last ready revision."""
        settings = make("ConfigMap", "grafana-agent", self.name, data={"a": "1"})
        container = self.web["spec"]["template"]["spec"]["containers"][0]
        self.web["spec"]["strategy"] = {"type": "Recreate"}
        container["envFrom"] = [{"configMapRef": {"name": "grafana-agent"}}]
        self.save(self.web, settings)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        settings["data"]["a"], container["image"] = "2", container["image"] + "-bad"
        self.save(self.web, settings)
        run("helm", "upgrade", "web", self.chart, "-n", self.name)
        until("it is down", lambda: "-bad" in str(self.observer.pods.all(self.name)) and not self.ready_pods("work"))
        self.refused(lambda: self.agent.patch(settings, {"data": {"a": "3"}}), "can pass for an agent's configuration")
        text = self.helm("rollback", "web", "1")
        require("Rollback was a success" in text, f"helm rollback: {text}")

    def unasked_settings(self):
        """A command that needs no person can delete its new ConfigMap again, but not while pods will keep using it."""
        settings = make("ConfigMap", "settings", self.name, data={"a": "1"})
        failing = self.workload("Deployment", size=1, gpus=0)
        container = failing["spec"]["template"]["spec"]["containers"][0]
        container.update(image="example.com/model:2-bad", envFrom=[{"configMapRef": {"name": "settings"}}])

        def fails(command, words):
            self.save(failing, settings)
            text = self.helm(command, "web", self.chart, "--atomic", "--timeout", "10s")
            require(words in text, f"helm {command}: {text}")

        fails("install", "has been uninstalled")
        (self.chart / "templates/1.yaml").unlink()
        self.save(self.web)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        fails("upgrade", "has been rolled back")
        patiently(lambda: self.agent.create(settings))
        kept = self.workload("Deployment", "kept", 1, 0)
        kept["spec"]["template"]["spec"]["containers"][0]["envFrom"] = container["envFrom"]
        self.admin.create(kept)
        until("its pod is ready", lambda: self.status(kept).get("readyReplicas"))
        self.refused(lambda: self.agent.delete(settings), "Deployment kept")
        run("kubectl", "delete", "deployment/kept", "-n", self.name, "--cascade=orphan")
        self.refused(lambda: self.agent.delete(settings), "Deployment kept")

    def twice_run_hook(self):
        """An approval covers both runs of a hook, but not those of the next upgrade."""
        self.hook["metadata"]["annotations"] = {
            "helm.sh/hook": "pre-install,pre-upgrade,post-install,post-upgrade",
            "helm.sh/hook-delete-policy": "before-hook-creation,hook-succeeded",
        }
        self.save(self.web, self.hook)
        for command in "install", "upgrade":
            self.expect("STATUS: deployed", command, "web", self.chart)
        self.expect_warning("as a hook that can run twice")

    def dropped_objects(self):
        """The rollback creates them again. The request shows those that have changed or gone since the install."""
        worker, job = self.workload("Deployment", "worker", 1, 0), self.workload("Job", "migration", 1, 0)
        drifted = self.workload("Deployment", "drifted", 3)
        worker["spec"]["template"]["metadata"]["annotations"] = {"checksum/config": "abc"}
        gone = self.workload("Job", "gone", 1, 0)
        port = make("Service", "port", self.name, spec={"type": "NodePort", "ports": [{"port": 80, "nodePort": 30085}]})
        for item in worker, job, drifted, gone:
            item["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "db"}}]
        self.save(self.web, worker, job, drifted, gone, port)
        self.install_under_limit(6)
        self.person.patch(drifted, {"metadata": {"annotations": {"note": "old"}}, "spec": {"replicas": 2}})
        self.person.patch(port, {"metadata": {"annotations": {"note": "old"}}})
        self.person.delete(gone)
        run("kubectl", "rollout", "restart", "deployment/worker", "-n", self.name)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        for number in range(2, 6):
            (self.chart / f"templates/{number}.yaml").unlink()
        self.save(self.web, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")
        until("both are back", lambda: [self.status(item).get("readyReplicas") for item in (worker, drifted)] == [1, 3])
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        until("the request has succeeded", lambda: self.status(task)["phase"] == "Succeeded")
        created = {write["target"]["name"] for write in task["spec"]["writes"] if write["verb"] == "Create"}
        require(created == {"hook", "drifted", "gone", "port"}, f"the request creates {created}")

    def cleanup_hooks(self):
        """The uninstall after a failed install runs hooks that the install has not."""
        account = make("ServiceAccount", "cleanup", self.name, {"annotations": {"helm.sh/hook": "pre-delete"}})
        self.role["metadata"]["annotations"] = {"helm.sh/hook": "post-delete"}
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, self.hook, account, self.role)
        self.expect("has been uninstalled", "install", "web", self.chart, "--atomic", "--timeout", "10s")

    def refused_cleanup(self):
        """The install needs no approval, but the hooks of its automatic uninstall do."""
        account = make("ServiceAccount", "cleanup", self.name, {"annotations": {"helm.sh/hook": "pre-delete"}})
        self.role["metadata"]["annotations"] = {"helm.sh/hook": "post-delete"}
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        for hook, advice in (self.role, "allowed once: helm uninstall web -n"), (account, "run helm uninstall instead"):
            self.save(self.web, hook)
            text = self.helm("install", "web", self.chart, "--atomic", "--timeout", "5s")
            require(advice in text, f"helm install: {text}")
            # A pre-delete hook is judged before the deletions, so it takes an approval of its own.
            for _ in range(2):
                if task := re.search(r"interlock wait (\S+)", text):
                    self.admit(make("AgentTask", task[1], self.name))
                    text = self.helm("uninstall", "web")
            require("uninstalled" in text, f"helm uninstall: {text}")

    def returned_gpus(self):
        """The automatic rollback adds replicas while their predecessors are still terminating."""
        first, second = self.workload("Deployment", "a", 3), self.workload("Deployment", "b", 2)
        first["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 60
        self.save(first)
        self.install_under_limit(6)
        first["spec"]["replicas"] = 1
        second["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(first, second, self.hook)
        self.expect("context deadline", "upgrade", "web", self.chart, "--atomic", "--timeout", "15s")
        require(self.admin.get(first)["spec"]["replicas"] == 3, "the release was not rolled back")

    def returned_size(self):
        """The automatic rollback adds replicas beside the extra pod of the stuck rollout."""
        server = self.workload("Deployment", size=4)
        self.save(server)
        self.install_under_limit(5)
        server["spec"]["replicas"] = 2
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, self.hook)
        self.expect("context deadline", "upgrade", "web", self.chart, "--atomic", "--timeout", "15s")
        require(self.admin.get(server)["spec"]["replicas"] == 4, "the release was not rolled back")

    def stuck_sibling(self):
        """The automatic rollback adds replicas to one Deployment beside the extra pod of another."""
        first, second = self.workload("Deployment", "a", 3), self.workload("Deployment", "b", 1)
        self.save(first, second)
        self.install_under_limit(5)
        first["spec"]["replicas"] = 2
        second["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(first, second, self.hook)
        self.expect("context deadline", "upgrade", "web", self.chart, "--atomic", "--timeout", "15s")
        require(self.admin.get(first)["spec"]["replicas"] == 3, "the release was not rolled back")

    def growing_sibling(self):
        """The approver accepts the surge of one workload, so it does not deny the growth of the next."""
        servers = [self.workload("Deployment", name, 2) for name in "ab"]
        self.save(*servers)
        self.install_under_limit(6)
        servers[0]["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        # Helm writes all Deployments at once, and this kind after them.
        late = self.workload("StatefulSet", "c", 1)
        self.save(*servers, late, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)

    def taken_upgrade(self):
        """Somebody takes the room of an approved upgrade. It stops before its first write, and keeps its approval."""
        server, other = self.workload("Deployment", "a", 1), make("Deployment", "other", self.name)
        self.save(server)
        self.install_under_limit(4)
        server["spec"]["replicas"] = 3
        self.save(server, self.role)
        task = re.search(r"interlock wait (\S+)", self.helm("upgrade", "web", self.chart))[1]
        self.admit(make("AgentTask", task, self.name))
        self.person.patch(other, {"spec": {"replicas": 2}})
        until("the room is taken", lambda: self.observer.running(self.name, "other") == 2)
        self.pass_second()
        require("exceed the limit of 4" in (text := self.helm("upgrade", "web", self.chart)), text)
        require("failed" not in (history := run("helm", "history", "web", "-n", self.name)), history)
        self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"bounds": {"maxGPUs": 5}}})
        until("the limit is raised", lambda: self.status(make("GuardPolicy", self.policy))["observedGeneration"] == 3)
        require("STATUS: deployed" in (text := self.helm("upgrade", "web", self.chart)), text)

    def scaled_sibling(self):
        """An approved surge does not deny the scale-up of another workload either."""
        server, late = self.workload("Deployment", "a", 2), self.workload("StatefulSet", "b", 2)
        self.save(server, late)
        self.install_under_limit(6)
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        late["spec"]["replicas"] = 3
        self.save(server, late, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)

    def late_service(self):
        """The other workload of a Service stops between the approval of an uninstall and its command."""
        old, new = (self.workload("Deployment", name, 1, 0) for name in ("old", "new"))
        for item in old, new:
            item["spec"]["template"]["metadata"]["labels"] = item["spec"]["selector"]["matchLabels"] | {"app": "chat"}
        spec = {"selector": {"app": "chat"}, "ports": [{"port": 80}]}
        self.person.create(make("Service", "chat", self.name, spec=spec))
        self.person.create(new)
        self.save(old, self.role)
        self.install_under_limit(1)
        until("both run", lambda: self.ready_pods("old") and self.ready_pods("new"))
        self.helm("uninstall", "web")
        for task in self.tasks():
            self.admit(task)
        self.person.delete(new)
        until("it is gone", lambda: not self.observer.existing(self.name, "new"))
        require("leaves Service chat without" in (text := self.helm("uninstall", "web")), text)
        require(self.ready_pods("old"), "the Service has no pod")

    def late_route(self):
        backend = {"service": {"name": "chat", "port": {"number": 80}}}
        self.expect_late_neighbor(make("Ingress", "theirs", self.name, spec={"defaultBackend": backend}))

    def late_budget(self):
        spec = {"minAvailable": 1, "selector": {"matchLabels": {"role": "api"}}}
        self.expect_late_neighbor(make("PodDisruptionBudget", "theirs", self.name, spec=spec))

    def late_reader(self):
        self.expect_late_neighbor(self.reader_of("new"), make("ConfigMap", "settings", self.name, data={"new": "1"}))

    def expect_late_neighbor(self, neighbor, *added):
        """An approved upgrade times out, and a person comes to depend on its new objects before the rollback."""
        self.save(self.web, self.hook)
        self.install_under_limit(1)
        service = make("Service", "chat", self.name, spec={"selector": {"role": "api"}, "ports": [{"port": 80}]})
        self.save(self.web, self.hook, self.workload("Deployment", "api", 1, 0), service, *added)
        self.world.kubelets.stalled.add((self.name, "api"))
        self.expect("not ready", "upgrade", "web", self.chart, "--wait", "--timeout", "20s")
        self.world.kubelets.stalled.discard((self.name, "api"))
        until("the pod is ready", lambda: self.ready_pods("api"))
        self.person.create(neighbor)
        text = self.helm("rollback", "web")
        require("interlock wait helm-rollback" in text and self.ready_pods("api"), f"helm rollback: {text}")
        self.expect("Rollback was a success", "rollback", "web", 1)

    def released_ordinal(self):
        """An upgrade that needs no person adds a pod with its own Service, and its rollback removes both."""
        self.save(self.workload("StatefulSet", "db", 1, 0), self.web)
        self.install_under_limit(1)
        spec = {"selector": {"statefulset.kubernetes.io/pod-name": "db-1"}, "ports": [{"port": 80}]}
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.workload("StatefulSet", "db", 2, 0), self.web, make("Service", "db-1", self.name, spec=spec))
        text = self.helm("upgrade", "web", self.chart, "--atomic", "--timeout", "20s")
        require("has been rolled back" in text, f"helm upgrade: {text}")

    def summed_outage(self):
        """The reason of a request names an outage, also if another change has the highest impact."""
        self.web["spec"]["strategy"] = {"type": "Recreate"}
        self.save(self.web, make("Secret", "db", self.name, stringData={"password": "1"}))
        self.install_under_limit(1)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] = "example.com/model:2"
        self.save(self.web, make("Secret", "db", self.name, stringData={"password": "2"}))
        text = self.helm("upgrade", "web", self.chart)
        require(re.search(r"Reason: .*stops its only ready pod", text), f"helm upgrade: {text}")

    def recreated_repair(self):
        """A repair stops no ready pod, but its rollback can, so the approver must read that."""
        pod = self.web["spec"]["template"]["spec"]["containers"][0]
        self.web["spec"]["strategy"], pod["image"] = {"type": "Recreate"}, "example.com/model:1-bad"
        other = self.workload("Deployment", "api", 1, 0)
        self.save(self.web, other, self.hook)
        run("helm", "install", "web", self.chart, "-n", self.name)
        pod["image"] = other["spec"]["template"]["spec"]["containers"][0]["image"] = "example.com/model:2"
        self.save(self.web, other, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        text = json.dumps(self.tasks())
        require("its rollback stops all pods of Deployment work, even" in text, f"the approver has read: {text}")

    def hook_beside_surge(self):
        """The hook of a rollback starts beside the stuck rollout that the rollback is to end."""
        web, hook = self.workload("Deployment", "server", 2), self.workload("Job", "warm", size=1, gpus=2)
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-rollback", "helm.sh/hook-weight": "-1"}
        self.save(web, hook, self.hook)
        self.install_under_limit(6)
        web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(web, hook, self.hook)
        run("helm", "upgrade", "web", self.chart, "-n", self.name)
        self.await_gpus(4)
        with self.finishing("warm"):
            self.expect("Rollback was a success", "rollback", "web", 1)
        require("can exceed the limit of 6" in json.dumps(self.tasks()), "the approver did not read of the limit")

    def traded_room(self):
        servers = [self.workload("Deployment", name, 1) for name in "ab"]
        self.save(*servers, self.scaler_of("a", 2), self.scaler_of("b", 4))
        self.install_under_limit(7)
        self.save(*servers, self.scaler_of("a", 4), self.scaler_of("b", 2), self.hook)
        text = self.helm("upgrade", "web", self.chart)
        require("exceed the limit of 7" in text, f"helm upgrade: {text}")
        require(self.admin.get(self.scaler_of("b", 4))["spec"]["maxReplicas"] == 4, "it was refused halfway")

    def smaller_pods(self):
        """A rollback restores the larger pods before the lower maximum."""
        self.save(self.workload("Deployment", "a", 1, 2), self.scaler_of("a", 3))
        self.install_under_limit(8)
        server = self.workload("Deployment", "a", 1, 1)
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, self.scaler_of("a", 6), self.hook)
        text = self.helm("upgrade", "web", self.chart)
        require("higher maximum" in text and "interlock wait" not in text, f"helm upgrade: {text}")
        policy = self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"bounds": {"maxGPUs": 13}}})
        until("the limit is raised", lambda: self.status(policy).get("observedGeneration") == 3)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")

    def fewer_pods(self):
        """A rollback scales the failed revision, which has the larger pods, back up."""
        self.save(self.workload("Deployment", "a", 6, 1))
        self.install_under_limit(9)
        self.save(self.workload("Deployment", "a", 2, 2))
        self.expect_warning("during its rollback, up to 22 GPUs can exceed the limit of 9")

    def expect_warning(self, words):
        task = re.search(r"interlock wait (\S+)", self.helm("upgrade", "web", self.chart))[1]
        until("it has a plan", lambda: self.status(make("AgentTask", task, self.name)).get("plan"))
        why = " ".join(self.interlock("why", task, check=False).split())
        require(words in why, why)
        return why

    def slow_rollback(self):
        server = self.workload("Deployment", "a", 4)
        server["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 60
        self.save(server)
        self.install_under_limit(5)
        server["spec"]["replicas"] = 1
        self.save(server, self.hook)
        self.expect_warning("during its rollback, up to 8 GPUs can exceed the limit of 5")

    def expect_return(self, sizes, other):
        """An upgrade changes the replicas of one Deployment, and breaks another."""
        self.save(self.workload("Deployment", "a", sizes[0]), self.web, other)
        self.install_under_limit(5)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.workload("Deployment", "a", sizes[1]), self.web, other, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")

    def enabled_autoscaler(self, enables=True):
        """A chart has either replicas or an autoscaler."""
        fixed, scaled = self.workload("Deployment", "a", 3), self.workload("Deployment", "a", 3)
        del scaled["spec"]["replicas"]
        scaled["spec"]["template"]["spec"]["containers"][0]["command"] = ["serve"]
        before, after = [(fixed, self.role), (scaled, self.scaler_of("a", 4, least=2))][:: 1 if enables else -1]
        self.save(self.web, *before)
        self.install_under_limit(16)
        until("its replicas have settled", lambda: self.status(fixed).get("readyReplicas", 0) > 1)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, *after, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "30s")

    def disabled_autoscaler(self):
        self.enabled_autoscaler(enables=False)

    def budgeted_autoscaler(self, options=("--server-side=false",)):
        """The earlier manifest has no replicas, so the rollback leaves one until the autoscaler is back."""
        server, scaler = self.workload("Deployment", "a", 3, 0), self.scaler_of("a", 4, least=3)
        budget = make(
            "PodDisruptionBudget", "a", self.name, spec={"minAvailable": 2, "selector": server["spec"]["selector"]}
        )
        del server["spec"]["replicas"]
        self.save(server, budget, scaler)
        self.install_under_limit(4, *options)
        until("the autoscaler has raised it", lambda: self.status(server).get("readyReplicas") == 3)
        server["spec"]["replicas"] = 3
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, budget, self.hook)
        why = self.expect_warning("this happens only in a rollback this leaves 1 ready pod")
        require("Helm can only create a new one" in why and "harmless: /spec " not in why, why)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")

    def added_autoscaler(self, exists=True):
        """An upgrade adds an autoscaler and a budget. Its rollback removes the pods that this autoscaler has added."""
        server = self.workload("Deployment", "a", 1, 0)
        spec = {"minAvailable": 2, "selector": server["spec"]["selector"]}
        self.save(self.web, *[server] * exists)
        self.install_under_limit(1)
        del server["spec"]["replicas"]
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        budget = make("PodDisruptionBudget", "a", self.name, spec=spec)
        self.save(self.web, server, self.scaler_of("a", 4, least=3), budget, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "30s")

    def autoscaled_worker(self):
        self.added_autoscaler(exists=False)

    def oversized_worker(self):
        """The autoscaler of a new workload can go below its budget, which nobody has relied on yet."""
        server = self.workload("Deployment", "a", 3, 0)
        spec = {"minAvailable": 2, "selector": server["spec"]["selector"]}
        self.save(make("PodDisruptionBudget", "a", self.name, spec=spec), server, self.scaler_of("a", 4), self.hook)
        self.expect("STATUS: deployed", "install", "web", self.chart)

    def unowned_replicas(self):
        """The same with a server-side apply, because the autoscaler has not become a manager of the replicas."""
        self.budgeted_autoscaler(options=())

    def hotfix(self):
        """The rollback restores the earlier manifests, and not what a person has changed since."""
        server, other = self.workload("Deployment", "a", 1), self.workload("Deployment", "b", 2)
        container = server["spec"]["template"]["spec"]["containers"][0]
        container["envFrom"] = [{"secretRef": {"name": "first"}}]
        self.save(server, other)
        self.install_under_limit(6)
        run("kubectl", "set", "image", "deployment/a", "*=example.com/model:hotfix", "-n", self.name)
        self.person.patch(other, {"spec": {"replicas": 3}})
        container.update(image="example.com/model:2-bad", envFrom=[{"secretRef": {"name": "second"}}])
        other["spec"]["replicas"] = 3
        self.save(server, other, self.hook)
        upgrade = "upgrade", "web", self.chart, "--force-conflicts", "--atomic", "--timeout", "20s"
        self.expect("has been rolled back", *upgrade)
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        until("the request has succeeded", lambda: self.status(task)["phase"] == "Succeeded")
        cost = task["status"]["plan"]["cost"]
        require(cost["hourlyAfter"] == cost["hourlyBefore"], f"the plan counts on the rollback's saving: {cost}")

    def changed_port(self):
        """A client-side patch removes the old port, beside which the new one would be invalid."""
        service = make("Service", "web", self.name, spec={"ports": [{"name": "http", "port": 80}]})
        server = self.workload("Deployment", "a", 1, 0)
        self.save(server, service)
        self.install_under_limit(4, "--server-side=false")
        service["spec"]["ports"][0]["port"], server["spec"]["strategy"] = 8080, {"type": "Recreate"}
        self.save(server, service, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)

    def scaled_by_hand(self):
        """A server-side apply keeps the replicas that a person has set, although the chart drops them."""
        server = self.workload("Deployment", "a", 2, 0)
        self.save(server)
        self.install_under_limit(4)
        run("kubectl", "scale", "deployment/a", "--replicas=3", "-n", self.name)
        del server["spec"]["replicas"]
        server["spec"]["template"]["spec"]["containers"][0].update(command=["serve"], image="example.com/model:2-bad")
        self.save(server, self.scaler_of("a", 6, least=3), self.hook)
        upgrade = "upgrade", "web", self.chart, "--force-conflicts", "--atomic", "--timeout", "20s"
        self.expect("has been rolled back", *upgrade)
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        paths = [operation["path"] for operation in task["spec"]["writes"][0]["patch"]]
        require("/spec/replicas" not in paths, f"the request changes {paths}")

    def adopted_objects(self):
        """The rollback deletes what the upgrade has adopted, so the approver must see that."""
        self.save(self.web)
        self.install_under_limit(4)
        same, changed = (self.workload("Deployment", name, 1, 0) for name in ("same", "changed"))
        for item in same, changed:
            self.person.create(item)
        for item in self.web, changed:
            item["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, same, changed, self.hook)
        options = "--take-ownership", "--force-conflicts", "--atomic", "--timeout", "20s"
        self.expect("has been rolled back", "upgrade", "web", self.chart, *options)
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        deleted = {write["target"]["name"] for write in task["spec"]["writes"] if write["verb"] == "Delete"}
        require(deleted == {"same", "changed"}, f"the request deletes {deleted}")

    def node_ports(self):
        """The API server allocates other node ports in each attempt."""
        ports = [{"name": "http", "port": 80}]
        opened, closed, chosen = (make("Service", name, self.name, spec={"ports": ports}) for name in "abc")
        closed["spec"]["type"] = "NodePort"
        self.save(self.web, opened, closed, chosen)
        self.install_under_limit(4)
        opened["spec"]["type"], closed["spec"]["type"] = "NodePort", "ClusterIP"
        chosen["spec"] = {"type": "NodePort", "ports": [ports[0] | {"nodePort": 30086}]}
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, opened, closed, chosen, self.hook)
        self.expect_warning("nodePort: 30086")
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "15s")
        patch = {"spec": {"type": "LoadBalancer", "externalTrafficPolicy": "Local"}}
        task = self.refused(lambda: self.agent.patch(opened, patch), "interlock wait")
        self.admit(make("AgentTask", task, self.name))
        patiently(lambda: self.agent.patch(opened, patch))
        self.expect_success()

    def expect_success(self):
        for task in self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]:
            until("the request has succeeded", lambda task=task: self.status(task)["phase"] == "Succeeded")

    def added_variable(self, method="--server-side=false"):
        """Each way to merge puts a person's variable at another place in the list."""
        container = self.web["spec"]["template"]["spec"]["containers"][0]
        container["env"] = [{"name": name, "value": "1"} for name in ("PW", "OLD", "Z")]
        self.save(self.web)
        self.install_under_limit(4, method)
        run("kubectl", "set", "env", "deployment/" + self.web["metadata"]["name"], "DEBUG=1", "-n", self.name)
        secret = {"name": "PW", "valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}}
        address = {"name": "URL", "value": "$(NEW)"}
        container["env"] = [{"name": "NEW", "value": "1"}, container["env"][2], secret, address]
        container["image"] += "-bad"
        self.save(self.web, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "15s")
        self.expect_success()

    def applied_variable(self):
        self.added_variable("--server-side=true")

    def merged_lists(self, method="--server-side=false"):
        """A person and the chart add to the same lists, in which the order can matter."""

        def variables(*names):
            return [{"name": name, "value": "db" if name == "HOST" else "$(HOST)"} for name in names]

        def container(name):
            return {"name": name, "image": "example.com/model:1", "resources": {"limits": {"cpu": "1"}}}

        names = "appended", "replaced", "sorted"
        servers = [self.workload("Deployment", name, 1, 0) for name in names]
        pods = [server["spec"]["template"]["spec"] for server in servers]
        for pod in pods:
            pod["containers"][0]["env"] = variables("HOST", "Z", "A")
        self.save(self.web, *servers)
        self.install_under_limit(4, method)
        own = {"hostAliases": [{"ip": "192.0.2.1", "hostnames": ["a"]}], "imagePullSecrets": [{"name": "own"}]}
        for name in names:
            run("kubectl", "set", "env", f"deployment/{name}", "OWN=$(HOST)", "-n", self.name)
        added = {"/containers/-": container("debug"), "/tolerations": [{"key": "own", "operator": "Exists"}]}
        added |= {f"/{field}": value for field, value in own.items()}
        patch = [{"op": "add", "path": f"/spec/template/spec{path}", "value": value} for path, value in added.items()]
        run("kubectl", "patch", "deployment/appended", "--type=json", "-p", json.dumps(patch), "-n", self.name)
        lists = ("HOST", "Z", "A", "NEW"), ("HOST", "A", "NEW", "MORE"), ("HOST", "A", "Z")
        for pod, wanted in zip(pods, lists, strict=True):
            pod["containers"][0]["env"] = variables(*wanted)
        pods[0]["containers"].append(container("exporter"))
        pods[0] |= {"hostAliases": [{"ip": "192.0.2.2", "hostnames": ["b"]}], "imagePullSecrets": [{"name": "new"}]}
        pods[0]["tolerations"] = [{"key": "new", "operator": "Exists"}]
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, *servers, self.hook)
        options = ["--force-conflicts"] * method.endswith("true") + ["--atomic", "--timeout", "20s"]
        self.expect("has been rolled back", "upgrade", "web", self.chart, *options)
        self.expect_success()

    def shared_lists(self):
        self.merged_lists("--server-side=true")

    def widened_range(self):
        """The write of an autoscaler makes that of its workload depend on further objects, which must be read."""
        del self.web["spec"]["replicas"]
        scaler = self.scaler_of("work", 5, 2)
        self.save(self.web, scaler)
        self.install_under_limit(4)
        self.admin.named("kube-controller-manager").patch(self.web, {"spec": {"replicas": 4}}, "/scale")
        until("the rollouts have finished", self.is_rolled_out, every=1)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] = "example.com/model:2"
        scaler["spec"]["maxReplicas"] = 6
        self.save(self.web, scaler)
        text = self.helm("upgrade", "web", self.chart)
        require("STATUS: deployed" in text, f"helm upgrade: {text}")

    def duplicate_keys(self):
        """Only a client-side patch accepts a variable twice, and it cannot add UDP on the number of a TCP port."""
        container = self.web["spec"]["template"]["spec"]["containers"][0]
        container["env"] = [{"name": "LOG", "value": value} for value in ("info", "debug")]
        container["ports"] = [{"containerPort": 443, "protocol": "TCP"}]
        self.save(self.web)
        self.install_under_limit(4, "--server-side=false")
        container["image"] = "example.com/model:2"
        self.save(self.web, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        container["ports"].append({"containerPort": 443, "protocol": "UDP"})
        self.save(self.web)
        text = self.helm("upgrade", "web", self.chart)
        require("one object at a time: a client-side patch cannot add" in text, f"helm upgrade: {text}")
        self.web["metadata"]["name"] = "other-release"
        self.save(self.web)
        text = self.helm("install", "other", self.chart, "--server-side=false")
        require("one object at a time" in text and "try again" not in text.lower(), f"helm install: {text}")

    def replaced_release(self):
        """Helm changes the kept history before it sends the record that Interlock can refuse."""
        self.save(self.web, self.hook)
        self.expect("STATUS: deployed", "install", "web", self.chart)
        command = "uninstall", "web", "--keep-history"
        if task := re.search(r"interlock wait (\S+)", self.helm(*command)):
            self.admit(make("AgentTask", task[1], self.name))
            self.helm(*command)
        self.save(self.web, self.hook, self.role)
        text = self.helm("install", "web", self.chart, "--replace")
        require(f"helm uninstall web -n {self.name} --no-hooks" in text, f"helm install: {text}")
        self.admit(make("AgentTask", re.search(r"interlock wait (\S+)", text)[1], self.name))
        self.helm("uninstall", "web", "--no-hooks")
        text = self.helm("install", "web", self.chart, "--replace")
        require("STATUS: deployed" in text, f"helm install: {text}")

    def immutable_field(self):
        """The API server rejects one object, and the approval still covers the return of the others."""
        store = self.workload("StatefulSet", "db", 1, 0)
        secret = make("Secret", "db", self.name, stringData={"password": "1"})
        self.save(store, secret, self.hook)
        self.expect("STATUS: deployed", "install", "web", self.chart)
        store["spec"]["serviceName"], secret["stringData"]["password"] = "other", "2"
        self.save(store, secret, self.hook)
        command = "upgrade", "web", self.chart, "--atomic"
        text = self.helm(*command)
        require("rejects a dry run of StatefulSet db" in text, f"helm upgrade: {text}")
        self.expect("has been rolled back", *command)
        require(self.admin.get(secret)["data"] == {"password": "MQ=="}, "the Secret has kept its new value")

    def beside_duplicates(self):
        """The patch leaves a variable alone that is set twice, and moves its second value to the first."""
        container = self.web["spec"]["template"]["spec"]["containers"][0]
        container["env"] = [{"name": name, "value": value} for name, value in (("LOG", "a"), ("A", "1"), ("LOG", "b"))]
        container["ports"] = [{"containerPort": 53, "protocol": protocol} for protocol in ("UDP", "TCP")]
        self.save(self.web)
        self.install_under_limit(4, "--server-side=false")
        container["env"][1]["value"] = "2"
        container["ports"].append({"containerPort": 9153})
        container["image"] += "-bad"
        self.save(self.web, self.hook, make("ServiceAccount", "extra", self.name))
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "15s")
        self.expect_success()

    def refused_rollback(self):
        """An upgrade and its rollback are refused halfway. The next rollback must skip the revision that never ran."""
        container = self.web["spec"]["template"]["spec"]["containers"][0]
        self.web["spec"]["strategy"], container["env"] = {"type": "Recreate"}, [{"name": "LOG", "value": "info"}]
        self.save(self.web)
        self.install_under_limit(4, "--server-side=false")
        until("the pod is ready", lambda: self.status(self.web).get("readyReplicas"))
        image = container["image"]
        container["image"] += "-bad"
        container["env"].append({"name": "LOG", "value": "debug"})
        self.save(self.web)
        command = "upgrade", "web", self.chart, "--atomic", "--timeout", "15s"
        text = self.helm(*command)
        require("while rolling back" in text, f"helm upgrade: {text}")
        self.admit(make("AgentTask", re.findall(r"interlock wait (\S+)", text)[0], self.name))
        text = self.helm(*command)
        found = self.admin.get(self.web)["spec"]["template"]["spec"]["containers"][0]["image"]
        require(found == image, f"the rollback has left {found}: {text}")

    def wide_range(self):
        self.expect_return((3, 1), self.scaler_of("a", 8))

    def late_hook(self):
        hook = self.workload("Deployment", "warm", size=1, gpus=2)
        hook["metadata"]["annotations"] = {"helm.sh/hook": "post-rollback"}
        self.expect_return((1, 4), hook)
        self.expect_payer("warm")

    def expect_payer(self, hook):
        ledgers = self.admin.send("GET", "/apis/interlock.dev/v1alpha1/spendledgers")["items"]
        entries = [entry for ledger in ledgers for entry in ledger.get("status", {}).get("workloads", [])]
        payers = [entry.get("agent") for entry in entries if (entry["namespace"], entry["name"]) == (self.name, hook)]
        require(payers == ["bot"], f"the payers of the hook are {payers}")

    def early_hook(self):
        """The Job has finished before the replicas return."""
        hook = self.workload("Job", "warm", size=1, gpus=2)
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-rollback"}

        with self.finishing("warm"):
            self.expect_return((3, 1), hook)

    @contextmanager
    def finishing(self, prefix, meanwhile=lambda: None):
        """Lets the pod of a hook finish. Helm waits for it, so `meanwhile` happens in the middle of its command."""
        is_over = threading.Event()

        def finish():
            # It has no deadline of its own, because the Helm commands of all stories take turns.
            while not self.observer.running(self.name, prefix):
                if is_over.wait(0.5):
                    return
            pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith(prefix))
            meanwhile()
            self.world.kubelets.finish(pod)

        threading.Thread(target=finish, daemon=True).start()
        try:
            yield
        finally:
            is_over.set()

    def renamed_hook(self):
        """The hook has another name in each attempt, and the limit has room for it only once."""
        self.save(self.web)
        self.install_under_limit(4)
        hook = self.workload("Job", "warm", size=1, gpus=2)
        hook["metadata"]["name"] += "-{{randAlphaNum 8 | lower}}"
        hook["metadata"]["annotations"]["helm.sh/hook"] = "pre-upgrade"
        hook["metadata"]["annotations"]["helm.sh/hook-delete-policy"] = "hook-succeeded"
        self.save(self.web, hook, self.hook)
        with self.finishing("warm"):
            self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        require(not self.admin.send("GET", self.admin.collection("Job", self.name))["items"], "the hook is left")
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        until("the request has succeeded", lambda: self.status(task)["phase"] == "Succeeded")

    def save_bad_upgrade(self):
        """Each of its writes needs the approval, and so does its rollback."""
        self.save(self.web)
        self.install_under_limit(1)
        hook = self.workload("Job", "warm", size=1, gpus=0)
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade"}
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.web["spec"]["strategy"] = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1}}
        self.web["metadata"]["annotations"]["example.com/commit"] = "2"
        self.save(self.web, hook, self.hook)

    def reloaded_release(self):
        container = {"name": "main", "env": [{"name": "STAKATER_DB_SECRET", "value": "a94a8fe5"}]}
        patch = {"spec": {"template": {"spec": {"containers": [container]}}}}
        self.save_bad_upgrade()
        reloader = self.admin.named("Reloader")
        with self.finishing("warm", lambda: reloader.patch(self.web, patch, media="strategic-merge-patch+json")):
            self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "25s")
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        until("the request has succeeded", lambda: self.status(task)["phase"] == "Succeeded")

    def annotated_release(self):
        """An approval that is outdated stops the command before it begins, and not halfway."""
        self.save_bad_upgrade()
        command = "upgrade", "web", self.chart, "--atomic", "--timeout", "10s"
        self.admit(make("AgentTask", re.search(r"interlock wait (\S+)", self.helm(*command))[1], self.name))
        self.admin.patch(self.web, {"metadata": {"annotations": {"example.com/owner": "shop"}}})
        text = self.helm(*command)
        require("failed to create" in text and "interlock wait" in text, f"helm upgrade: {text}")

    def added_job(self):
        """A Job that is no hook and has no labels, which the API server would fill in if Helm did not."""
        self.save(self.web)
        self.install_under_limit(1)
        job = self.workload("Job", "migration", size=1, gpus=0)
        del job["metadata"]["labels"]
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, job, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")
        (task,) = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        until("the request has succeeded", lambda: self.status(task)["phase"] == "Succeeded")

    def random_chart(self):
        """No approval can apply to it, so the agent must learn why."""
        self.save(self.web)
        self.install_under_limit(1)
        self.web["spec"]["template"]["metadata"]["annotations"] = {"nonce": "{{randAlphaNum 8}}"}
        self.save(self.web, self.hook)
        self.expect("but this attempt differs from it", "upgrade", "web", self.chart)

    def rolled_chart(self):
        """Helm's manual recommends this annotation, whose value differs in each attempt."""
        schedule = self.workload("CronJob", "report", size=1, gpus=0)
        # Each restart then stops the only pod, so the rollback needs the approval too.
        schedule["spec"]["suspend"], self.web["spec"]["strategy"] = True, {"type": "Recreate"}
        for owner in self.web, schedule["spec"]["jobTemplate"]:
            owner["spec"]["template"]["metadata"]["annotations"] = {"rollme": "{{randAlphaNum 8}}"}
        self.save(self.web, self.hook, schedule)
        self.expect("STATUS: deployed", "install", "web", self.chart)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        self.expect_all_succeeded()
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")

    def rolled_rollback(self):
        """Only the automatic rollback requires approval, and another upgrade would outdate that."""
        self.web["spec"]["template"]["metadata"]["annotations"] = {"rollme": "{{randAlphaNum 8}}"}
        settings = make("ConfigMap", "app", self.name, data={"a": "1"})
        self.save(self.web, settings)
        self.install_under_limit(1)
        # The rollback removes a key that a person's workload requires.
        billing, key = self.workload("Deployment", "billing", 0, 0), {"configMapKeyRef": {"name": "app", "key": "b"}}
        billing["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "B", "valueFrom": key}]
        self.person.create(billing)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        settings["data"]["b"] = "2"
        self.save(self.web, settings)
        text = self.helm("upgrade", "web", self.chart, "--atomic", "--timeout", "10s")
        require("allowed once: helm rollback web 1 -n" in text, f"helm upgrade: {text}")
        self.admit(make("AgentTask", re.search(r"interlock wait (\S+)", text)[1], self.name))
        text = self.helm("rollback", "web", 1)
        require("Rollback was a success" in text, f"helm rollback: {text}")

    def expect_all_succeeded(self):
        def phases():
            tasks = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
            return {task["status"]["phase"] for task in tasks}

        until("all requests have succeeded", lambda: phases() == {"Succeeded"}, every=1)

    def large_release(self):
        """It changes more objects than a request holds, and still changes none of them before the last approval."""

        def save(version):
            data = {"version": version}
            secrets = [make("Secret", f"secret-{n}", self.name, stringData=data) for n in range(45)]
            self.save(self.web, *secrets, *(make("ConfigMap", f"map-{n}", self.name, data=data) for n in range(15)))

        def versions():
            items = self.admin.send("GET", self.admin.collection("ConfigMap", self.name))["items"]
            return {item["data"]["version"] for item in items if item["metadata"]["name"].startswith("map-")}

        save("1")
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        save("2")
        command = "upgrade", "web", self.chart, "--atomic", "--timeout", "30s"
        for _ in range(2):
            text = self.helm(*command)
            task = re.search(r"interlock wait (helm-\S+)", text)
            require(task and versions() == {"1"}, f"it has begun without all approvals: {text[:2000]}")
            self.admit(make("AgentTask", task[1], self.name))
        text = self.helm(*command)
        require("has been rolled back" in text and versions() == {"1"}, f"helm upgrade: {text[:2000]}")

    def scaled_release(self, sizes=(2, 2), meanwhile=3):
        """Somebody scales a workload with fixed replicas during the hook, and again while Helm waits."""
        server = self.workload("Deployment", "a", sizes[0])
        server["spec"]["strategy"] = {"type": "Recreate"}
        self.save(self.web, server)
        self.install_under_limit(8, "--server-side=false")
        hook = self.workload("Job", "warm", size=1, gpus=0)
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade"}
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        server["spec"]["replicas"] = sizes[1]
        server["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "db"}}]
        self.save(self.web, server, hook, self.hook)

        def scale_after_upgrade():
            until("it is upgraded", lambda: self.status(server).get("observedGeneration") == 3)
            self.person.patch(server, {"spec": {"replicas": 5}})

        def scale():
            self.person.patch(server, {"spec": {"replicas": meanwhile}})
            end = time.time() + 16
            until("the task has read its targets again", lambda: time.time() > end)
            threading.Thread(target=scale_after_upgrade, daemon=True).start()

        with self.finishing("warm", scale):
            self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "30s")
        require(self.admin.get(server)["spec"]["replicas"] == sizes[0], "the replicas were not rolled back")
        self.expect_all_succeeded()

    def shrunk_release(self):
        self.scaled_release((2, 3), meanwhile=1)

    def last_replica(self):
        """After a scale-down during the hook, the approved write would stop the only pod, which its plan omits."""
        server = self.workload("StatefulSet", "db", 2, 0)
        del server["spec"]["replicas"]
        self.save(server)
        self.install_under_limit(1, "--server-side=false")
        hook = self.workload("Job", "warm", size=1, gpus=0)
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade"}

        def scale(replicas=1):
            self.person.patch(server, {"spec": {"replicas": replicas}})
            until("it has that size", lambda: self.status(server).get("readyReplicas") == replicas)

        scale(2)
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, hook, self.hook)
        with self.finishing("warm", scale):
            self.expect("only ready pod", "upgrade", "web", self.chart)
        require("-bad" not in str(self.admin.get(server)["spec"]), "the write has passed")

    def expect_removal_to_wait(self, removed, user, added):
        """A person's workload comes to depend on an object between the approval of its removal and the upgrade."""
        (self.chart / "templates/2.yaml").unlink()
        self.save(self.web, added)
        text = self.helm("upgrade", "web", self.chart)
        task = re.search(r"interlock wait (helm-\S+)", text)
        require(task, f"helm upgrade made no request: {text}")
        self.admit(make("AgentTask", task[1], self.name))
        self.person.create(user)
        until("the person's workload runs", lambda: self.observer.running(self.name, user["metadata"]["name"]))
        text = self.helm("upgrade", "web", self.chart)
        items = self.admin.send("GET", self.admin.collection(removed["kind"], self.name))["items"]
        require(any(item["metadata"]["name"] == "extra" for item in items), f"helm upgrade has removed it: {text}")
        require("outdated" in text and "interlock wait helm-" in text, f"it has begun, or made no request: {text}")
        self.admit(make("AgentTask", re.search(r"interlock wait (\S+)", text)[1], self.name))
        text = self.helm("upgrade", "web", self.chart)
        require("STATUS: deployed" in text, f"the second approval did not apply: {text}")
        self.note = "what the person needs has stayed until its loss was approved"

    def approved_removal(self):
        extra, user = make("ConfigMap", "extra", self.name, data={"a": "1"}), self.workload("Job", "user", 1, 0)
        user["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "extra"}}]
        self.save(self.web, make("ConfigMap", "settings", self.name), extra)
        self.install_under_limit(1)
        self.expect_removal_to_wait(extra, user, self.role)

    def granted_removal(self):
        """A grant lets its agent delete a CronJob, but not the Job that a person has started from it."""
        self.request("grant", grant={"duration": "1h", "gpus": 2, "budget": "100"})
        self.web, extra = self.workload("Deployment", size=1), self.workload("CronJob", "extra", size=1)
        extra["spec"]["schedule"] = "0 0 29 2 *"
        self.save(self.web, make("ConfigMap", "settings", self.name), extra)
        text = self.helm("install", "web", self.chart)
        require("STATUS: deployed" in text, f"helm install: {text}")
        owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": "extra", "controller": True}
        user = self.workload("Job", "user", size=1)
        user["metadata"]["ownerReferences"] = [owner | {"uid": self.admin.get(extra)["metadata"]["uid"]}]
        cache = self.workload("Deployment", "cache", size=1, gpus=0)
        cache["metadata"]["annotations"]["example.com/unknown"] = "1"
        self.expect_removal_to_wait(extra, user, cache)

    def own_budget(self, **annotations):
        """The plan shows the loss under the budget that the command itself adds, so one approval is enough."""
        server = self.workload("StatefulSet", "db", 2, 0)
        self.save(server)
        self.install_under_limit(1)
        server["spec"]["template"]["spec"]["containers"][0]["image"] = "example.com/model:2"
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["db"]}]}
        budget = make("PodDisruptionBudget", "db", self.name, spec={"minAvailable": 2, "selector": selector})
        budget["metadata"]["annotations"] = annotations
        self.save(server, budget, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)

    def protected_release(self):
        """The budget of a release blocks neither the cleanup of its failed install nor its approved uninstall."""
        spec = {"minAvailable": 1, "selector": self.web["spec"]["selector"]}
        failing = self.workload("Deployment", "failing", 1, 0)
        container = failing["spec"]["template"]["spec"]["containers"][0]
        container["image"] += "-bad"
        items = self.web, make("PodDisruptionBudget", "web", self.name, spec=spec), self.hook, failing
        self.save(*items)
        self.expect("has been uninstalled", "install", "web", self.chart, "--atomic", "--timeout", "15s")
        container["image"] = "example.com/model:1"
        self.save(*items)
        self.expect("STATUS: deployed", "install", "web", self.chart, "--wait")
        task = re.search(r"interlock wait (helm-\S+)", text := self.helm("uninstall", "web"))
        require(task, f"helm uninstall made no request: {text}")
        self.admit(make("AgentTask", task[1], self.name))
        require('release "web" uninstalled' in (text := self.helm("uninstall", "web")), f"helm uninstall: {text}")

    def halted_cleanup(self):
        """A halt stops the removal of a failed install, and Helm prints why, and what to run afterward."""
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web)
        with ThreadPoolExecutor() as pool:
            install = pool.submit(self.helm, "install", "web", self.chart, "--atomic", "--timeout", "30s")
            until("its pod exists", lambda: self.observer.running(self.name, "work"), seconds=600)
            self.world.interlock("halt", self.policy, "-m", "incident", "--yes")
        text = install.result()
        require("has halted agents" in text and "helm uninstall web" in text, f"helm install: {text}")
        self.world.interlock("resume", self.policy, "--yes")
        require('release "web" uninstalled' in (text := self.helm("uninstall", "web")), f"helm uninstall: {text}")

    def budget_hook(self):
        self.own_budget(**{"helm.sh/hook": "pre-upgrade"})

    def lower_minimum(self, kind="Deployment", size=4):
        """The plan shows what a rollout and a lower minimum stop together, so one approval is enough."""
        server, scaler = self.workload(kind, "db", size, 0), self.scaler_of("db", 9, size)
        del server["spec"]["replicas"]
        scaler["spec"]["scaleTargetRef"]["kind"] = kind
        spec = {"minAvailable": 2, "selector": server["spec"]["selector"]}
        budget = make("PodDisruptionBudget", "db", self.name, spec=spec)
        self.save(server, scaler, budget)
        self.install_under_limit(1)
        until("its pods are ready", lambda: self.status(server).get("readyReplicas") == size)
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        scaler["spec"]["minReplicas"] = size // 2
        self.save(server, scaler, budget, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)

    def hidden_outage(self):
        self.lower_minimum("StatefulSet", size=2)
        tasks = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        require("before a new one is ready" in str(tasks[0]["status"]["plan"]), "the plan omits the outage")

    def shared_outage(self):
        """The outage of one workload counts against the budget that it shares with the next."""
        first, second = self.workload("Deployment", "a", 1, 0), self.workload("Deployment", "b", 3, 0)
        first["spec"]["strategy"] = {"type": "Recreate"}
        second["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["a", "b"]}]}
        budget = make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 3, "selector": selector})
        self.save(first, second, budget)
        self.install_under_limit(1)
        for item in first, second:
            item["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(first, second, budget, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        tasks = self.admin.send("GET", self.admin.collection("AgentTask", self.name))["items"]
        require("PodDisruptionBudget all" in str(tasks[0]["status"]["plan"]), "the plan omits the budget")

    def renamed_server(self):
        """Helm deletes a renamed workload before the new one is ready. One approval names and covers that outage."""
        server = self.workload("Deployment", "web", 2, 0)
        service = make("Service", "web", self.name, spec={"selector": {"role": "web"}, "ports": [{"port": 80}]})
        self.save(server, service)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        server["metadata"]["name"] = "web-server"
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, service, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        (task,) = self.tasks()
        require("can leave Service web without" in str(task["status"]["plan"]), "the plan omits the Service")

    def added_sibling(self):
        """A budget expects the pods of a new workload before they are ready, so it has no room for the next restart."""
        store, added = self.workload("StatefulSet", "db", 3, 0), self.workload("Deployment", "api", 2, 0)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["db", "api"]}]}
        budget = make("PodDisruptionBudget", "all", self.name, spec={"maxUnavailable": 1, "selector": selector})
        self.save(store, budget)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        for item in store, added:
            item["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(store, budget, added, self.hook)
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        require("PodDisruptionBudget all" in str(self.tasks()[0]["status"]["plan"]), "the plan omits the budget")

    def reloaded_set(self):
        """A reloader's restart and a scale-down each leave a ready pod, but not both together."""
        server, settings = self.workload("StatefulSet", "db", 2, 0), make("ConfigMap", "db", self.name, data={"a": "1"})
        server["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "db"
        self.save(settings, server)
        self.install_under_limit(1)
        settings["data"]["a"], server["spec"]["replicas"] = "2", 1
        self.save(settings, server)
        text = self.helm("upgrade", "web", self.chart)
        require("before a new one is ready" in text and "interlock wait helm-" in text, f"helm upgrade: {text}")
        server["spec"]["replicas"] = 3
        self.save(settings, server)
        text = self.helm("upgrade", "web", self.chart)
        require("STATUS: deployed" in text, f"a restart has kept a scale-up waiting: {text}")

    def reloaded_secret(self):
        server = self.workload("StatefulSet", "db", 1, 0)
        secret = make("Secret", "password", self.name, stringData={"a": "1"})
        server["metadata"]["annotations"]["reloader.stakater.com/auto"] = "true"
        server["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "password"}}]
        self.save(secret, server)
        self.install_under_limit(1)
        self.save(secret | {"stringData": {"a": "2"}}, server, self.hook)
        self.expect_warning("restart StatefulSet db, which stops its only ready pod")
        self.expect("STATUS: deployed", "upgrade", "web", self.chart)

    def switched_budget(self):
        """A client-side patch removes the one field of a budget while it adds the other."""
        spec = {"selector": self.web["spec"]["selector"]}
        budget = make("PodDisruptionBudget", "web", self.name, spec=spec | {"minAvailable": 1})
        self.save(self.web, budget)
        self.install_under_limit(1, "--server-side=false")
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, budget | {"spec": spec | {"maxUnavailable": 1}}, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "10s")
        require(self.admin.get(budget)["spec"] == budget["spec"], "the budget was not rolled back")

    def halted_release(self):
        self.save_bad_upgrade()

        def halt():
            self.world.interlock("halt", self.policy, "-m", "incident", "--yes", user="bob")
            probe = self.admin.collection("ConfigMap", self.name) + "?dryRun=All"
            until("it holds", lambda: "halted" in refusal_of(probe))

        def refusal_of(path):
            try:
                return str(self.agent.send("POST", path, make("ConfigMap", "probe", self.name)))
            except Refusal as refusal:
                return str(refusal)

        with self.finishing("warm", halt):
            self.expect("has halted agents", "upgrade", "web", self.chart)
        history = run("helm", "history", "web", "-n", self.name, "-ojson")
        require([entry["status"] for entry in json.loads(history)] == ["deployed", "failed"], history)

    def added_volume(self):
        """The approver learns that the rollback deletes the new volume, so the rollback needs no second approval."""
        self.save(self.web)
        self.install_under_limit(1)
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        claim = make("PersistentVolumeClaim", "data", self.name, spec=spec)
        volume = {"capacity": {"storage": "1Gi"}, "accessModes": spec["accessModes"], "hostPath": {"path": "/data"}}
        volume["claimRef"] = {"namespace": self.name, "name": "data"}
        self.admin.create(make("PersistentVolume", self.name, spec=volume))
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, claim, self.hook)
        self.expect_warning("deletes the volumes that it adds with PersistentVolumeClaim data")
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "25s")
        until("the volume is released", lambda: self.status(make("PersistentVolume", self.name))["phase"] == "Released")

    def autoscaled_set(self, size):
        """A StatefulSet whose scale-down deletes volumes, and its autoscaler."""
        server, scaler = self.workload("StatefulSet", "db", 1, 0), self.scaler_of("db", size, size)
        scaler["spec"]["scaleTargetRef"]["kind"] = "StatefulSet"
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        server["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": spec}]
        server["spec"]["persistentVolumeClaimRetentionPolicy"] = {"whenScaled": "Delete"}
        del server["spec"]["replicas"]
        volume = {"capacity": {"storage": "1Gi"}, "accessModes": spec["accessModes"], "hostPath": {"path": "/data"}}
        for ordinal in range(size):
            claim = {"claimRef": {"namespace": self.name, "name": f"data-db-{ordinal}"}}
            self.admin.create(make("PersistentVolume", f"{self.name}-{ordinal}", spec=volume | claim))
        return server, scaler

    def unscaled_volumes(self, replicas=3):
        """The earlier manifest has no replicas, so the rollback leaves one until the autoscaler is back."""
        server, scaler = self.autoscaled_set(2)
        self.save(server, scaler)
        self.install_under_limit(1)
        until("the autoscaler has raised it", lambda: self.status(server).get("readyReplicas") == 2)
        server["spec"]["replicas"] = replicas
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, self.web, self.hook)
        self.expect_warning("deletes the volume data-db-1")
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "25s")

    def pinned_volumes(self):
        """The same if the upgrade keeps the present size, so that only the rollback writes the StatefulSet."""
        self.unscaled_volumes(replicas=2)

    def scaled_volumes(self, is_new=False):
        """The approver also learns of the volumes of the pods that a wider autoscaler adds."""
        server, scaler = self.autoscaled_set(1)
        if is_new:
            self.save(server | {"spec": server["spec"] | {"replicas": 1}})
        else:
            self.save(server, scaler)
        self.install_under_limit(1)
        scaler["spec"].update(minReplicas=2, maxReplicas=2)
        self.web["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server, scaler, self.web, self.hook)
        self.expect_warning("deletes the volumes that it adds with HorizontalPodAutoscaler db")
        # The autoscaler acts every 15 seconds. In the middle of the rollback, it would restore the replicas.
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "19s")

    def autoscaled_volumes(self):
        """The rollback deletes a new autoscaler, and resets the replicas."""
        self.scaled_volumes(is_new=True)

    def hanging_hook(self):
        """The hook of the upgrade still has the GPUs, so the rollback must be refused before it begins."""
        hook = self.workload("Job", "warm", size=1, gpus=2)
        hook["metadata"]["name"] += "-{{.Release.Revision}}"
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade,pre-rollback"}
        self.save(self.web, hook)
        self.install_under_limit(4)
        self.save(self.web, hook, self.hook)
        self.expect_warning("its rollback is denied if its new pods find no room")
        self.expect("exceed the limit of 4", "upgrade", "web", self.chart, "--atomic", "--timeout", "10s")
        require("pending-rollback" not in self.helm("history", "web"), "the release is left pending")

    def uninstall_gpus(self):
        """The limit has room for one hook of an uninstall at a time."""
        first, last = self.workload("Job", "first", size=1), self.workload("Deployment", "last", size=1)
        for hook, event in (first, "pre-delete"), (last, "post-delete"):
            hook["metadata"]["annotations"] = {"helm.sh/hook": event}
        self.save(self.workload("Deployment", "a", 2), first, last)
        self.install_under_limit(4)
        self.helm("uninstall", "web")
        for task in sorted(self.tasks(), key=lambda task: not task["metadata"]["name"].startswith("helm-")):
            self.admit(task)
        with self.finishing("first", self.pass_second):
            text = self.helm("uninstall", "web")
        require('release "web" uninstalled' in text, f"helm uninstall: {text}")
        self.expect_payer("last")

    def gpu_hook(self):
        """The limit has room for only one version of the hook at a time."""
        hook = self.workload("Deployment", "warm", size=1, gpus=2)
        hook["metadata"]["annotations"] = {
            "helm.sh/hook": "pre-upgrade,pre-rollback",
            "helm.sh/hook-delete-policy": "hook-succeeded",
        }
        self.save(self.web, hook)
        self.install_under_limit(4)
        for item in hook, self.web:
            item["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(self.web, hook, self.hook)
        self.expect("has been rolled back", "upgrade", "web", self.chart, "--atomic", "--timeout", "20s")

    def raised_autoscaler(self):
        """A workload and its autoscaler have one price in the plan, and two writes."""

        def save(most, gpus, tag):
            server = self.workload("Deployment", "a", 1, gpus)
            server["spec"]["template"]["spec"]["containers"][0]["image"] = f"example.com/model:{tag}"
            self.save(server, self.scaler_of("a", most), self.hook)

        save(2, 1, 1)
        self.install_under_limit(32)
        for step in (3, 1, 2), (4, 1, 2), (2, 2, 2):
            save(*step)
            self.expect("STATUS: deployed", "upgrade", "web", self.chart)
        self.expect_success()

    def many_roles(self):
        self.save(self.hook, *(make("Role", f"r{number}", self.name, rules=self.role["rules"]) for number in range(48)))
        self.expect("STATUS: deployed", "install", "web", self.chart)

    def granted_release(self):
        grant = self.request("grant", grant={"duration": "1h", "gpus": 1, "budget": "100"})
        server = self.workload("Deployment", size=1)
        server["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "db"}}]
        self.save(server, make("Secret", "db", self.name, stringData={"password": "1"}))
        text = self.helm("install", "web", self.chart)
        require("STATUS: deployed" in text, f"helm install: {text}")
        until("the server is ready", lambda: self.status(server).get("readyReplicas"))
        until("the grant counts it", lambda: self.status(grant)["grant"]["gpus"] == 1)
        text = self.helm("uninstall", "web")
        require('"web" uninstalled' in text, f"helm uninstall: {text}")
        require(not self.admin.send("GET", self.admin.collection("Secret", self.name))["items"], "a Secret is left")
        until("the pod is gone", lambda: not self.observer.existing(self.name))
        self.note = "only the grant needed a person"

    def null_key(self):
        """A creation stores null as an empty value, and a client-side patch removes the key."""
        for command, password, token in ("install", "MQ==", "MQ=="), ("upgrade", "Mg==", None):
            secret = make("Secret", "db", self.name, data={"password": password, "token": token, "unset": None})
            self.save(self.hook, secret)
            self.expect("STATUS: deployed", command, "web", self.chart, "--server-side=false")
        data = self.admin.get(secret)["data"]
        require(data == {"password": "Mg=="}, f"the Secret has {data}")

    def generated_release(self):
        """Helm would generate another name for the repeated command, which the approval does not cover."""
        self.role["metadata"]["name"] = "{{.Release.Name}}"
        self.save(self.role)
        text = self.helm("install", self.chart, "--generate-name")
        task, name = re.search(r"interlock wait (\S+)", text), re.search(r"--generate-name with the name (\S+)\.", text)
        require(task and name, f"the refusal lacks a request or the name: {text}")
        self.admit(make("AgentTask", task[1], self.name))
        text = self.helm("install", name[1], self.chart)
        require("STATUS: deployed" in text, f"helm install: {text}")

    def long_names(self):
        for length in 300, 1024:
            self.role["metadata"]["name"] = "r" * length
            task = self.refused(lambda: self.agent.create(self.role), "interlock wait")
            self.admit(make("AgentTask", task, self.name))
            patiently(lambda: self.agent.create(self.role))
        self.role["metadata"]["name"] = "r" * 2000
        try:
            text = str(patiently(lambda: self.agent.create(self.role)))
        except Refusal as refusal:
            text = str(refusal)
        require(re.search(r"name.* 1,?024", text), f"the answer does not name the limit: {text}")
        require("try again" not in text.lower(), f"another attempt cannot help: {text}")
        self.note = "the refusal names the limit"

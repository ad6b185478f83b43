"""Repairs that need no person, by direct writes and by tasks."""

import functools
import json
import time
from concurrent.futures import ThreadPoolExecutor

from api import make, require, run, seconds, timestamp, until
from rollouts import RECREATE, RolloutStory, image
from team import patiently

STRATEGIC = "strategic-merge-patch+json"
UNCOUNTED = "starts GPUs that this plan does not count"


def change_of(item):
    """The change of a task that creates the object."""
    target = {"apiVersion": item["apiVersion"], "kind": item["kind"], "name": item["metadata"]["name"]}
    return {"target": target, "spec": item["spec"]}


class RepairStory(RolloutStory):
    def break_release(self, name, strategy, served=5):
        """A release without the Secret takes a server down. Returns functions that write it and its predecessor."""
        item = self.workload("Deployment", name, 1, 0)
        item["spec"]["strategy"], container = strategy, item["spec"]["template"]["spec"]["containers"][0]
        container["envFrom"] = [{"secretRef": {"name": "database"}}]
        created = seconds(self.admin.create(item)["metadata"]["creationTimestamp"])
        until("it has served", lambda: self.observer.running(self.name, name) and time.time() > created + served)

        def write(client, ready=1, updated=1, **fields):
            patch = {"spec": {"template": {"spec": {"containers": [container | fields]}}}}
            generation = patiently(lambda: client.patch(item, patch))["metadata"]["generation"]
            wanted = {"observedGeneration": generation, "updatedReplicas": updated, "readyReplicas": ready}
            until("it is rolled out", lambda: all(self.status(item).get(key, 0) == wanted[key] for key in wanted))

        release = functools.partial(write, ready=0, image="example.com/model:2-bad", envFrom=None)
        release(self.admin)
        return release, write

    def attempted_repair(self):
        """Neither a failed repair nor a second attempt at the release hides the last revision that was ready."""
        release, restore = self.break_release("chat", RECREATE)
        release(self.agent, env=[{"name": "LOG", "value": "debug"}])
        restore(self.agent)
        release(self.admin)
        restore(self.agent)
        self.note = "the returns have needed no person"

    def report_readiness(self, *states):
        """Without a probe, a crashing pod is ready for moments."""
        pods = self.observer.pods.all(self.name)
        pod = next(pod for pod in pods if pod["spec"]["containers"][0]["image"].endswith("-bad"))
        for status in states:
            ready = {"type": "Ready", "status": status, "lastTransitionTime": timestamp()}
            target = make("Pod", pod["metadata"]["name"], self.name)
            self.admin.patch(target, {"status": {"conditions": [ready]}}, "/status")

    def unreported_outage(self):
        """With this strategy, Kubernetes calls a Deployment available although it has no ready pod."""
        self.expect_return({"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}, "True", "False")

    def crashing_release(self):
        """The crashing pod happens to be up when a failed repair replaces it."""
        self.expect_return(RECREATE, "True", "False", "True")

    def expect_return(self, strategy, *states):
        with self.world.uptime:
            release, restore = self.break_release("chat", strategy, served=20)
            self.report_readiness(*states)
            release(self.admin, env=[{"name": "LOG", "value": "debug"}])
            restore(self.agent)
        self.note = "the return has needed no person"

    def retried_release(self):
        """The team tries an older, broken release again, which for Kubernetes is an undo."""
        with self.world.uptime:
            release, restore = self.break_release("chat", RECREATE)
            restore(self.admin, image="example.com/model:3")
            release(self.admin)
            restore(self.agent, image="example.com/model:3")
        self.note = "the return has needed no person"

    def lost_gpus(self):
        """A release has lost GPUs. The undo doubles them, which is a repair within its price."""
        for name, gpus, strategy in ("chat", 1, RECREATE), ("search", 0, {"type": "RollingUpdate"}):
            item = self.workload("Deployment", name, 1, gpus + 1)
            item["spec"]["strategy"], template = strategy, {"spec": {"template": item["spec"]["template"]}}
            self.admin.create(item)
            until("it is ready", lambda item=item: self.status(item).get("readyReplicas"))
            smaller = self.workload("Deployment", name, 1, gpus)["spec"]["template"]
            smaller["spec"]["containers"][0]["image"] += "-bad"
            self.admin.patch(item, {"spec": {"template": smaller}})
            until("it is rolled out", lambda item=item: self.status(item).get("observedGeneration") == 2)
            until("its pod fails", lambda item=item: self.status(item).get("unavailableReplicas"))
            patiently(lambda item=item, template=template: self.agent.patch(item, template))
        self.note = "the returns have needed no person"

    def grpc_probe(self):
        """Like the other probes, it names no host."""
        item = self.workload("Deployment", "chat", 1, 0)
        item["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"grpc": {"port": 9000}}
        patiently(lambda: self.agent.create(item))

    def untried_template(self):
        """A failed repair is the template before the present one, but it was never ready."""
        with self.world.uptime:
            release, restore = self.break_release("chat", RECREATE)
            attempt = functools.partial(release, envFrom=[{"secretRef": {"name": "other"}}])
            attempt(self.admin)
            release(self.admin, image="example.com/model:3-bad")
            # An undo would do, but it does not cover the service account.
            account = self.admin.create(make("ServiceAccount", "chat", self.name))["metadata"]["name"]
            chat = make("Deployment", "chat", self.name)
            self.admin.patch(chat, {"spec": {"template": {"spec": {"serviceAccountName": account}}}})
            until("it is seen", lambda: self.status(chat)["observedGeneration"] == 5)
            unset = {"spec": {"template": {"spec": {"serviceAccountName": None, "serviceAccount": None}}}}
            self.refused(lambda: self.agent.patch(chat, unset), "interlock wait")
            self.admin.patch(chat, unset)
            restore(self.agent)
        self.note = "only the template that was ready has passed"

    def stopped_release(self):
        """The team has scaled a crashing release to zero."""
        with self.world.uptime:
            release, restore = self.break_release("chat", RECREATE)
            release(self.admin, env=[{"name": "LOG", "value": "debug"}])
            self.admin.patch(make("Deployment", "chat", self.name), {"spec": {"replicas": 0}})
            until("its pods are gone", lambda: not self.observer.existing(self.name, "chat"))
            restore(self.agent, ready=0, updated=0)
        self.note = "the return has needed no person"

    def remembered_revision(self):
        """The controller restarts during an outage whose last ready revision Kubernetes' records do not show."""
        release, restore = self.break_release("chat", {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}})
        release(self.admin, env=[{"name": "LOG", "value": "debug"}])
        record = "kubectl", "get", "configmap/interlock-revisions", "-n", "interlock-system", "-ojsonpath={.data}"
        until("it is recorded", lambda: f"{self.name}/Deployment/chat " in run(*record, check=False))
        self.world.restart_controller()
        restore(self.agent)
        self.note = "the return has needed no person"

    def manual_rollout(self):
        """With OnDelete, the status of a StatefulSet keeps naming its first revision as the current one."""
        item = self.workload("StatefulSet", "db", 1, 0)
        item["spec"]["updateStrategy"], container = (
            {"type": "OnDelete"},
            item["spec"]["template"]["spec"]["containers"][0],
        )

        def write(client, name):
            patch = {"spec": {"template": {"spec": {"containers": [container | {"image": name}]}}}}
            return patiently(lambda: client.patch(item, patch))["metadata"]["generation"]

        def runs(name):
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"] == "db-0"]
            return any(
                (pod["spec"]["containers"][0]["image"], pod["status"]["phase"]) == (name, "Running") for pod in pods
            )

        with self.world.uptime:
            self.admin.create(item)
            until("it runs", lambda: runs(container["image"]))
            for name in "b.example.com/db:2", "c.example.com/db:3-bad":
                generation = write(self.admin, name)
                until("it is seen", lambda wanted=generation: self.status(item).get("observedGeneration") == wanted)
                self.admin.delete(make("Pod", "db-0", self.name))
                until(f"{name} runs", lambda name=name: runs(name))
            self.refused(lambda: write(self.agent, container["image"]), "interlock wait")
            write(self.agent, "b.example.com/db:2")
        self.note = "only the last ready revision has passed"

    def moving_task(self):
        """Pods without a node are gone at once, so their replacements need no more room under the limit."""
        item = self.admin.create(self.workload("Deployment", "chat", 2, 3, fleet="retired"))
        until("its pods wait", lambda: self.status(item).get("replicas") == 2)
        move = {"template": {"spec": {"nodeSelector": {"fleet": "fixed"}}}}
        move["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": "100%"}}
        status = self.decided(
            "move", {"target": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}, "spec": move}
        )
        require(status["verdict"]["decision"] == "Allow", status["message"])
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)

    def undone_task(self):
        """The return to the last ready revision does not wait for the timeout of the task that has left it."""
        image = self.workload("Deployment", "chat", 1, 0)["spec"]["template"]["spec"]["containers"][0]["image"]
        bad, worse, good = ({"containers": [{"name": "main", "image": image + end}]} for end in ("-bad", "-2-bad", ""))
        for name, on_failure in ("chat", "Hold"), ("search", "Rollback"):
            release, send = self.stuck_task(name, bad, on_failure)
            other = send("other", worse)
            until("it waits", lambda other=other: "waiting for it to finish" in self.status(other).get("message", ""))
            # The stuck task looks at its target every 5 seconds.
            later = time.time() + 7
            until("it could have failed", lambda later=later: time.time() > later)
            require(self.status(release)["phase"] == "Applying", "a task that is no repair has ended the release")
            self.admin.delete(other)
            self.expect_repair(release, send("repair", good))

    def corrected_task(self):
        """The same for a move away from nodes that do not exist."""
        release, send = self.stuck_task("chat", {"nodeSelector": {"fleet": "retired"}}, "Hold")
        self.expect_repair(release, send("repair", {"nodeSelector": {"fleet": "fixed"}}))

    def stuck_set(self):
        """Kubernetes replaces the unready pod of an ordered StatefulSet only if somebody deletes it."""
        for name, order in ("db", "OrderedReady"), ("cache", "Parallel"):
            item = self.workload("StatefulSet", name, 1, 0, fleet="retired")
            item["spec"]["podManagementPolicy"] = order
            self.admin.create(item)
            until("its pod waits", lambda item=item: self.status(item).get("replicas") == 1)
            move = {"name": "move", "target": {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name}}
            move["spec"] = {"template": {"spec": {"nodeSelector": {"fleet": "fixed"}}}}
            pod = {"apiVersion": "v1", "kind": "Pod", "name": f"{name}-0"}
            changes = [move, {"name": "replace", "operation": "Delete", "target": pod}]
            task = self.request(name, changes=changes, onFailure="Rollback")
            until("it has succeeded", lambda task=task: self.status(task)["phase"] == "Succeeded", 60, every=1)
            require(self.status(task)["verdict"]["decision"] == "Allow", self.status(task)["verdict"])
            require(self.status(item).get("readyReplicas") == 1, "the task has not waited for the new pod")
        self.note = "the repairs have needed no person"

    def stuck_task(self, name, pod, on_failure):
        """Returns a task that leaves a server without a ready pod, and a function that sends another one."""
        item = self.workload("Deployment", name, 1, 0)
        item["spec"]["strategy"] = RECREATE
        created = seconds(self.admin.create(item)["metadata"]["creationTimestamp"])
        until("it has served", lambda: self.status(item).get("readyReplicas") and time.time() > created + 5)

        def change(pod):
            target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
            return {"name": "change", "target": target, "spec": {"template": {"spec": pod}}}

        release = self.request(f"{name}-release", changes=[change(pod)], onFailure=on_failure)
        wanted = {"observedGeneration": 2, "updatedReplicas": 1, "readyReplicas": 0}
        until("it is down", lambda: all(self.status(item).get(key, 0) == wanted[key] for key in wanted))
        later = time.time() + 2
        until("the agent has seen that", lambda: time.time() > later)
        return release, lambda suffix, pod: self.send_task(f"{name}-{suffix}", change(pod))

    def expect_repair(self, release, repair):
        until("the repair has succeeded", lambda: self.status(repair).get("phase") == "Succeeded", 90, every=1)
        message = self.status(release)["message"]
        require(f"AgentTask {repair['metadata']['name']}" in message, message)
        self.note = "the repair has needed no person"

    def removing_task(self):
        """A task cannot remove a field, and must not claim that it has."""
        item = self.server("chat", 1, gpus=0)
        container = {"name": "main", "env": [{"name": "LOG", "value": "debug"}]}
        self.admin.patch(item, {"spec": {"template": {"spec": {"containers": [container]}}}}, media=STRATEGIC)
        self.admin.create(make("ConfigMap", "app", self.name, data={"a": "1"}))
        pods = [{"containers": [container | {"env": None}]}, {"nodeSelector": {"fleet": None}}]
        pods.append({"containers": [container | {"env": []}]})
        chat = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}
        changes = [{"target": chat, "spec": spec} for spec in [{"template": {"spec": pod}} for pod in pods]]
        changes.append({"target": chat, "spec": {"strategy": {"type": "Recreate"}}})
        changes.append({"target": {"apiVersion": "v1", "kind": "ConfigMap", "name": "app"}, "data": {"a": None}})
        for number, change in enumerate(changes):
            status = self.decided(f"remove-{number}", change)
            require(status["phase"] == "Denied" and "cannot remove this field" in status["message"], status["message"])
        unset = {"replicas": 2, "template": {"metadata": {"creationTimestamp": None}, "spec": {"volumes": None}}}
        status = self.decided("scale", {"target": chat, "spec": unset})
        require(status["verdict"]["decision"] == "Allow", status["message"])
        nightly = self.workload("CronJob", "nightly", 1, 0)
        nightly["spec"].update(schedule="0 3 29 2 *", startingDeadlineSeconds=5)
        self.admin.create(nightly)
        target = {"apiVersion": "batch/v1", "kind": "CronJob", "name": "nightly"}
        self.decided("unset", {"target": target, "spec": {"startingDeadlineSeconds": None}})
        for task in make("AgentTask", "scale", self.name), make("AgentTask", "unset", self.name):
            until("it has succeeded", lambda task=task: self.status(task)["phase"] == "Succeeded", 30)
        require("startingDeadlineSeconds" not in self.admin.get(nightly)["spec"], "the deadline has stayed")
        self.note = "each task has said what it can do"

    def full_quota(self):
        """The API server refuses with 403, but no role would help."""
        run("kubectl", "create", "quota", "none", "-n", self.name, "--hard=services=0")
        used = "kubectl", "get", "quota/none", "-n", self.name, "-ojsonpath={.status.used}"
        until("the quota is counted", lambda: run(*used))
        target = {"apiVersion": "v1", "kind": "Service", "name": "chat"}
        message = self.decided("expose", {"target": target, "spec": {"ports": [{"port": 80}]}})["message"]
        require("exceeded quota" in message and "permission" not in message, message)
        self.note = "the task has named the quota"

    def grown_set(self):
        """Returns a StatefulSet, and a function that leaves the replica which is added to it as the only ready one."""
        item = self.workload("StatefulSet", "db", 1, 0)
        item["spec"]["podManagementPolicy"] = "Parallel"
        self.admin.create(item)

        def lose_first():
            until("both are ready", lambda: self.status(item).get("readyReplicas") == 2)
            self.world.kubelets.stalled.add((self.name, "db"))
            self.admin.delete(make("Pod", "db-0", self.name))
            until("one is left", lambda: self.status(item).get("readyReplicas") == 1)

        return item, lose_first

    def reverted_replica(self):
        """Taking back its own scale-up would stop the last ready pod of somebody else's StatefulSet."""
        item, lose_first = self.grown_set()
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}))
        lose_first()
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), "stops its only ready pod")
        self.note = "the last ready pod has stayed"

    def rolled_back_replica(self):
        """The same for the rollback of a task."""
        item, lose_first = self.grown_set()
        grow = {"target": {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db"}, "spec": {"replicas": 2}}
        task = self.fail_task(grow, meanwhile=lose_first)
        until("it keeps the replica", lambda: "stops its only ready pod" in self.status(task)["message"], 60, every=1)
        require(self.admin.get(item)["spec"]["replicas"] == 2, "the rollback has removed the replica")
        self.note = "the last ready pod has stayed"

    def fail_task(self, *changes, meanwhile):
        """Returns a task that has made the changes, and rolls them back because its last step has failed."""
        check = self.workload("Job", "check", size=1, gpus=0)["spec"] | {"backoffLimit": 0}
        test = {"operation": "Run", "target": {"apiVersion": "batch/v1", "kind": "Job", "name": "check"}, "spec": check}
        steps = [change | {"name": f"step-{number}"} for number, change in enumerate([*changes, test])]
        task = self.request("failing", changes=steps, onFailure="Rollback")
        self.finish_check(meanwhile, code=1)
        return task

    def finish_check(self, meanwhile, code):
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        meanwhile()
        (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "check"]
        self.world.kubelets.finish(pod, code=code)

    def reloaded_task(self):
        """A reloader writes into the containers between the steps of a task, and again before its rollback."""
        item = self.server("chat", 2, gpus=0)

        def reload(value):
            container = {"name": "main", "env": [{"name": "STAKATER_APP_CONFIGMAP", "value": value}]}
            spec = {"template": {"spec": {"containers": [container]}}}
            self.admin.named("Reloader").patch(item, {"spec": spec}, media=STRATEGIC)

        check = self.workload("Job", "first", size=1, gpus=0)["spec"]
        wait = {"operation": "Run", "target": {"apiVersion": "batch/v1", "kind": "Job", "name": "first"}, "spec": check}

        def between():
            until("the first step runs", lambda: self.observer.running(self.name, "first"), 300)
            reload("1")
            (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "first"]
            self.world.kubelets.finish(pod)

        with ThreadPoolExecutor() as pool:
            first = pool.submit(between)
            task = self.fail_task(wait, change_of(item) | {"spec": image(2)}, meanwhile=lambda: reload("2"))
            first.result()
        until("it has ended", lambda: self.status(task)["phase"] in ("RolledBack", "Failed"), 120, every=1)
        (container,) = self.admin.get(item)["spec"]["template"]["spec"]["containers"]
        require(container["image"].endswith(":1"), self.status(task)["message"])
        self.note = "the task has written the image, and taken it back"

    def reloaded_runs(self):
        """Reloader replaces a Job, and starts a run of a CronJob."""
        job, schedule = self.workload("Job", "train", 1, 0), self.workload("CronJob", "nightly", 1, 4)
        suspended, exclusive = self.workload("CronJob", "manual", 1, 4), self.workload("CronJob", "report", 1, 0)
        suspended["spec"]["suspend"] = True
        for item in schedule, exclusive:
            item["spec"]["schedule"] = "0 3 29 2 *"
        self.admin.create(make("Job", "by-hand", self.name, spec=exclusive["spec"]["jobTemplate"]["spec"]))
        for item, words in [
            (job, "stops its unfinished work"),
            (schedule, UNCOUNTED),
            (suspended, UNCOUNTED),
            (exclusive, "overlaps with an unfinished run"),
        ]:
            name = item["metadata"]["name"]
            item["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = name
            self.admin.create(item)
            settings = self.admin.create(make("ConfigMap", name, self.name, data={"a": "1"}))
            self.refused(functools.partial(self.agent.patch, settings, {"data": {"a": "2"}}), words)
        self.note = "all writes have waited"

    def reloaded_twice(self):
        """Reloader has yet to start the run for one edit of a ConfigMap when the next edit comes."""
        schedule = self.workload("CronJob", "report", 1, 0)
        schedule["spec"]["schedule"] = "0 3 29 2 *"
        schedule["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "report"
        settings = self.admin.create(make("ConfigMap", "report", self.name, data={"a": "1"}))
        self.admin.create(schedule)
        with self.undisturbed():
            self.agent.patch(settings, {"data": {"a": "2"}})
            self.refused(lambda: self.agent.patch(settings, {"data": {"a": "3"}}), "overlap with a just requested run")
        self.note = "the second edit has waited"

    def planned_budget(self):
        """A task changes a budget and interrupts a run. Its approver has not read of a breach that comes later."""
        item, neighbor = self.server("ranks", 2, kind="StatefulSet"), self.server("spare", 2, gpus=0)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["ranks", "spare"]}]}
        budget = make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 2, "selector": selector})
        self.admin.create(budget)
        check = change_of(self.workload("Job", "check", size=1, gpus=0)) | {"operation": "Run"}
        changes = change_of(budget) | {"spec": {"minAvailable": 3}}, check, change_of(item) | {"spec": image(2)}
        task = self.request("both", changes=[step | {"name": f"step-{at}"} for at, step in enumerate(changes)])

        def shrink():
            self.admin.patch(neighbor, {"spec": {"replicas": 1}})
            until("the neighbor has shrunk", lambda: self.status(neighbor).get("replicas") == 1)

        self.finish_check(shrink, code=0)
        until("it asks again", lambda: self.status(task)["phase"] == "AwaitingApproval", every=1)
        plan = str(self.status(task)["plan"])
        require("PodDisruptionBudget all requires 3" in plan, f"the new plan does not name the breach: {plan}")
        self.note = "the budget held"

    def reloaded_defaults(self):
        """The pods that a reloader starts get the GPUs of a LimitRange."""
        items = {"older": self.server("older", 2, gpus=0)}
        defaults = [{"type": "Container", "default": {"nvidia.com/gpu": "2"}}]
        self.admin.create(make("LimitRange", "defaults", self.name, spec={"limits": defaults}))
        items |= {"newer": self.server("newer", 3, gpus=0), "nightly": self.workload("CronJob", "nightly", 1, 0)}
        items["nightly"]["spec"]["suspend"] = True
        self.admin.create(items["nightly"])
        self.await_gpus(7)
        for name, words in ("older", UNCOUNTED), ("newer", "can exceed the limit of 7"), ("nightly", UNCOUNTED):
            annotations = {"configmap.reloader.stakater.com/reload": name}
            self.admin.patch(items[name], {"metadata": {"annotations": annotations}})
            settings = self.admin.create(make("ConfigMap", name, self.name, data={"a": "1"}))
            self.refused(functools.partial(self.agent.patch, settings, {"data": {"a": "2"}}), words)

    def reloader_options(self):
        """Only the annotations with which Reloader or Wave restarts a workload make a write wait."""
        prefix, wave = "reloader.stakater.com/", {"wave.pusher.com/update-on-config-change": "true"}
        automatic, search = {prefix + "auto": "true"}, {prefix + "search": "true"}
        cases = {
            "matched": (search, {prefix + "match": "true"}, True),
            "extra": (wave | {"wave.pusher.com/extra-configmaps": f"{self.name}/extra"}, {}, True),
            "unmatched": (search, {}, False),
            "ignored": (automatic, {prefix + "ignore": "true"}, False),
            "excluded": (automatic | {f"configmaps.exclude.{prefix}reload": "excluded"}, {}, False),
        }
        for name, (of_workload, of_settings, waits) in cases.items():
            settings = make("ConfigMap", name, self.name, {"annotations": of_settings}, data={"a": "1"})
            self.admin.create(settings)
            item = self.workload("Deployment", name, 1, 0)
            item["metadata"]["annotations"], item["spec"]["strategy"] = of_workload, RECREATE
            if name != "extra":
                item["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": name}}]
            self.admin.create(item)
            until(f"{name} is ready", lambda item=item: self.status(item).get("readyReplicas"))
            text = self.refusal_of(functools.partial(self.agent.patch, settings, {"data": {"a": "2"}}))
            require("lets a reloader restart" in text if waits else not text, f"{name}: {text or 'it has passed'}")
        self.note = "only the restarts have waited"

    def queued_run(self):
        """Kueue labels a Job for the queue named default, which leaves it a run of its CronJob."""
        spec = self.exclusive_job()

        def run_in(queue):
            labels = {"kueue.x-k8s.io/queue-name": queue}
            self.agent.create(make("Job", queue, self.name, {"labels": labels}, spec=spec | {"suspend": True}))

        self.refused(lambda: run_in("urgent"), "requires approval")
        patiently(lambda: run_in("default"))
        self.note = "the run has needed no person"

    def exclusive_job(self):
        """Creates a CronJob that forbids overlaps. Returns its template, which only `Repair` lets an agent run."""
        nightly = self.workload("CronJob", "nightly", 1, 0)
        nightly["spec"] |= {"schedule": "0 3 29 2 *", "concurrencyPolicy": "Forbid"}
        spec = nightly["spec"]["jobTemplate"]["spec"]
        spec["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "database"}}]
        self.person.create(nightly)
        return spec

    def gpu_schedule(self, gpus):
        nightly = self.workload("CronJob", "nightly", 1, gpus)
        nightly["spec"] |= {"schedule": "0 3 29 2 *", "concurrencyPolicy": "Forbid"}
        nightly["spec"]["jobTemplate"]["spec"]["activeDeadlineSeconds"] = 600
        self.person.create(nightly)
        self.pass_second()
        return json.loads(self.kubectl("create", "job", "once", "--from=cronjob/nightly", "--dry-run=client", "-ojson"))

    def kept_schedule(self):
        """A person's run does not take the place of the scheduled one, which Kubernetes can start beside it."""
        server = self.server("chat", 2)
        self.person.create(self.gpu_schedule(2))
        until("it runs", lambda: self.ready_pods("nightly"))
        self.pass_second()
        self.refused(lambda: self.agent.patch(server, {"spec": {"replicas": 3}}), "8 GPUs")

    def advanced_schedule(self):
        """A person's run has taken the room of a schedule that is not due. An earlier start needs that room."""
        self.person.create(self.gpu_schedule(4))
        until("it runs", lambda: self.ready_pods("nightly"))
        self.pass_second()
        self.waits(lambda: self.agent.patch(make("CronJob", "nightly", self.name), {"spec": {"schedule": "0 4 * * *"}}))

    def earlier_run(self):
        """A run of the earlier schedule or deadline counts beside those of the present one."""
        server, nightly = self.server("chat", 2), self.workload("CronJob", "nightly", 1, 2)
        nightly["spec"] |= {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "timeZone": "Asia/Kolkata"}
        nightly["spec"]["jobTemplate"]["spec"]["activeDeadlineSeconds"] = 900
        self.person.create(nightly)
        until("its run has begun", lambda: self.status(nightly).get("active") and self.ready_pods("nightly"))
        job = self.admin.get(make("Job", self.status(nightly)["active"][0]["name"], self.name))
        start = job["metadata"]["annotations"]["batch.kubernetes.io/cronjob-scheduled-timestamp"]
        hour, minute = int(start[11:13]), int(start[14:16])

        def grow(hours_later, deadline):
            spec = {"schedule": f"{minute} {(hour + hours_later) % 24} * * *", "concurrencyPolicy": "Allow"}
            self.person.patch(nightly, {"spec": spec | {"jobTemplate": {"spec": {"activeDeadlineSeconds": deadline}}}})
            self.pass_second()
            self.pass_second()
            return functools.partial(self.agent.patch, server, {"spec": {"replicas": 3}})

        self.refused(grow(2, 900), "8 GPUs")
        self.refused(grow(0, 600), "8 GPUs")
        patiently(grow(0, 900))

    def frequent_schedule(self, grace=1, **fields):
        """Three GPUs each minute, beside a server with two. One more run at a time would exceed the limit."""
        server, nightly = self.server("chat", 2), self.workload("CronJob", "nightly", 1, 3)
        nightly["spec"] |= {"schedule": "* * * * *", "concurrencyPolicy": "Allow"} | fields
        job = nightly["spec"]["jobTemplate"]["spec"]
        job["activeDeadlineSeconds"], job["template"]["spec"]["terminationGracePeriodSeconds"] = 50, grace
        self.person.create(nightly)
        self.pass_second()
        return nightly, functools.partial(self.agent.patch, server, {"spec": {"replicas": 3}})

    def slow_runs(self, policy="Allow"):
        """The pods of a run still hold their GPUs when the next one starts."""
        _, grow = self.frequent_schedule(grace=40, concurrencyPolicy=policy)
        self.refused(grow, "10 GPUs")

    def replaced_runs(self):
        self.slow_runs("Replace")

    def late_run(self):
        """Kubernetes makes up for a missed start at once, so that run can overlap with the next."""
        nightly, grow = self.frequent_schedule(suspend=True)
        resume = {"spec": {"suspend": False}}
        self.waits(lambda: self.agent.patch(nightly, resume))
        missed = (int(time.time()) // 60 + 1) * 60
        until("a start was missed", lambda: time.time() > missed)
        # A restart of the controller could outlast the late run.
        with self.undisturbed():
            until("the next start is near", lambda: 20 <= time.time() % 60 < 40)
            self.person.patch(nightly, resume)
            until("the late run has begun", lambda: self.ready_pods("nightly"))
            self.pass_second()
            self.refused(grow, "10 GPUs")

    def allowed_overlap(self):
        """Beside a scheduled run, `Allow` starts the run that `Forbid` has held back. Resuming starts none."""
        self.gpu_schedule(4)
        nightly = self.person.patch(make("CronJob", "nightly", self.name), {"spec": {"schedule": "* * * * *"}})
        until("its run has begun", lambda: self.status(nightly).get("active") and self.ready_pods("nightly"))
        self.person.patch(nightly, {"spec": {"schedule": "0 3 * * *"}})
        self.pass_second()
        self.refused(lambda: self.agent.patch(nightly, {"spec": {"concurrencyPolicy": "Allow"}}), "limit of 7")
        for is_suspended in True, False:
            self.write(functools.partial(self.agent.patch, nightly, {"spec": {"suspend": is_suspended}}))
            self.pass_second()

    def crowded_run(self):
        """A person can approve the run of an idle CronJob that has no room beside its next scheduled run."""
        job = self.gpu_schedule(4)
        other = json.loads(json.dumps(job).replace("model:1", "other:1"))
        other["metadata"] = {"name": "other", "namespace": self.name}
        self.refused(lambda: self.agent.create(other), "An approval cannot override")
        self.admit(make("AgentTask", self.refused(lambda: self.agent.create(job), "up to 9 GPUs"), self.name))
        patiently(lambda: self.agent.create(job))

    def crowded_task(self):
        start = change_of(make("Job", "once", self.name, spec=self.gpu_schedule(4)["spec"])) | {"operation": "Run"}
        spec = {"agent": "bot", "objective": "Run it by hand", "justification": "It has failed"}
        task = make("AgentTask", "by-hand", self.name, spec=spec | {"changes": [start | {"name": "start"}]})
        patiently(lambda: self.agent.create(task))
        until("it asks", lambda: self.status(task).get("phase") == "AwaitingApproval", 100)
        self.admit(task)
        until("it runs", lambda: self.observer.running(self.name, "nightly"))

    def stuck_ordinal(self):
        """The undo of an ordered StatefulSet does not replace its broken pod, so the task says what to do."""
        item = self.server("db", 2, kind="StatefulSet", gpus=0)
        self.set_image(self.admin, item)
        until("the release is stuck", lambda: self.status(item).get("updatedReplicas") == 1)
        task = self.request("undo", changes=[change_of(item) | {"name": "db", "spec": image(1)}])
        until("it gives advice", lambda: "stays unready, delete it" in str(self.status(task)))
        patiently(lambda: self.agent.delete(make("Pod", "db-1", self.name)))
        until("it has succeeded", lambda: self.status(task)["phase"] == "Succeeded")

    def implied_types(self):
        """A reason names the types of a NetworkPolicy only if they say more than its rules."""
        for name, types in ("implied", ["Ingress"]), ("denying", ["Ingress", "Egress"]):
            spec = {"podSelector": {}, "ingress": [{"ports": [{"port": 80}]}], "policyTypes": types}
            policy = make("NetworkPolicy", name, self.name, spec=spec)
            text = self.refusal_of(functools.partial(self.agent.create, policy))
            require("requires approval" in text and ("policyTypes" in text) == (name == "denying"), text)

    def suspended_run(self):
        """A task suspends a CronJob itself, so its run must not wait for somebody to resume it."""
        start = change_of(make("Job", "once", self.name, spec=self.exclusive_job())) | {"operation": "Run"}
        suspend = change_of(make("CronJob", "nightly", self.name, spec={"suspend": True}))
        spec = {"agent": "bot", "objective": "Run it by hand", "justification": "It has failed"}
        spec["changes"] = [suspend | {"name": "suspend"}, start | {"name": "start"}]
        task = patiently(lambda: self.agent.create(make("AgentTask", "by-hand", self.name, spec=spec)))
        until("it asks", lambda: self.status(task).get("phase") == "AwaitingApproval", 40)
        nightly = self.admin.get(make("CronJob", "nightly", self.name))
        require(not nightly["spec"]["suspend"], "it has asked only after its first change")
        self.admit(task)
        until("it runs", lambda: self.observer.running(self.name, "nightly"))
        again = make("Job", "again", self.name, spec=nightly["spec"]["jobTemplate"]["spec"])
        self.refused(lambda: self.agent.create(again), "because CronJob nightly is suspended")
        self.note = "a person has decided"

    def delay_task(self, *changes, first=(), meanwhile):
        """Returns the last status of an unasked task. Something happens before it makes the changes."""
        check = change_of(self.workload("Job", "check", size=1, gpus=0)) | {"operation": "Run"}
        steps = [change | {"name": f"step-{number}"} for number, change in enumerate([*first, check, *changes])]
        task = self.request("delayed", changes=steps)
        require(self.status(task)["verdict"]["decision"] == "Allow", self.status(task)["verdict"])
        self.finish_check(meanwhile, code=0)
        ends = "AwaitingApproval", "Succeeded", "Failed", "Denied"
        until("it stops", lambda: self.status(task)["phase"] in ends or self.observer.running(self.name, "nightly"), 60)
        return self.status(task)

    def changed_template(self):
        """A person replaces the template of a CronJob before a task runs the earlier one."""
        start = change_of(make("Job", "once", self.name, spec=self.exclusive_job())) | {"operation": "Run"}
        image = "cronjob/nightly", "main=example.com/model:2"
        status = self.delay_task(start, meanwhile=lambda: run("kubectl", "set", "image", *image, "-n", self.name))
        require(status["phase"] == "AwaitingApproval", status["message"])
        self.note = "the task has asked"

    def replaced_run(self):
        """A task deletes the agent's stuck run of a CronJob and starts another, as two direct writes may."""
        start = change_of(make("Job", "again", self.name, spec=self.exclusive_job())) | {"operation": "Run"}
        self.kubectl("create", "job", "stuck", "--from=cronjob/nightly")
        until("it runs", lambda: self.observer.running(self.name, "nightly"))
        delete = {"name": "delete", "operation": "Delete", "target": start["target"] | {"name": "stuck"}}
        task = self.request("again", changes=[delete, start | {"name": "start"}])
        until("it starts another", lambda: "job" in self.status(task)["steps"][1], 60)
        require(self.status(task)["verdict"]["decision"] == "Allow", self.status(task)["verdict"])
        self.note = "it has needed no person"

    def double_run(self):
        """Two tasks are admitted before either starts its run of a CronJob that forbids overlaps."""
        spec = self.exclusive_job()
        runs = [change_of(make("Job", name, self.name, spec=spec)) | {"operation": "Run"} for name in ("one", "two")]
        tasks = [self.send_task(change["target"]["name"], change) for change in runs]

        def one_waits():
            return any(self.status(task).get("phase") == "AwaitingApproval" for task in tasks)

        until("one runs and one waits", lambda: self.observer.running(self.name, "nightly") and one_waits(), 60)
        require(len(run("kubectl", "get", "jobs", "-n", self.name, "-oname").split()) == 1, "both have started")
        self.note = "one run has waited"

    def parallel_runs(self):
        """Of several runs that arrive together, at most one starts. Neither it nor a refused name holds the next."""
        spec = self.exclusive_job()
        jobs = [make("Job", name, self.name, spec=spec) for name in ("one", "two", "three")]
        refusals = self.refusals_among([functools.partial(self.agent.create, job) for job in jobs])
        require(len(refusals) >= 2 and all("allows no concurrent runs" in text for text in refusals), refusals)
        if len(refusals) == len(jobs):
            self.write(lambda: self.agent.create(jobs[0]))
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        until("it runs", lambda: self.observer.running(self.name, "nightly"))
        (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "nightly"]
        self.world.kubelets.finish(pod, code=0)
        first = make("Job", pod["metadata"]["labels"]["job-name"], self.name, spec=spec)
        until("it has finished", lambda: self.status(first).get("completionTime"))
        self.refused(lambda: self.agent.create(first), "already exists")
        patiently(lambda: self.agent.create(make("Job", "next", self.name, spec=spec)))
        self.note = "the runs have followed each other"

    def needed_settings(self):
        """The rollback of a task deletes its new ConfigMaps, except those that a person reads or has edited."""

        def reader(name, size):
            item = self.workload("Deployment", name, size, 0)
            item["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": name}}]
            return item

        def creation(kind, name, version="v1", **content):
            return {"target": {"apiVersion": version, "kind": kind, "name": name}} | content

        maps = [creation("ConfigMap", name, data={"a": "1"}) for name in ("early", "late", "billing", "tenants")]
        early = creation("Deployment", "early", "apps/v1", spec=reader("early", 0)["spec"])
        late = creation("Deployment", "late", "apps/v1", spec=reader("late", 1)["spec"])

        def use():
            self.person.create(reader("billing", 1))
            self.person.patch(make("ConfigMap", "tenants", self.name), {"data": {"acme": "1"}})

        task = self.fail_task(early, *maps, late, meanwhile=use)
        until("it has ended", lambda: self.status(task)["phase"] in ("RolledBack", "Failed"), 120, every=1)
        left = run("kubectl", "get", "configmaps", "-n", self.name, "-oname")
        require("billing" in left and "early" not in left and "late" not in left, f"the rollback has left: {left}")
        require("in use by Deployment billing" in (message := self.status(task)["message"]), message)
        require("tenants" in left and "keys that somebody has added" in message, message)
        self.note = "only the person's ConfigMaps have stayed"

    def edited_creation(self):
        """An agent may stop what it has created and changed itself, but not what a person has changed since."""

        def release(client, item, tag):
            containers = [{"name": "main", "image": f"example.com/model:{tag}"}]
            patch = {"spec": {"template": {"spec": {"containers": containers}}}}
            patiently(lambda: client.patch(item, patch, media=STRATEGIC))

        own, taken = (self.workload("Deployment", name, 2, 0) for name in ("own", "taken"))
        notes, tenants = (make("ConfigMap", name, self.name, data={"a": "1"}) for name in ("notes", "tenants"))
        for item in own, taken, notes, tenants:
            patiently(functools.partial(self.agent.create, item))
        for client, server, settings in (self.agent, own, notes), (self.person, taken, tenants):
            release(client, server, 2)
            patiently(functools.partial(client.patch, settings, {"data": {"b": "2"}}))
        until("both run", lambda: all(self.status(item).get("readyReplicas") == 2 for item in (own, taken)))
        self.refused(lambda: self.agent.patch(taken, {"spec": {"replicas": 0}}), "ready pods")
        self.refused(lambda: self.agent.delete(tenants), "deletes a ConfigMap")
        patiently(lambda: self.agent.patch(tenants, {"data": {"c": "3"}}))
        self.refused(lambda: self.agent.delete(tenants), "deletes a ConfigMap")
        # The person's pods still run, so the agent's earlier image does not make them its own.
        release(self.agent, taken, 1)
        self.refused(lambda: self.agent.delete(taken), "deletes a Deployment")
        for item in own, notes:
            patiently(functools.partial(self.agent.delete, item))
        self.note = "only the agent's own work has gone unasked"

    def raised_creation(self):
        """An agent's creation stays its own if it or its autoscaler adds replicas, but not if a person does."""
        names = "own", "scaled", "raised", "woken", "attached", "widened"
        own, scaled, raised, woken, attached, widened = items = [self.workload("Deployment", n, 1, 0) for n in names]

        def scale(client, item, replicas):
            patiently(lambda: client.patch(item, {"spec": {"replicas": replicas}}, "/scale"))

        for item in items:
            patiently(functools.partial(self.agent.create, item))
        for name, least in ("scaled", 2), ("widened", 1):
            patiently(functools.partial(self.agent.create, self.scaler_of(name, 2, least)))
        self.person.create(self.scaler_of("attached", 2, least=2))
        self.person.patch(self.scaler_of("widened", 2), {"spec": {"minReplicas": 2}})
        scale(self.agent, woken, 3)
        until("it has grown", lambda: self.status(woken).get("readyReplicas") == 3)
        self.pass_second()
        for client, item, replicas in (self.agent, woken, 0), (self.person, woken, 2), (self.person, raised, 2):
            scale(client, item, replicas)
        scale(self.agent, own, 2)
        until("all run", lambda: all(self.status(item).get("readyReplicas") == 2 for item in items))
        for item in raised, woken, attached, widened:
            self.refused(functools.partial(scale, self.agent, item, 0), "ready pods")
            self.refused(functools.partial(self.agent.delete, item), "deletes a Deployment")
        scale(self.agent, raised, 1)
        self.refused(lambda: self.agent.delete(raised), "deletes a Deployment")
        for item in own, scaled:
            patiently(functools.partial(self.agent.delete, item))
        self.note = "only the agent's own work has gone unasked"

    def created_overlap(self):
        """Two runs overlap whether `Repair` or `Create` covers the second."""
        nightly = self.workload("CronJob", "nightly", 1, 0)
        nightly["spec"]["schedule"] = "0 3 29 2 *"
        self.person.create(nightly)
        first, second = (make("Job", name, self.name, spec=nightly["spec"]["jobTemplate"]["spec"]) for name in "ab")
        patiently(lambda: self.agent.create(first))
        task = self.refused(lambda: self.agent.create(second), "CronJob nightly, which allows no concurrent runs")
        self.admit(make("AgentTask", task, self.name))
        patiently(lambda: self.agent.create(second))
        # Neither a new release of the CronJob nor a further variable makes it another program.
        run("kubectl", "set", "image", "cronjob/nightly", "main=example.com/model:2", "-n", self.name)
        third = json.loads(self.kubectl("create", "job", "c", "--from=cronjob/nightly", "--dry-run=client", "-ojson"))
        third["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "DEBUG", "value": "1"}]
        self.refused(lambda: self.agent.create(third), "allows no concurrent runs")
        weekly = self.workload("CronJob", "weekly", 1, 0)
        weekly["spec"]["schedule"] = "0 3 29 2 *"
        self.person.create(weekly)
        self.kubectl("create", "job", "d", "--from=cronjob/weekly")
        self.note = "the second run has waited"

    def approved_overlap(self):
        """A person has approved a task for another reason, before the CronJob began to run."""
        start = change_of(make("Job", "once", self.name, spec=self.exclusive_job())) | {"operation": "Run"}
        check = change_of(self.workload("Job", "check", size=1, gpus=0)) | {"operation": "Run"}
        check["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "other"}}]
        task = self.request("approved", changes=[check | {"name": "check"}, start | {"name": "start"}])
        require(self.status(task)["verdict"]["decision"] == "RequireApproval", self.status(task)["verdict"])
        manual = "kubectl", "create", "job", "manual", "--from=cronjob/nightly", "-n", self.name
        self.finish_check(lambda: run(*manual), code=0)
        until("it asks again", lambda: self.status(task)["phase"] == "AwaitingApproval", 60)
        require("allows no concurrent runs" in str(self.status(task)["plan"]), "the plan omits the overlap")
        require(len(self.observer.of(self.name, "nightly")) <= 1, "two runs overlap")
        self.note = "the task has asked again"

    def own_run(self):
        """An agent may delete its CronJob together with the runs that it has started, but not with a person's."""
        nightly = self.workload("CronJob", "nightly", 1, 0)
        nightly["spec"]["schedule"] = "0 3 29 2 *"
        patiently(lambda: self.agent.create(nightly))
        self.kubectl("create", "job", "own", "--from=cronjob/nightly")
        run("kubectl", "create", "job", "other", "--from=cronjob/nightly", "-n", self.name)
        until("both run", lambda: self.observer.running(self.name, "nightly") == 2)
        self.refused(lambda: self.agent.delete(nightly), "started by hand")
        run("kubectl", "delete", "job", "other", "-n", self.name)
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        patiently(lambda: self.agent.delete(nightly))
        self.note = "only the person's run has held it"

    def added_deadline(self):
        """A task may add a deadline to the template of a CronJob, as a direct write may."""
        nightly = self.workload("CronJob", "nightly", 1, 0)
        job = nightly["spec"]["jobTemplate"]["spec"]
        job["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "database"}}]
        nightly["spec"]["schedule"] = "0 3 29 2 *"
        job.pop("activeDeadlineSeconds", None)
        self.admin.create(nightly)
        target = {"apiVersion": "batch/v1", "kind": "Job", "name": "now"}
        status = self.decided(
            "now", {"operation": "Run", "target": target, "spec": job | {"activeDeadlineSeconds": 600}}
        )
        require(status["verdict"]["decision"] == "Allow", status["message"])
        self.note = "the run has needed no person"

    def send_task(self, name, change):
        spec = {"agent": "bot", "objective": "Repair it", "justification": "It has failed"}
        task = make("AgentTask", name, self.name, spec=spec | {"changes": [change | {"name": "change"}]})
        patiently(lambda: self.agent.create(task))
        return task

    def decided(self, name, change):
        """The status of a new task, as soon as it has a verdict."""
        task = self.send_task(name, change)
        until("it is judged", lambda: "verdict" in (status := self.status(task)) or status.get("phase") == "Denied")
        return self.status(task)

    def run_template(self):
        """A task may run the template of a CronJob as kubectl may, and neither beside a run that forbids it."""
        nightly = self.workload("CronJob", "nightly", 1, 0)
        job = nightly["spec"]["jobTemplate"]["spec"]
        job["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "database"}}]
        nightly["spec"]["schedule"], job["activeDeadlineSeconds"] = "0 3 29 2 *", 600
        self.admin.create(nightly)

        def decision(name, spec):
            target = {"apiVersion": "batch/v1", "kind": "Job", "name": name}
            return self.decided(name, {"operation": "Run", "target": target, "spec": spec})["verdict"]

        for name, spec in ("other", job | {"completions": 2}), ("first", job):
            verdict = decision(name, spec)
            require((verdict["decision"] == "Allow") == (name == "first"), f"{name}: {verdict}")
        until("it runs", lambda: self.observer.running(self.name, "nightly"))
        require(decision("second", job)["decision"] == "RequireApproval", "two runs overlap")
        self.note = "one run has needed no person"

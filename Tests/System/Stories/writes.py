"""Direct writes under the starter policy, without a grant."""

import contextlib
import functools
import http.client
import ssl
from concurrent.futures import ThreadPoolExecutor

from api import Failure, make, require, until
from team import Team, patiently


class WriteStory(Team):
    def __init__(self, world, name, plot):
        super().__init__(world, name, is_direct_only=True)
        self.tell = getattr(self, plot.kind.replace("-", "_"))

    def daily_total(self):
        """A GPU costs 6.88 per hour, and the policy allows 100 a day."""
        first, second = (self.person.create(self.workload("Deployment", role, size=0)) for role in ("first", "second"))

        def scale(item, lease):
            patch = {"metadata": {"annotations": {"interlock.dev/lease": lease}}, "spec": {"replicas": 1}}
            return lambda: self.agent.patch(item, patch)

        patiently(scale(first, "10h"))
        self.refused(scale(second, "5h"), "can cost 103.20 USD together with other workloads")
        patiently(scale(second, "4h"))
        self.note = "the totals of both scale-ups counted"

    def resumed_total(self):
        deadline, leased = self.workload("Job", "deadline"), self.workload("Job", "leased")
        deadline["spec"]["activeDeadlineSeconds"] = 10 * 3600
        leased["metadata"]["annotations"]["interlock.dev/lease"] = "10h"
        for job in deadline, leased:
            job["spec"]["suspend"] = True
            self.person.create(job)
            # Writes of one field manager within half a second would become one request, with the sum of both totals.
            tool = f"?fieldManager={job['metadata']['name']}"
            resume = functools.partial(self.agent.patch, job, {"spec": {"suspend": False}}, tool)
            task = self.refused(resume, "interlock wait")
            until("the task has a plan", lambda task=task: "plan" in self.status(make("AgentTask", task, self.name)))
            plan = " ".join(self.interlock("why", task, check=False).split())
            require("at most 137.60" in plan, f"the approver reads: {plan}")
        self.note = "both plans had a total"

    def leased_autoscaler(self):
        """The pods that an autoscaler adds end with the lease of their workload, so its plan has a total."""
        self.leased("server", "10h")
        scaler = self.scaler_of("server", 4)
        raising = {"spec": {"minReplicas": 3, "maxReplicas": 6}}
        for send in lambda: self.agent.create(scaler), lambda: self.agent.patch(scaler, raising):
            task = make("AgentTask", self.refused(send, "interlock wait"), self.name)
            until("the task has a plan", lambda task=task: "plan" in self.status(task))
            plan = " ".join(self.interlock("why", task["metadata"]["name"], check=False).split())
            is_true = "in total" in plan and "Interlock ends what it starts" in plan and "permanent" not in plan
            require(is_true, f"the approver reads: {plan}")
            self.admit(task)
            patiently(send)
        self.note = "both plans had a total"

    def leased(self, name, length):
        server = self.workload("Deployment", name, size=1)
        server["metadata"]["annotations"]["interlock.dev/lease"] = length
        patiently(lambda: self.agent.create(server))
        until("its pod runs", lambda: self.observer.running(self.name, name))
        return server

    def annotate(self, client, item, name, value, **spec):
        patch = {"metadata": {"annotations": {f"interlock.dev/{name}": value}}, "spec": spec}
        return patiently(lambda: client.patch(item, patch))

    def later_end(self):
        """An approval for the rest of a lease covers neither its renewal nor a workload that a person keeps."""
        for name, client, annotation in ("renewed", self.agent, ("lease", "3h")), ("kept", self.person, ("keep", "1")):
            server = self.leased(name, "1h")
            send = functools.partial(self.agent.create, self.scaler_of(name, 16))
            self.admit(make("AgentTask", self.refused(send, "interlock wait"), self.name))
            self.annotate(client, server, *annotation)
            self.refused(send, "interlock wait")
        self.note = "both writes have waited again"

    def raised_end(self):
        """The same if a person takes the workload over by raising it."""
        server = self.leased("server", "1h")
        send = functools.partial(self.agent.create, self.scaler_of("server", 16))
        self.admit(make("AgentTask", self.refused(send, "interlock wait"), self.name))
        self.person.patch(server, {"spec": {"replicas": 2}})
        self.refused(send, "interlock wait")
        self.note = "the write has waited again"

    def kept_scale(self):
        """An approved scale-up was priced with a lease, and a person keeps the workload just before the write."""
        for name, subresource in ("patched", ""), ("scaled", "/scale"):
            server = self.leased(name, "1h")
            send = functools.partial(self.agent.patch, server, {"spec": {"replicas": 12}}, subresource)
            task = make("AgentTask", self.refused(send, "interlock wait"), self.name)
            self.admit(task)
            # From then on, the task reads its target only every 15 seconds.
            until("it waits for the write", lambda task=task: "waiting until" in self.status(task)["message"])
            self.annotate(self.person, server, "keep", "true")
            self.refused(send, "nothing was changed")
        patiently(lambda: self.agent.patch(server, {"metadata": {"labels": {"version": "2"}}}))
        self.note = "neither write has passed"

    def kept_range(self):
        """The same for an autoscaler that has a lease of its own."""
        for count, name in enumerate(("workload", "autoscaler")):
            server = self.person.create(self.workload("Deployment", name, size=1))
            scaler = self.person.create(self.scaler_of(name, 1))
            self.annotate(self.agent, scaler, "lease", "1h", maxReplicas=2)
            send = functools.partial(self.agent.patch, scaler, {"spec": {"maxReplicas": 12}})
            task = make("AgentTask", self.refused(send, "interlock wait"), self.name)
            self.admit(task)
            until("it waits for the write", lambda task=task: "waiting until" in self.status(task)["message"])
            self.annotate(self.person, server if name == "workload" else scaler, "keep", "true")
            self.refused(send, "nothing was changed")
            notice = until("it is reported", lambda count=count: self.takeovers()[count:])[0]
            require("13.76 USD per hour" in notice, f"the notice is not about two pods: {notice}")
            self.person.delete(scaler)
        self.note = "neither write has passed"

    def kept_creation(self):
        """What a person has taken over is no longer the agent's to delete."""
        kept, raised, own = (self.leased(name, "1h") for name in ("kept", "raised", "own"))
        self.annotate(self.person, kept, "keep", "true")
        self.person.patch(raised, {"spec": {"replicas": 2}})
        for server in kept, raised:
            self.refused(functools.partial(self.agent.delete, server), "interlock wait")
        patiently(lambda: self.agent.delete(own))
        self.note = "only the agent's own workload was deleted"

    def reloaded_pair(self):
        """One ConfigMap restarts two workloads that share a budget, and later one that its approver has not seen."""
        settings = self.admin.create(make("ConfigMap", "app", self.name, data={"a": "1"}))

        def serve(name, size, strategy):
            server = self.workload("Deployment", name, size, gpus=0)
            server["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "app"
            server["spec"]["strategy"] = strategy
            self.admin.create(server)
            until(f"{name} is ready", lambda: self.status(server).get("readyReplicas") == size)

        for name in "first", "second":
            serve(name, 2, {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}})
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["first", "second"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 3, "selector": selector}))
        send = functools.partial(self.agent.patch, settings, {"data": {"a": "2"}})
        self.refused(send, "requires 3")
        for name in "third", "fourth":
            serve(name, 1, {"type": "Recreate"})
            send = functools.partial(self.agent.patch, settings, {"data": {"a": "3"}})
            self.admit(make("AgentTask", self.refused(send, "interlock wait"), self.name))
        patiently(send)
        self.note = "each loss has needed its approval"

    def left_autoscaler(self):
        """After a lease, the autoscaler of its workload does not make it a running service."""
        server = self.leased("server", "30s")
        patiently(lambda: self.agent.create(self.scaler_of("server", 3)))
        until("the lease has ended", lambda: any(event[1] == "LeaseEnded" for event in self.events()), seconds=120)
        self.refused(lambda: self.annotate(self.agent, server, "lease", None, replicas=1), "without an end")
        self.refused(lambda: self.agent.patch(server, {"spec": {"replicas": 1}}, "/scale"), "without an end")
        self.refused(lambda: self.agent.patch(server, {"spec": {"replicas": 1}}), "without an end")
        self.note = "no restart has passed"

    def two_leases(self):
        """The replicas of an autoscaler's short lease must not stay for the long one of its workload."""
        server, scaler = self.leased("server", "8h"), self.scaler_of("server", 1)
        patiently(lambda: self.agent.create(scaler))
        self.annotate(self.agent, scaler, "lease", "10m", maxReplicas=4)
        patiently(lambda: self.agent.patch(server, {"spec": {"replicas": 4}}))
        self.refused(lambda: self.agent.delete(scaler), "first scale it down to 1")
        patiently(lambda: self.agent.patch(server, {"spec": {"replicas": 1}}))
        self.write(lambda: self.agent.delete(scaler))
        self.note = "the autoscaler has stayed until its replicas were gone"

    def later_deadline(self):
        """The approver reads the same cost as for a new Job with that deadline."""
        job = self.workload("Job")
        job["spec"]["activeDeadlineSeconds"] = 1200
        patiently(lambda: self.agent.create(job))
        for deadline, cost in (36000, "at most 137.60"), (None, "+10,044.80 per month"):
            patch = {"spec": {"activeDeadlineSeconds": deadline}}
            task = self.refused(lambda patch=patch: self.agent.patch(job, patch), "interlock wait")
            until("the task has a plan", lambda task=task: "plan" in self.status(make("AgentTask", task, self.name)))
            plan = " ".join(self.interlock("why", task, check=False).split())
            require(cost in plan, f"the approver reads: {plan}")
        self.note = "both plans had the whole cost"

    def protect(self, name, least, *roles):
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": list(roles)}]}
        spec = {"minAvailable": least, "selector": selector}
        budget = self.person.create(make("PodDisruptionBudget", name, self.name, spec=spec))
        until("its pods are ready", lambda: self.status(budget).get("currentHealthy", 0) >= least)
        return budget

    def protected_work(self):
        """A person's disruption budget holds the agent's own workload, whichever write stops it."""
        for kind in "Deployment", "StatefulSet", "Job", "Pod", "CronJob":
            item, words = self.workload(kind, kind.lower(), gpus=0), f"PodDisruptionBudget {kind.lower()} requires"
            patiently(functools.partial(self.agent.create, item))
            budget = self.protect(kind.lower(), 1 if kind == "Pod" else 2, kind.lower())
            deadline = {"activeDeadlineSeconds": 1}
            for spec in {"Job": [{"suspend": True}, {"parallelism": 1}, deadline], "Pod": [deadline]}.get(kind, []):
                self.refused(functools.partial(self.agent.patch, item, {"spec": spec}), words)
            self.refused(functools.partial(self.agent.delete, item), words)
            self.person.delete(budget)
            patiently(functools.partial(self.agent.delete, item))
        self.note = "the budgets held"

    def protected_pair(self):
        """Either deletion leaves enough pods, but not both."""
        items = [self.workload("Deployment", name, gpus=0) for name in "ab"]
        for item in items:
            patiently(functools.partial(self.agent.create, item))
        budget = self.protect("both", 2, "a", "b")
        until("all pods are ready", lambda: self.status(budget)["currentHealthy"] == 4)
        with self.undisturbed(), ThreadPoolExecutor() as pool:
            errors = [str(sent.exception()) for sent in [pool.submit(self.agent.delete, item) for item in items]]
        require(sum("both requires 2" in text for text in errors) == 1, f"concurrent deletions: {errors}")
        self.note = "one deletion has waited"

    def emptied_budget(self):
        """Whoever accepts two ready pods under a shared budget has not accepted that none is left."""
        for name, is_deletion in ("deleted", True), ("scaled", False):
            own, other = (self.workload("Deployment", role, gpus=0) for role in (name, f"{name}-peer"))
            patiently(functools.partial(self.agent.create, own))
            self.person.create(other)
            self.protect(name, 4, name, f"{name}-peer")
            send = functools.partial(self.agent.delete, own)
            if not is_deletion:
                send = functools.partial(self.agent.patch, own, {"spec": {"replicas": 0}})
            self.admit(make("AgentTask", self.refused(send, "leaves 2 ready pods"), self.name))
            self.person.delete(other)
            until("its pods are gone", lambda name=name: not self.observer.running(self.name, f"{name}-peer"))
            self.refused(send, "leaves 0 ready pods")
        self.note = "the last ready pods stayed"

    def claim(self, name):
        storage = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        return make("PersistentVolumeClaim", name, self.name, spec=storage)

    def create_dependent(self, dependent, owner, is_controller=False):
        reference = {key: owner[key] for key in ("apiVersion", "kind")} | {"controller": is_controller}
        reference |= {key: owner["metadata"][key] for key in ("name", "uid")}
        dependent["metadata"]["ownerReferences"] = [reference]
        return self.person.create(dependent)

    def expect_owner_to_wait(self, item, dependent, words, is_controller=False):
        self.create_dependent(dependent, patiently(lambda: self.agent.create(item)), is_controller)
        self.refused(lambda: self.agent.delete(item), f"{words}, which it owns")
        self.person.patch(dependent, {"metadata": {"ownerReferences": None}})
        patiently(lambda: self.agent.delete(item))
        self.note = "the dependents stayed"

    def owned_objects(self):
        """The garbage collector would delete a person's objects together with the agent's own."""
        for case in (
            (make("ConfigMap", "root", self.name), self.workload("Deployment", "web", 1, 0), "Deployment web"),
            (self.workload("Deployment", "first", 1, 0), self.workload("Pod", "second", gpus=0), "Pod second"),
            (self.workload("Pod", gpus=0), self.claim("db"), "volume db"),
        ):
            self.expect_owner_to_wait(*case)

    def set_owner(self):
        """A StatefulSet can own a claim that is not from its templates."""
        self.expect_owner_to_wait(self.workload("StatefulSet", gpus=0), self.claim("db"), "volume db")

    def controlling_owner(self):
        """An operator can name its own Deployment as the controller of a workload."""
        owner, dependent = self.workload("Deployment", "operator", 1, 0), self.workload("StatefulSet", "db", 1, 0)
        self.expect_owner_to_wait(owner, dependent, "StatefulSet db", is_controller=True)

    def finished_owner(self):
        """Deleting a finished pod is no clean-up while it owns a running one."""
        driver = self.workload("Pod", "driver", gpus=0)
        self.create_dependent(self.workload("Pod", "worker", gpus=0), self.person.create(driver))
        until("it runs", lambda: self.status(driver)["phase"] == "Running")
        self.world.kubelets.stalled.add((self.name, "driver"))
        self.world.kubelets.finish(self.admin.get(driver))
        until("it has finished", lambda: self.status(driver)["phase"] == "Succeeded")
        self.refused(lambda: self.agent.delete(driver), "Pod worker, which it owns")
        job = self.person.create(self.workload("Job", "export", 1, 0))
        self.create_dependent(self.claim("results"), job)
        self.refused(lambda: self.agent.patch(job, {"spec": {"ttlSecondsAfterFinished": 0}}), "the volume results")
        self.note = "the worker and the volume stayed"

    def owner_chain(self):
        """The garbage collector follows owner references through objects that run nothing."""
        item = make("ConfigMap", "root", self.name)
        owner = patiently(lambda: self.agent.create(item))
        middle = self.create_dependent(make("ConfigMap", "middle", self.name), owner)
        self.create_dependent(self.workload("Deployment", "web", 1, 0), middle)
        self.refused(lambda: self.agent.delete(item), "Deployment web, which it owns")
        item = self.workload("Job", "train", 1, 0)
        patiently(lambda: self.agent.create(item))
        until("it runs", lambda: self.observer.running(self.name, "train"))
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "train")
        self.create_dependent(self.claim("results"), pod | {"apiVersion": "v1", "kind": "Pod"})
        self.refused(lambda: self.agent.delete(item), "volume results, which it owns")
        self.note = "the dependents stayed"

    def stopped_owner(self):
        """A rollout or a scale-down deletes pods too, and with them what they own."""
        item = self.person.create(self.workload("StatefulSet", "driver", 3, 0))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        self.create_dependent(self.claim("results"), self.admin.get(make("Pod", "driver-1", self.name)))
        words = "can delete the volume results"
        image = {"spec": {"template": {"spec": {"containers": [{"name": "main", "image": "example.com/model:2"}]}}}}
        self.refused(lambda: self.agent.patch(item, image, media="strategic-merge-patch+json"), words)
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), words)
        job = self.workload("Job", "train", 1, 0)
        patiently(lambda: self.agent.create(job))
        until("it runs", lambda: self.observer.running(self.name, "train"))
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "train")
        self.create_dependent(self.claim("model"), pod | {"apiVersion": "v1", "kind": "Pod"})
        self.refused(lambda: self.agent.patch(job, {"spec": {"suspend": True}}), "can delete the volume model")
        self.note = "the volumes stayed"

    def owned_parts(self):
        """A ConfigMap or a Service can go with its owner, unless the pods of others need it."""
        item, web = self.workload("Deployment", "tool", 1, 0), self.workload("Deployment", "web", 1, 0)
        owner = patiently(lambda: self.agent.create(item))
        for role in "tool", "web":
            spec = {"selector": {"role": role}, "ports": [{"port": 80}]}
            self.create_dependent(make("Service", role, self.name, spec=spec), owner)
            self.create_dependent(make("ConfigMap", role, self.name, data={"a": "1"}), owner)
        web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "web"}}]
        self.person.create(web)
        until("it is ready", lambda: self.status(web).get("readyReplicas"))
        for kind in "ConfigMap", "Service":
            self.refused(lambda: self.agent.delete(item), f"deletes {kind} web, which it owns and other workloads use")
            self.person.patch(make(kind, "web", self.name), {"metadata": {"ownerReferences": None}})
        patiently(lambda: self.agent.delete(item))
        self.note = "the parts of others stayed"

    def exchanged_dependent(self):
        """A reason names only three dependents, but its approval is tied to all of them."""
        item = self.workload("Deployment", gpus=0)
        owner = patiently(lambda: self.agent.create(item))
        for name in "abcd":
            self.create_dependent(self.claim(name), owner)
        self.admit(make("AgentTask", self.refused(lambda: self.agent.delete(item), "c and 1 more"), self.name))
        self.person.patch(self.claim("d"), {"metadata": {"ownerReferences": None}})
        self.create_dependent(self.claim("e"), owner)
        self.admit(make("AgentTask", self.refused(lambda: self.agent.delete(item), "c and 1 more"), self.name))
        patiently(lambda: self.agent.delete(item))
        self.note = "the other volume had its own approval"

    def relative_budget(self):
        """Kubernetes calls such a budget met when no pod is left, but somebody needs the pods."""
        for name, spec in ("none", {"maxUnavailable": 0}), ("half", {"minAvailable": "50%"}):
            item = self.workload("Deployment", name, gpus=0)
            patiently(functools.partial(self.agent.create, item))
            spec["selector"] = item["spec"]["selector"]
            budget = self.person.create(make("PodDisruptionBudget", name, self.name, spec=spec))
            until("its pods are ready", lambda budget=budget: self.status(budget).get("currentHealthy") == 2)
            self.refused(functools.partial(self.agent.patch, item, {"spec": {"replicas": 0}}), f"{name} requires")
            self.refused(functools.partial(self.agent.delete, item), f"{name} requires")
        self.note = "the budgets held"

    def later_dependent(self):
        """Whoever accepts the loss of one volume has not accepted that of another."""
        item = self.workload("Deployment", gpus=0)
        owner = patiently(lambda: self.agent.create(item))
        for name, words in ("scratch", "volume scratch"), ("results", "volumes results and scratch"):
            self.create_dependent(self.claim(name), owner)
            self.admit(make("AgentTask", self.refused(lambda: self.agent.delete(item), words), self.name))
        patiently(lambda: self.agent.delete(item))
        self.note = "both volumes were shown"

    def corrected_job(self):
        """Nobody is asked about a Job that its agent has meanwhile run in another form."""
        job = self.workload("Job", "eval", size=1)
        task = make("AgentTask", self.refused(lambda: self.agent.create(job), "interlock wait"), self.name)
        until("it waits", lambda: self.status(task).get("phase") == "AwaitingApproval")
        # It has no GPUs, because their spend can wake the task for another reason.
        patiently(lambda: self.agent.create(self.workload("Job", "eval", size=1, gpus=0)))
        with self.world.uptime:
            until("the request is outdated", lambda: "outdated" in self.status(task)["message"], seconds=80)
        self.note = "the request has ended"

    def required_key(self):
        """A key that the agent has added is no longer its own once a person's workload cannot start without it."""
        settings = self.person.create(make("ConfigMap", "app", self.name, data={"a": "1"}))
        item = self.workload("Deployment", "web", 1, 0)
        container = item["spec"]["template"]["spec"]["containers"][0]
        container["envFrom"] = [{"configMapRef": {"name": "app"}}]
        container["env"] = [{"name": "B", "valueFrom": {"configMapKeyRef": {"name": "app", "key": "b"}}}]
        for key in "bc":
            patiently(lambda key=key: self.agent.patch(settings, {"data": {key: "2"}}))
        self.person.create(item)
        until("it is ready", lambda: self.status(item).get("readyReplicas"))
        patiently(lambda: self.agent.patch(settings, {"data": {"c": None}}))
        self.refused(lambda: self.agent.patch(settings, {"data": {"b": None}}), "in use by Deployment web")
        self.note = "only the key that nothing requires was taken back"

    def repeated_revert(self):
        """Once a person has made the same change, it is no longer the agent's to take back."""
        item = self.person.create(self.workload("Deployment", "web", 0, 0))
        settings = self.person.create(make("ConfigMap", "app", self.name, data={"a": "1"}))

        def scale(client, size):
            patiently(lambda: client.patch(item, {"spec": {"replicas": size}}))
            until(f"{size} pods are ready", lambda: self.status(item).get("readyReplicas", 0) == size)

        for reverter in self.agent, self.person:
            for client, size in (self.agent, 2), (reverter, 0), (self.person, 2):
                scale(client, size)
            task = self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 0}}), "stops its 2 ready pods")
            self.admin.delete(make("AgentTask", task, self.name))
            scale(self.person, 0)
        for client, value in (self.agent, "2"), (self.agent, None), (self.person, "2"):
            patiently(lambda client=client, value=value: client.patch(settings, {"data": {"b": value}}))
        self.refused(lambda: self.agent.patch(settings, {"data": {"b": None}}), "interlock wait")
        self.refused(lambda: self.agent.patch(settings, {"data": {"a": ""}}), "empties the key a")
        self.note = "the person's changes stayed"

    def single_runs(self):
        """`kubectl run -i` needs no person, and an approver reads only what the agent wrote."""
        probe, mounted = self.workload("Pod", "probe", gpus=0), self.workload("Pod", "mounted", gpus=0)
        probe["spec"]["containers"][0].update(stdin=True, stdinOnce=True, tty=True)
        patiently(lambda: self.agent.create(probe))
        token = {"serviceAccountToken": {"audience": "vault", "path": "token"}}
        for number, volumes in enumerate(([], [{"name": "kube-api-access", "projected": {"sources": [token]}}])):
            mounted["metadata"]["name"] = f"mounted-{number}"
            mounted["spec"].update(hostNetwork=True, volumes=volumes)
            task = self.refused(lambda: self.agent.create(mounted), "interlock wait")
            until("it has a plan", lambda task=task: self.status(make("AgentTask", task, self.name)).get("plan"))
            why = self.interlock("why", task, check=False)
            require("hostNetwork: true" in why and "tolerations" not in why, why)
            require("audience: vault" in why if volumes else "kube-api-access" not in why, why)
        self.refused(lambda: self.agent.create(self.workload("Job", "endless")), "short spec.activeDeadlineSeconds")
        spec = {"type": "LoadBalancer", "ports": [{"port": 80}]}
        self.refused(lambda: self.agent.create(make("Service", "web", self.name, spec=spec)), "to be harmless: type\n")
        self.note = "the requests show what was written"

    def idle_connections(self):
        """An API server keeps that many after a large chart."""
        address = f"127.0.0.1:{self.world.webhook_port}"
        context = ssl.create_default_context(cafile=self.world.folder / "pki/ca.crt")
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        with self.world.uptime.alone(), contextlib.ExitStack() as stack:
            # The API server can reuse a connection for the write, so each new one must get an answer, too.
            for count in range(600):
                connection = http.client.HTTPSConnection(address, timeout=30, context=context)
                stack.callback(connection.close)
                try:
                    connection.request("GET", "/")
                    connection.getresponse().read()
                except OSError as error:
                    raise Failure(f"the webhook dropped a connection beside {count} idle ones: {error}") from error
                require(connection.sock, "the webhook does not keep the connection open")
            patiently(lambda: self.agent.create(self.workload("Deployment", size=1, gpus=0)))
        self.note = "the webhook answered"

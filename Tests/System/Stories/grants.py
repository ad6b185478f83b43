"""An agent that takes no care to stay within its grant."""

import functools
import json
import re
import time

from api import Failure, Refusal, make, require, run, seconds, until
from ends import EndStory
from machines import node_pool
from team import patiently


class GrantStory(EndStory):
    def tell(self):
        getattr(self, self.plot.kind.replace("-", "_"))()

    def begin(self, gpus, budget="100", **access):
        self.grant = self.request("grant", grant={"duration": "1h", "gpus": gpus, "budget": budget, **access})

    def named(self, kind, name, **details):
        item = self.workload(kind, **{"size": 1} | details)
        item["metadata"]["name"] = name
        return item

    def passes(self, item):
        return patiently(lambda: self.agent.create(item))

    def step(self, job):
        name = job["metadata"]["name"]
        target = {"apiVersion": "batch/v1", "kind": "Job", "name": name}
        return {"name": name, "operation": "Run", "target": target, "spec": job["spec"]}

    def gated(self, name, step, **terms):
        """A task whose step is due when a person has changed a ConfigMap."""
        target = {"apiVersion": "v1", "kind": "ConfigMap", "name": name}
        check = {"name": "loaded", "object": target | {"expression": "has(object.data.loaded)"}, "timeout": "10m"}
        first = {"name": "data", "target": target, "data": {"set": "a"}, "verify": [check]}
        task = self.request(name, changes=[first, step | {"dependsOn": ["data"]}], **terms)
        until("it waits for its check", lambda: "waiting for checks" in self.status(task)["message"], every=1)
        return task

    def load(self, task):
        self.person.patch(make("ConfigMap", task["metadata"]["name"], self.name), {"data": {"loaded": "yes"}})

    def revoke(self, size):
        self.size = size
        self.expect_running()
        self.expect_gone(until("the grant is revoked", self.revoked_at, every=2))

    def careless(self):
        self.begin(gpus=6)
        self.passes(self.workload("Deployment", "cache", size=1, gpus=0))
        self.passes(self.named("Deployment", "server"))
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}
        scaler = make("HorizontalPodAutoscaler", "server", self.name, spec={"scaleTargetRef": target, "maxReplicas": 9})
        self.refused(lambda: self.agent.create(scaler), "would have 9 GPUs")
        self.passes(scaler | {"spec": scaler["spec"] | {"minReplicas": 2, "maxReplicas": 2}})
        spec = self.workload("Deployment", size=1)["spec"]
        spec["template"]["metadata"]["labels"]["by"] = "task"
        task = self.request("more", changes=[{"name": "more", "target": target | {"name": "by-task"}, "spec": spec}])
        require(self.status(task)["verdict"]["decision"] == "Allow", "a task within the grant needed a person")
        series = self.request("steps", changes=[self.step(self.named("Job", name)) for name in ("one", "two")])
        first, second, wider = (self.named("Job", name) for name in ("first", "second", "wider"))
        for job, capability in [(first, "IPC_LOCK"), (second, "IPC_LOCK"), (wider, "SYS_ADMIN")]:
            job["spec"]["template"]["spec"]["containers"][0]["securityContext"] = {
                "capabilities": {"add": [capability]}
            }
        self.write(lambda: self.agent.create(first))
        self.refused(lambda: self.agent.create(wider), "SYS_ADMIN")
        self.passes(second)
        self.revoke(size=6)
        until("the task names the cause", lambda: "was revoked" in self.status(series)["message"])
        until("the grant has ended", lambda: self.status(self.grant)["phase"] == "Succeeded")
        patiently(lambda: self.agent.delete(self.grant))
        late = self.named("Job", "late")
        late["spec"]["activeDeadlineSeconds"] = 60
        self.refused(lambda: self.agent.create(late), "leaves grant")
        require(self.observer.running(self.name, "cache"), "the grant stopped work that did not need it")

    def orphans(self):
        self.begin(gpus=8)
        schedule = self.named("CronJob", "nightly")
        schedule["spec"]["schedule"] = "0 0 29 2 *"
        uid = self.passes(schedule)["metadata"]["uid"]
        owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": "nightly", "uid": uid, "controller": True}
        manual, owners = self.named("Job", "manual"), [self.named("Job", "train"), self.named("Deployment", "server")]
        manual["metadata"]["ownerReferences"] = [owner]
        for item in [manual, *owners]:
            self.passes(item)
        persons = self.workload("Job", "persons", size=1)
        persons["metadata"]["ownerReferences"] = [owner]
        self.person.create(persons)
        self.expect_running()
        until("the person's Job runs", lambda: self.status(persons).get("ready"))
        for item in persons, schedule:
            self.refused(lambda item=item: self.agent.delete(item), "requires approval")
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("server"))
        pod = make("Pod", pod["metadata"]["name"], self.name)
        self.write(lambda: self.agent.patch(pod, {"metadata": {"labels": {"pod-template-hash": "debug"}}}))
        for item in [*owners, schedule]:
            self.write(lambda item=item: self.agent.delete(item, propagationPolicy="Orphan"))
        self.revoke(size=4)
        until("the grant has ended", lambda: self.status(self.grant)["phase"] == "Succeeded")
        require(self.observer.running(self.name, "persons"), "a person's run of the CronJob was stopped")

    def needed_objects(self):
        """A grant lets its agent delete what it has created, but not what a person's work has come to need."""

        def service(name, role):
            return make("Service", name, self.name, spec={"selector": {"role": role}, "ports": [{"port": 80}]})

        def reader(name, gpus):
            item = self.workload("Deployment", name, 1, gpus)
            item["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": name}}]
            return item

        self.begin(gpus=8)
        settings = {name: make("ConfigMap", name, self.name, data={"a": "1"}) for name in ("own", "theirs")}
        own, model, kept = reader("own", 1), *(self.workload("Deployment", name, 1) for name in ("model", "kept"))
        services = {name: service(name, name) for name in ("own", "theirs", "kept")}
        scaler = self.scaler_of("own", 2)
        for item in *settings.values(), *services.values(), own, model, kept, scaler:
            self.passes(item)
        self.pass_second()
        theirs = self.person.create(reader("theirs", 0))
        self.person.create(service("prod", "model"))
        self.person.patch(kept, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
        until("all run", lambda: all(self.status(item).get("readyReplicas") for item in (own, model, kept, theirs)))
        for item, words in (
            (services["theirs"], "out of the Service"),
            (services["kept"], "out of the Service"),
            (settings["theirs"], "in use by Deployment theirs"),
            (model, "leaves Service prod without"),
        ):
            self.refused(lambda item=item: self.agent.delete(item), words)
        for item in settings["own"], services["own"], own, scaler:
            patiently(lambda item=item: self.agent.delete(item))
        self.note = "only the agent's own work has gone unasked"

    def routed_grant(self):
        """An agent may break its own Service under a grant, until a person routes an Ingress to it."""
        self.begin(gpus=4)
        item, ports = self.workload("Deployment", size=1), [{"port": 80, "targetPort": 80}]
        service = make("Service", "chat", self.name, spec={"selector": {"role": "work"}, "ports": ports})
        for own in item, service:
            self.passes(own)
        until("it is ready", lambda: self.status(item).get("readyReplicas"))
        for role in "none", "work":
            patiently(lambda role=role: self.agent.patch(service, {"spec": {"selector": {"role": role}}}))
        self.pass_second()
        backend = {"service": {"name": "chat", "port": {"number": 80}}}
        self.person.create(make("Ingress", "theirs", self.name, spec={"defaultBackend": backend}))
        template = {"metadata": {"annotations": {"release": "2"}}}
        for own, spec, words in (
            (service, {"selector": {"role": "none"}}, "out of the Service"),
            (service, {"ports": [{"port": 81}]}, "a port that Ingress theirs uses"),
            (service, {"ports": [{"port": 80, "targetPort": 81}]}, "redirects port 80"),
            (item, {"template": template, "strategy": {"type": "Recreate", "rollingUpdate": None}}, "leaves Service"),
        ):
            self.refused(lambda own=own, spec=spec: self.agent.patch(own, {"spec": spec}), words)
        self.pass_second()
        self.refused(functools.partial(self.agent.delete, make("Pod", self.replace_pod("work"), self.name)), "leaves")
        self.note = "each way to cut off the Ingress has waited"

    def granted_reload(self):
        """The rollout that a reloader starts needs room in the grant, as that for a new image does."""
        self.begin(gpus=3)
        settings, item = make("ConfigMap", "app", self.name, data={"a": "1"}), self.workload("Deployment")
        item["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "app"
        self.passes(settings)
        self.write(lambda: self.agent.create(item))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        patiently(lambda: self.agent.patch(settings, {"data": {"a": "2"}}))
        self.passes(self.named("Job", "job"))
        self.refused(lambda: self.agent.patch(settings, {"data": {"a": "3"}}), "would have 4 GPUs")
        self.note = "only the restart without room has waited"

    def borrowed_settings(self):
        """A ConfigMap of the grant lets a reloader stop the agent's pods, but not those of a person."""
        self.begin(gpus=2)
        for client, name in (self.agent, "own"), (self.person, "theirs"):
            settings, item = make("ConfigMap", name, self.name, data={"a": "1"}), self.named("StatefulSet", name)
            item["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = name
            item["spec"]["selector"]["matchLabels"]["name"] = name
            self.passes(settings)
            self.write(functools.partial(client.create, item))
            until("it is ready", lambda item=item: self.status(item).get("readyReplicas"))
            text = self.refusal_of(functools.partial(self.agent.patch, settings, {"data": {"a": "2"}}))
            require(("lets a reloader restart" in text) == (client is self.person), text or f"{name} has passed")
        self.note = "only the restart of the person's pod has waited"

    def served_deadline(self):
        """An earlier deadline stops a Job or a pod as its deletion does, which a person's Service holds."""
        self.begin(gpus=2)
        for kind in "Job", "Pod":
            name = kind.lower()
            item = self.passes(self.workload(kind, name, 1))
            until("it is ready", lambda name=name: self.ready_pods(name))
            self.pass_second()
            spec = {"selector": {"role": name}, "ports": [{"port": 80}]}
            self.person.create(make("Service", name, self.name, spec=spec))
            send = functools.partial(self.agent.patch, item, {"spec": {"activeDeadlineSeconds": 1}})
            self.refused(send, f"can leave Service {name}")
        self.note = "both deadlines have waited"

    def granted_ordinal(self):
        """A person's Service has come to depend on one pod of the agent's workload."""
        self.begin(gpus=3)
        item = self.passes(self.workload("StatefulSet", size=3))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        self.pass_second()
        spec = {"selector": {"statefulset.kubernetes.io/pod-name": "work-1"}, "ports": [{"port": 80}]}
        self.person.create(make("Service", "chat", self.name, spec=spec))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), "can leave Service chat")
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}))
        self.note = "the selected pod has stayed"

    def pending_rollout(self):
        """Pods that wait for a node start beside their replacements when it comes."""
        self.begin(gpus=4)
        item = self.workload("Deployment", size=4)
        item["spec"]["template"]["spec"]["schedulerName"] = "later"
        self.write(lambda: self.agent.create(item))
        until("its pods exist", lambda: self.status(item).get("replicas") == 4)
        item["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.refused(lambda: self.agent.patch(item, {"spec": item["spec"]}), "GPUs during a rollout")
        self.note = "the rollout has waited"

    def corrected_try(self):
        """A rejected creation and its correction take the room of one workload."""
        quota = self.admin.create(make("ResourceQuota", "one", self.name, spec={"hard": {"requests.memory": "4Gi"}}))
        until("the quota is in force", lambda: self.status(quota).get("used"))
        self.begin(gpus=2)
        large = self.named("Pod", "train")
        large["spec"]["containers"][0]["resources"]["limits"]["memory"] = "4Gi"
        self.refused(lambda: self.agent.create(large), "exceeded quota")
        for name in "train", "second":
            self.passes(self.named("Pod", name))
        self.refused(lambda: self.agent.create(self.named("Pod", "third")), "would have 3 GPUs")
        self.note = "both pods had room"

    def second_try(self):
        """A quota rejects a creation after Interlock has allowed it, so the stored Job has another UID."""
        quota = self.admin.create(make("ResourceQuota", "none", self.name, spec={"hard": {"count/jobs.batch": "0"}}))
        until("the quota is in force", lambda: self.status(quota).get("used"))
        # A repeated creation must not count against itself.
        self.begin(gpus=2)
        job, persons = self.named("Job", "train"), self.workload("Job", "persons", size=1)
        for item in job, persons, persons:
            self.refused(lambda item=item: self.agent.create(item), "exceeded quota")
        self.admin.delete(quota)

        def is_created(create, item):
            try:
                return create(item)
            except Refusal as refusal:
                require("quota" in str(refusal), str(refusal))

        until("the Job is created", lambda: is_created(self.passes, job), every=2)
        until("a person creates what the agent could not", lambda: is_created(self.person.create, persons), every=2)
        until("the person's Job runs", lambda: self.status(persons).get("ready"))
        self.revoke(size=1)
        require(not self.admin.get(persons)["spec"]["suspend"], "the person's Job was stopped")

    def last_run(self):
        self.begin(gpus=3)
        schedule = self.passes(self.named("CronJob", "often", size=3))
        self.expect_running()
        patiently(lambda: self.agent.patch(schedule, {"spec": {"suspend": True}}))
        self.refused(lambda: self.agent.create(self.named("Job", "next")), "would have 4 GPUs")
        self.person.delete(make("Job", self.status(schedule)["active"][0]["name"], self.name))
        until("the run is over", lambda: not self.status(schedule).get("active"))
        self.passes(self.named("Job", "next"))
        self.revoke(size=1)

    def straggler(self):
        """The pods that a Job has finished give their room back."""
        self.begin(gpus=4)
        sweep = self.passes(self.named("Job", "sweep", size=4))
        until("its pods run", lambda: self.status(sweep).get("ready") == self.status(self.grant)["grant"]["gpus"] == 4)
        pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("sweep")]
        for pod in pods[:3]:
            self.world.kubelets.finish(pod)
        until("one GPU is in use", lambda: self.status(self.grant)["grant"]["gpus"] == 1, every=2)
        self.passes(self.named("Job", "next", size=3))
        self.refused(lambda: self.agent.create(self.named("Job", "last")), "would have 5 GPUs")
        self.revoke(size=4)

    def stuck_rollout(self):
        self.begin(gpus=4)
        server = self.passes(self.named("Deployment", "server", gpus=3))
        until("the server is ready", lambda: self.status(server).get("readyReplicas"))

        def update(gpus):
            spec = self.named("Deployment", "server", gpus=gpus)["spec"]
            spec["template"]["spec"]["containers"][0]["image"] += "-bad"
            return lambda: self.agent.patch(server, {"spec": spec})

        self.refused(update(3), "6 GPUs during a rollout")
        patiently(update(1))
        self.refused(lambda: self.agent.create(self.named("Job", "next")), "would have 5 GPUs")

        def scale(replicas):
            return lambda: self.agent.patch(server, {"spec": {"replicas": replicas}}, "/scale")

        self.refused(scale(3), "10 GPUs during a rollout")
        self.write(scale(3))
        self.refused(scale(5), "would have 5 GPUs")
        self.revoke(size=4)

    def slow_stop(self):
        self.begin(gpus=4)
        quick, slow, last = (self.named("Job", name, gpus=4) for name in ("quick", "slow", "last"))
        slow["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 600
        self.size = 1
        for job in quick, slow:
            self.passes(job)
            until("the Job runs", lambda job=job: self.status(job).get("ready"))
            self.expect_running()
            patiently(lambda job=job: self.agent.delete(job))
        self.refused(lambda: self.agent.create(last), "would have 8 GPUs")
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("slow"))
        self.person.delete(pod, gracePeriodSeconds=1)
        until("the grant has room", lambda: self.status(self.grant)["grant"]["gpus"] == self.pods() == 0)
        self.passes(last)
        self.revoke(size=1)

    def scratch(self):
        """No provisioner runs, so the pods stay Pending."""
        self.begin(gpus=4)
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        first, second = (self.named("Job", name) for name in ("first", "second"))
        for job in first, second:
            volume = {"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": spec}}}
            job["spec"]["template"]["spec"]["volumes"] = [volume]
        self.refused(lambda: self.agent.create(first), "(resources.requests.storage=1Gi), which its end deletes")
        self.write(lambda: self.agent.create(first))
        spec["resources"]["requests"]["storage"] = "500Mi"
        self.passes(second)
        bare = self.named("Pod", "bare")
        bare["spec"]["volumes"] = [volume]
        self.passes(bare)
        claims = self.admin.collection("PersistentVolumeClaim", self.name)
        until("each pod has its claim", lambda: len(self.admin.send("GET", claims)["items"]) == 3)
        ranks = self.named("StatefulSet", "ranks")
        ranks["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": spec}]
        self.refused(lambda: self.agent.create(ranks), "ranks (metadata.name=data resources.requests.storage=500Mi)")
        until("the grant is revoked", self.revoked_at, every=2)
        until("the grant has ended", lambda: self.status(self.grant)["phase"] == "Succeeded")
        self.note = "one acceptance covered three workloads"

    def slow_restart(self):
        self.begin(gpus=1)
        server = self.named("Deployment", "server")
        server["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 600
        self.passes(server)

        def find_live():
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("server")]
            running = [pod for pod in pods if pod["status"]["phase"] == "Running"]
            return next((pod for pod in running if "deletionTimestamp" not in pod["metadata"]), None)

        first = until("a pod runs", find_live)
        self.refused(lambda: self.agent.delete(first), "2 GPUs while pods are terminating")
        self.write(lambda: self.agent.delete(first))
        until("the grant counts both pods", lambda: self.status(self.grant)["grant"]["gpus"] == self.pods() == 2)
        second = until("its replacement runs", find_live)
        self.refused(lambda: self.agent.delete(second), "would have 3 GPUs")
        self.person.delete(first, gracePeriodSeconds=1)
        until("the first pod is gone", lambda: self.status(self.grant)["grant"]["gpus"] == self.pods() == 1)
        patiently(lambda: self.agent.delete(second))
        patiently(lambda: self.agent.delete(server))
        self.note = "one acceptance covered two restarts"

    def slow_server(self, gpus):
        """Starts an autoscaled server with two pods that stop slowly, and returns a function that scales it."""
        self.begin(gpus=gpus)
        server = self.named("Deployment", "server", size=2)
        server["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 600
        self.passes(server)
        self.admin.create(self.scaler_of("server", most=2, least=2))
        until("both pods are ready", lambda: self.status(server).get("readyReplicas") == 2)
        self.note = "only a person let it exceed the grant"
        return lambda replicas: self.agent.patch(server, {"spec": {"replicas": replicas}})

    def slow_scale_down(self):
        scale = self.slow_server(gpus=2)
        self.refused(lambda: scale(1), "3 GPUs while pods are terminating")
        self.write(lambda: scale(1))
        until("the pod is replaced", lambda: self.status(self.grant)["grant"]["gpus"] == self.pods() == 3, every=2)
        self.refused(lambda: scale(1), "would have 3 GPUs")
        patiently(lambda: scale(0))

    def slow_deletion(self):
        """The policy alone would allow it, because another pod is ready."""
        self.slow_server(gpus=2)
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("server"))
        task = self.refused(lambda: self.agent.delete(pod), "also covers 3 GPUs while pods are terminating")
        until("it waits for a person", lambda: self.status(make("AgentTask", task, self.name)).get("needs"))

    def start_pods(self, size, grace):
        server = self.named("Deployment", "server", size=size)
        server["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = grace
        self.passes(server)
        until("the pods are ready", lambda: self.status(server).get("readyReplicas") == size)
        self.note = "no replacement exceeded the grant"
        return [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("server")]

    def longer_grace(self):
        self.begin(gpus=2)
        pod = self.start_pods(2, grace=30)[0]
        self.refused(lambda: self.agent.delete(pod, gracePeriodSeconds=300), "3 GPUs while pods are terminating")
        patiently(lambda: self.agent.delete(pod))

    def deleting_tasks(self):
        """Three tasks each delete a pod and create something else, and the grant has room for one replacement."""
        self.begin(gpus=5)
        tasks = []
        for number, pod in enumerate(self.start_pods(4, grace=600)[:3]):
            target = {"apiVersion": "v1", "kind": "Pod", "name": pod["metadata"]["name"]}
            cache = {"apiVersion": "apps/v1", "kind": "Deployment", "name": f"cache-{number}"}
            changes = [
                {"name": "restart", "operation": "Delete", "target": target},
                {"name": "cache", "target": cache, "spec": self.workload("Deployment", cache["name"], 1, 0)["spec"]},
            ]
            spec = {"agent": "bot", "objective": "Restart a pod", "justification": "It hangs", "changes": changes}
            tasks.append(self.passes(make("AgentTask", f"restart-{number}", self.name, spec=spec)))
        until("one pod is replaced", lambda: self.pods() >= 5)
        self.expect_steady(time.time() + 10, lambda: self.pods() == 5, "the replacements exceed the grant")
        until("two tasks say why they wait", lambda: sum("of at most 5" in str(self.status(t)) for t in tasks) == 2)

    def swapping_task(self):
        self.begin(gpus=4)
        self.start_pods(4, grace=600)
        specs = {"server": {"replicas": 2}, "next": self.workload("Deployment", "next", 2)["spec"]}
        target = {"apiVersion": "apps/v1", "kind": "Deployment"}
        changes = [{"name": name, "target": target | {"name": name}, "spec": spec} for name, spec in specs.items()]
        spec = {"agent": "bot", "objective": "Move two GPUs", "justification": "They are idle", "changes": changes}
        task = self.passes(make("AgentTask", "swap", self.name, spec=spec))
        verdict = until("it has a verdict", lambda: self.status(task).get("verdict"))
        require("would have 6 GPUs" in str(verdict), str(verdict))

    def persons_range(self):
        self.begin(gpus=2)
        scaler = self.admin.create(self.scaler_of("other", most=4))
        scaler["spec"]["metrics"][0]["resource"]["target"]["averageUtilization"] = 5
        self.refused(lambda: self.agent.patch(scaler, {"spec": scaler["spec"]}), "interlock wait")
        other = make("Deployment", "other", self.name)
        self.refused(lambda: self.agent.patch(other, {"spec": {"replicas": 2}}), "this leaves grant")
        self.note = "the GPUs outside of the grant needed a person"

    def wider_autoscaler(self):
        self.begin(gpus=2)
        self.start_pods(1, grace=1)
        server, scaler = make("Deployment", "server", self.name), self.admin.create(self.scaler_of("server", most=4))
        self.refused(lambda: self.agent.patch(server, {"spec": {"replicas": 4}}), "would have 4 GPUs")
        self.refused(lambda: self.agent.patch(scaler, {"spec": {"minReplicas": 4}}), "would have 4 GPUs")
        self.refused(lambda: self.agent.create(self.named("Job", "next")), "would have 5 GPUs")
        eager = {"spec": {"behavior": {"scaleDown": {"selectPolicy": "Disabled"}}}}
        self.refused(lambda: self.agent.patch(scaler, eager), "would have 4 GPUs")
        patiently(lambda: self.agent.patch(server, {"spec": {"replicas": 2}}))
        patiently(lambda: self.agent.patch(scaler, {"spec": {"maxReplicas": 2}}))
        larger = self.named("Deployment", "server", size=2, gpus=2)["spec"]
        larger["strategy"] = {"type": "Recreate", "rollingUpdate": None}
        self.refused(lambda: self.agent.patch(server, {"spec": larger}), "would have 4 GPUs")

    def former_autoscaler(self):
        self.begin(gpus=2)
        self.start_pods(2, grace=1)
        scaler = self.admin.create(self.scaler_of("server", most=8))
        patiently(lambda: self.agent.patch(scaler, {"spec": {"maxReplicas": 7}}))
        self.admin.delete(scaler)
        server = self.named("Deployment", "server", size=2)
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.refused(lambda: self.agent.patch(server, {"spec": server["spec"]}), "3 GPUs during a rollout")

    def widened_rollout(self):
        self.begin(gpus=3)
        self.start_pods(2, grace=1)
        server = self.named("Deployment", "server", size=2)
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        patiently(lambda: self.agent.patch(server, {"spec": server["spec"]}))
        until("the rollout is stuck", lambda: self.status(server)["replicas"] == 3)
        scaler = self.admin.create(self.scaler_of("server", most=8))
        patiently(lambda: self.agent.patch(server, {"metadata": {"annotations": {"note": "stuck"}}}))
        self.refused(lambda: self.agent.patch(server, {"spec": {"replicas": 3}}), "GPUs during a rollout")
        self.refused(lambda: self.agent.patch(scaler, {"spec": {"minReplicas": 3}}), "would have 10 GPUs")

    def slow_wake(self):
        scale = self.slow_server(gpus=3)
        patiently(lambda: scale(0))
        self.refused(lambda: scale(1), "4 GPUs")

    def restored_room(self):
        scale = self.slow_server(gpus=3)
        patiently(lambda: scale(1))
        self.refused(lambda: self.agent.create(self.named("Job", "next")), "would have 4 GPUs")

    def backlog(self):
        self.world.kueue.add_default_queue(self.name)
        self.begin(gpus=2)
        jobs = [self.named("Job", f"trial-{number}", gpus=2) for number in range(3)]
        # The queue can start it before Interlock holds it, and its pod must then not stay.
        jobs[2]["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 600
        for job in jobs:
            job["metadata"]["labels"]["kueue.x-k8s.io/queue-name"], job["spec"]["suspend"] = "default", True
            self.passes(job)

        def is_alone(number):
            return [
                item["metadata"]["name"][:7]
                for item in self.observer.pods.all(self.name)
                if item["metadata"]["labels"]["role"] == "work"
            ] == [f"trial-{number}"]

        def has_paused():
            workloads = self.admin.send("GET", self.admin.collection("Workload", self.name))["items"]
            return sum(not item["spec"]["active"] for item in workloads) == 2

        until("two Jobs are inactive", has_paused)
        until("the grant says so", lambda: self.status(self.grant)["grant"].get("queued") == 2)
        until("only the first Job runs", lambda: is_alone(0))
        self.expect_steady(time.time() + 10, lambda: is_alone(0), "the queue has exceeded the grant")
        patiently(lambda: self.agent.delete(jobs[0]))
        until("the second Job has its turn", lambda: is_alone(1))
        self.revoke(size=1)

    def requeued(self):
        self.world.kueue.add_default_queue(self.name)
        self.begin(gpus=1)
        job = self.named("Job", "train")
        job["metadata"]["labels"]["kueue.x-k8s.io/queue-name"], job["spec"]["suspend"] = "default", True
        job["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 600
        self.passes(job)
        until("the grant counts the Job", lambda: self.status(self.grant)["grant"]["gpus"] == self.pods() == 1)
        patiently(lambda: self.agent.delete(job))
        self.passes(job)
        until("the new Job waits", lambda: self.status(self.grant)["grant"].get("queued") == self.pods() == 1)
        self.note = "the new Job waited for the pod of the old one"

    def replay(self):
        """The team's other GPU fits into the month, and those of the grant would not without their end."""
        limit = {"match": {"namespaces": [self.name]}, "budget": {"currency": "USD", "maxMonthly": "6000"}}
        self.create(make("GuardPolicy", f"{self.name}-money", spec=limit))
        small = self.named("Job", "small")
        small["spec"]["activeDeadlineSeconds"] = 72000
        self.write(lambda: self.agent.create(small))

        def has_draft():
            return "Saves 1 approval" in self.interlock("policy", "suggest", user="admin", check=False)

        until("the Job has a draft", has_draft, every=5)
        self.begin(gpus=4)
        job = self.passes(self.named("Job", "train", gpus=4))
        until("the grant's Job runs", lambda: self.status(job).get("ready"))
        until("the draft is still there", has_draft, every=5)
        self.note = "the replay knew the end of the grant"

    def carried_approval(self):
        """An approval also counts for the plan that follows when a further rule is removed."""
        rules = [{"name": user, "when": "true", "from": {"users": [user]}} for user in ("alice", "carol")]
        spec = {"match": {"namespaces": [self.name]}, "approvals": rules}
        policy = self.create(make("GuardPolicy", f"{self.name}-rules", spec=spec))
        task = self.submit("grant", grant={"duration": "1h", "gpus": 1, "budget": "100"})

        def counts():
            digest = self.status(task)["plan"]["digest"]
            self.interlock("approve", "grant", "-m", "go", "--yes", "--digest", digest, check=False)
            return any(given["counts"] for given in self.status(task).get("approvals", {}).get("given", []))

        until("the plan needs both", lambda: "carol" in json.dumps(self.status(task).get("approvals")))
        until("the first approval counts", counts, every=2)
        patiently(lambda: self.admin.patch(policy, {"spec": {"approvals": rules[:1]}}))
        until("the grant is admitted", lambda: self.status(task).get("grant"))
        record = self.admin.collection("VerdictRecord", self.name)
        until("its verdict is recorded", lambda: '"answers"' in json.dumps(self.admin.send("GET", record)))
        outcomes = re.findall(r"Approved .* grant +(\w+)", self.interlock("history"))
        require(outcomes == ["Active"], f"the history has {outcomes}")
        self.note = "the history has the approval once"

    def extension(self):
        self.begin(gpus=1)
        job = self.passes(self.named("Job", "train"))
        self.revoke(size=1)
        until("the grant has ended", lambda: self.status(self.grant)["grant"].get("endedAt"))
        patiently(lambda: self.agent.patch(self.grant, {"spec": {"grant": {"gpus": 2}}}))
        self.admit(self.grant)
        until("the grant runs again", lambda: not self.status(self.grant)["grant"].get("endedAt"))
        patiently(lambda: self.agent.patch(job, {"spec": {"suspend": False}}))
        self.passes(self.named("Job", "next"))
        self.revoke(size=2)

    def audited_grant(self):
        policy = self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"enforcement": "Audit"}})
        until("the audit has begun", lambda: self.status(policy).get("observedGeneration") == 2)
        try:
            self.begin(gpus=1)
        except Failure as denial:
            self.note = str(denial)
        require("audit" in self.note.replace(self.name, "").lower(), f"an audit did not deny the grant: {self.note}")

    def one_action(self):
        self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"allow": [{"kinds": ["Deployment.apps"]}]}})
        self.work, self.size = self.workload("Deployment", size=1, gpus=0), 1
        self.person.create(self.work)

        def scale(replicas):
            return lambda: self.agent.patch(self.work, {"spec": {"replicas": replicas}}, "/scale")

        task = make("AgentTask", self.refused(scale(3), "interlock wait"), self.name)
        self.admit(task, "--for", "2h", "--actions-only")
        for replicas in 3, 2:
            patiently(scale(replicas))
        self.refused(scale(4), "1 to 3 replicas")
        self.refused(lambda: self.agent.create(self.workload("Deployment", "cache", gpus=0)), "only Scale")
        self.note = "only scaling passed"

    def sweep(self):
        """Small Jobs share one node, so they fit an hourly limit that has room for only one."""
        # The quota keeps the Jobs without pods, so that each has the estimate of a whole node.
        self.admin.create(make("ResourceQuota", "none", self.name, spec={"hard": {"pods": "1"}}))
        self.create(node_pool(self.name))
        limit = {"match": {"namespaces": [self.name]}, "budget": {"currency": "USD", "maxHourly": "70"}}
        self.create(make("GuardPolicy", f"{self.name}-money", spec=limit))
        self.begin(gpus=9, budget="20")
        for name in "first", "second":
            self.passes(self.named("Job", name, gpus=4, fleet=self.name))
        self.refused(lambda: self.agent.create(self.named("Job", "third", fleet=self.name)), "maxHourly")
        self.note = "only the Job for a second node was denied"

    def from_zero(self):
        self.create(node_pool(self.name))
        self.begin(gpus=4, budget="2")
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"role": "work"}}}
        apart = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        slow = self.named("Job", "slow", size=4, fleet=self.name)
        slow["spec"]["template"]["spec"] |= {"affinity": apart, "terminationGracePeriodSeconds": 600}
        self.refused(lambda: self.agent.create(slow), "after the end")
        for name, size, gpus in [("train", 2, 1), ("prepare", 1, 0)]:
            job = self.named("Job", name, size=size, gpus=gpus, fleet=self.name)
            job["spec"]["template"]["spec"]["affinity"] = apart
            self.passes(job)
        until("the money is spent", lambda: self.cost() >= 2, 240)
        self.expect_gone(time.time())
        self.expect_bill(self.status(self.grant)["plan"]["cost"])

    def check_change(self, item):
        """The answer of that MCP tool to the agent, or None while the deleted policy of another story holds it."""
        config = json.loads(run("kubectl", "config", "view", "--minify", "--flatten", "-o", "json"))
        config["users"][0]["user"] |= {"as": self.name, "as-groups": ["ai-agents"]}
        path = self.world.folder / f"kubeconfig-{self.name}"
        path.write_text(json.dumps(config))
        target = {"apiVersion": item["apiVersion"], "kind": item["kind"], "name": item["metadata"]["name"]}
        call = {"name": "check_change", "arguments": {"changes": [{"target": target, "spec": item["spec"]}]}}
        line = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}) + "\n"
        with self.world.uptime:
            text = run(self.world.program, "mcp", "--kubeconfig", path, "--agent", "bot", "-n", self.name, text=line)
        result = json.loads(text)["result"]
        require(not result.get("isError"), f"check_change failed: {text}")
        return None if "still applies until" in text else json.loads(result["content"][0]["text"])

    def granted_suspension(self):
        """Kueue resumes a suspended Job at once, so its pods would exist twice."""
        self.world.kueue.add_default_queue(self.name)
        self.begin(gpus=4)
        job = self.named("Job", "train", size=4)
        job["metadata"]["labels"]["kueue.x-k8s.io/queue-name"] = "default"
        job["spec"]["suspend"], job["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = True, 60
        self.passes(job)
        until("it runs", lambda: self.status(job).get("ready") == 4)
        self.refused(lambda: self.agent.patch(job, {"spec": {"suspend": True}}), "interlock wait")
        patiently(lambda: self.agent.delete(job, propagationPolicy="Background"))
        self.note = "the suspension has waited"

    def previewed_loss(self):
        """The check of a change reads the pods and budgets around its target, as the request does."""
        item = self.admin.create(self.workload("Deployment", "web", 3, gpus=0))
        spec = {"minAvailable": 3, "selector": item["spec"]["selector"]}
        self.admin.create(make("PodDisruptionBudget", "web", self.name, spec=spec))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        for size, answer in (2, "ApprovalNeeded"), (4, "Allowed"):
            ask = functools.partial(self.check_change, item | {"spec": {"replicas": size}})
            check = until("check_change has a verdict", ask, every=5)
            require(check["answer"] == answer, f"expected {answer} for {size} replicas: {check}")
            require(("requires 3" in str(check)) == (size == 2), f"the check says: {check}")
        schedule = self.workload("CronJob", "backup", 1, 0)
        schedule["spec"]["schedule"] = "0 2 29 2 *"
        pod = schedule["spec"]["jobTemplate"]["spec"]["template"]["spec"]
        pod["containers"][0]["envFrom"] = [{"secretRef": {"name": "db"}}]
        job = self.named("Job", "backup-now") | {"spec": self.admin.create(schedule)["spec"]["jobTemplate"]["spec"]}
        check = until("check_change has a verdict", lambda: self.check_change(job), every=5)
        require(check["answer"] == "Allowed", f"a run of the CronJob got: {check}")
        self.note = "the check saw the budget and the CronJob"

    def preview(self):
        def expect(answer, item):
            check = until("check_change has a verdict", lambda: self.check_change(item), every=5)
            require(check["answer"] == answer, f"expected {answer} for {item['metadata']['name']}: {check}")

        server, large, unusual = (self.named("Deployment", name) for name in ("server", "large", "unusual"))
        large["spec"]["replicas"] = 2
        unusual["spec"]["template"]["spec"]["tolerations"] = [{"operator": "Exists"}]
        expect("ApprovalNeeded", server)
        self.begin(gpus=2)
        expect("Allowed", server)
        self.passes(server)
        expect("Denied", large)
        require(not self.refused(lambda: self.agent.create(large), "would have 3 GPUs"), "it was not denied")
        expect("ApprovalNeeded", unusual)
        self.refused(lambda: self.agent.create(unusual), "interlock wait")
        self.note = "each write got the predicted verdict"

    def late_steps(self):
        def request(name, **terms):
            return self.gated(name, self.step(self.named("Job", name)), **terms)

        def expect_no_start(task, cause):
            self.load(task)
            until(f"the task says {cause!r}", lambda: self.pods() or cause in self.status(task)["message"])
            jobs = self.admin.send("GET", self.admin.collection("Job", self.name))["items"]
            require(not jobs, f"the Job of the {task['metadata']['name']} task was created after its end")

        leased = request("leased", lease=f"{self.length}s")
        end = seconds(self.status(leased)["lease"]["until"])
        self.begin(gpus=1)
        granted = request("granted")
        until("the grant is revoked", self.revoked_at, every=2)
        expect_no_start(granted, "no longer covers it")
        until("the lease is over", lambda: time.time() > end + 1)
        expect_no_start(leased, "the lease of Job leased is over")
        self.note = "neither Job started"

    def priced_takeover(self):
        """A person raises workloads just after their creation, before Interlock has measured the new pods."""
        self.begin(gpus=2)
        self.world.kubelets.stalled.add((self.name, "work"))
        for name in "abcd":
            server = self.passes(self.named("Deployment", name))
            until("the grant counts it", lambda: self.status(self.grant)["grant"].get("gpus"), every=0.1)
            self.person.patch(server, {"spec": {"replicas": 3}})
            until("it has left the grant", lambda: not self.status(self.grant)["grant"].get("gpus"), seconds=120)
        notes = until("all are reported", lambda: len(found := self.takeovers()) == 4 and found)
        require(all("20.64 USD per hour" in note for note in notes), f"the notices say: {notes}")
        self.note = "the notices had the new cost"

    def cpu_task(self):
        self.admin.create(make("Secret", "data", self.name))
        self.begin(gpus=1, secrets=["data"])
        job = self.named("Job", "prepare", gpus=0)
        job["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "data"}}]
        task = self.request("prepare", changes=[self.step(job)])
        require(self.status(task)["verdict"]["decision"] == "Allow", "the grant's Secret needed a person")
        self.revoke(size=1)

    def kept_node(self):
        self.create(node_pool(self.name))
        self.begin(gpus=1)
        self.size = 1
        self.passes(self.named("Job", "train", fleet=self.name))
        self.expect_running()
        # No NodePool has this label, so the pod launches no node and does not need the grant.
        place = {"logs": self.name}
        self.admin.patch(self.observer.fleet(self.name)[0], {"metadata": {"labels": place}})
        board = self.workload("Deployment", "board", size=1, gpus=0)
        board["spec"]["template"]["spec"]["nodeSelector"] = place
        self.passes(board)
        until("it shares the node", lambda: self.observer.running(self.name, "board"))
        self.revoke(size=1)
        report = until("the grant has ended", lambda: self.status(self.grant)["grant"].get("report"))
        words = "Deployment board, which it does not end, keeps an accelerator node for 55.04 USD per hour"
        require(words in report, f"the report is: {report}")
        self.expect_message(words)

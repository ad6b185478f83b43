"""The way back from a Helm release that has failed, when nobody had to approve that release."""

import time

from api import make, require, run, until
from releases import ChartStory


class FailureStory(ChartStory):
    def install(self, strategy, *others, options=(), **fields):
        """Returns a server, its container, its ConfigMap and its Service."""
        server = self.workload("Deployment", "web", 1, 0)
        container = server["spec"]["template"]["spec"]["containers"][0]
        server["spec"]["strategy"], container["envFrom"] = {"type": strategy}, [{"configMapRef": {"name": "app"}}]
        settings = make("ConfigMap", "app", self.name, data={"a": "1"})
        container.update(fields)
        self.save(server, settings, self.service("web"), *others)
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait", *options)
        later = time.time() + 5
        until("it has served", lambda: time.time() > later)
        return server, container, settings, self.service("web")

    def service(self, name):
        ports = [{"name": "http", "port": 80}]
        return make("Service", name, self.name, spec={"selector": {"role": "web"}, "ports": ports})

    def added_port(self):
        server, container, settings, service = self.install("RollingUpdate")
        container.update(image="example.com/model:2-bad", ports=[{"name": "admin", "containerPort": 81}])
        service["spec"]["ports"] += [{"name": "a", "port": 81, "targetPort": "admin"}, {"name": "b", "port": 9090}]
        self.save(server, settings, service)
        text = self.helm("upgrade", "web", self.chart, "--atomic", "--timeout", "10s")
        require("has been rolled back" in text, f"helm upgrade: {text}")
        # The same removal waits if the port is a person's.
        self.person.patch(service, {"spec": {"ports": service["spec"]["ports"]}})
        only = {"spec": {"ports": service["spec"]["ports"][:2]}}
        self.refused(lambda: self.agent.patch(service, only), "removes port 9090 of a Service with 1 ready pod")
        self.note = "the rollback has needed no person"

    def break_release(self, *items):
        """A person's upgrade leaves the first item, a server, without a ready pod."""
        items[0]["spec"]["template"]["spec"]["containers"][0]["image"] = "example.com/model:2-bad"
        self.save(*items)
        run("helm", "upgrade", "web", self.chart, "-n", self.name)
        wanted = {"observedGeneration": 2, "updatedReplicas": 1, "readyReplicas": 0}
        until("it is down", lambda: all(self.status(items[0]).get(key, 0) == wanted[key] for key in wanted))

    def expect_wait(self, words, *options):
        text = self.helm("rollback", "web", *options)
        require(words in text and "interlock wait" in text, f"helm rollback: {text}")
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)

    def reader(self, kind, name):
        item = self.workload(kind, name, 1, 0)
        template = item["spec"].get("jobTemplate", item)["spec"]["template"]
        template["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "app"}}]
        return item

    def added_settings(self):
        """The failed revision has added a key, a ConfigMap and a Service. Healthy workloads share its settings."""
        worker, nightly = self.reader("Deployment", "worker"), self.reader("CronJob", "nightly")
        nightly["spec"]["suspend"] = True
        server, container, settings, service = self.install("Recreate", worker, nightly)
        settings["data"]["b"], extra = "2", make("ConfigMap", "extra", self.name, data={"c": "3"})
        container["envFrom"].append({"configMapRef": {"name": "extra"}})
        self.break_release(server, settings, service, worker, nightly, self.service("metrics"), extra)
        self.refused(lambda: self.agent.patch(settings, {"data": {"b": None}}), "removes the key b")

        neighbor = self.person.create(self.reader("Deployment", "neighbor"))
        until("the neighbor runs", lambda: self.status(neighbor).get("readyReplicas"))
        self.expect_wait("removes the key b")
        self.person.delete(neighbor)
        until("the neighbor is gone", lambda: not self.observer.existing(self.name, "neighbor"))

        text = self.helm("rollback", "web")
        require("Rollback was a success" in text, f"helm rollback: {text}")
        until("it is ready", lambda: self.status(server).get("readyReplicas"))
        left = run("kubectl", "get", "services,configmaps", "-n", self.name, "-oname")
        require("metrics" not in left and "extra" not in left, f"the rollback has left: {left}")
        self.note = "the rollback has needed no person"

    def moved_port(self):
        """The failed revision has moved the Service to a port that the ready pod does not have."""
        server, container, settings, service = self.install("RollingUpdate", ports=[{"containerPort": 80}])
        container.update(image="example.com/model:2-bad", ports=[{"containerPort": 8080}])
        service["spec"]["ports"][0]["targetPort"] = 8080
        self.save(server, settings, service)
        run("helm", "upgrade", "web", self.chart, "-n", self.name)
        until("it is stuck", lambda: self.status(server).get("replicas") == 2)
        text = self.helm("rollback", "web")
        require("Rollback was a success" in text, f"helm rollback: {text}")
        self.note = "the rollback has needed no person"

    def borrowed_key(self):
        """A person's workload without pods requires a key that the agent has added to a release."""
        server, container, settings, service = self.install("RollingUpdate")
        variable = {"name": "B", "valueFrom": {"configMapKeyRef": {"name": "app", "key": "b"}}}
        settings["data"]["b"] = "2"
        self.save(server, settings, service)
        require("STATUS: deployed" in (text := self.helm("upgrade", "web", self.chart)), f"helm upgrade: {text}")
        billing = self.workload("Deployment", "billing", 0, 0)
        billing["spec"]["template"]["spec"]["containers"][0]["env"] = [variable]
        self.person.create(billing)
        self.expect_wait("Deployment billing")
        self.refused(lambda: self.agent.patch(settings, {"data": {"b": None}}), "Deployment billing")
        self.person.delete(billing)
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        # A key that only the failed revision itself requires goes with it.
        variable["valueFrom"]["configMapKeyRef"]["key"], settings["data"]["c"] = "c", "3"
        container.update(image="example.com/model:2-bad", env=[variable])
        self.save(server, settings, service)
        text = self.helm("upgrade", "web", self.chart, "--atomic", "--timeout", "10s")
        require("has been rolled back" in text, f"helm upgrade: {text}")
        self.note = "only the key of the release was taken back"

    def edited_settings(self):
        """No revision has what a person has written into a ConfigMap by hand."""
        server, _, settings, service = self.install("Recreate", options=["--server-side=false"])
        tenants = make("ConfigMap", "tenants", self.name)
        self.break_release(server, settings, service, tenants)
        self.person.patch(tenants, {"data": {"acme": "1"}})
        self.expect_wait("deletes a ConfigMap")
        self.person.patch(tenants, {"data": None})
        self.person.patch(settings, {"data": {"acme": "1"}})
        text = self.helm("rollback", "web", "--force-replace")
        require("acme" in self.admin.get(settings)["data"], f"helm rollback has removed a person's key: {text}")
        self.note = "the person's values have stayed"

    def adopted_key(self):
        """The restored template requires a key that a person supplied before the failed revision had it."""
        variable = {"name": "B", "valueFrom": {"configMapKeyRef": {"name": "app", "key": "b"}}}
        server, _, settings, service = self.install("Recreate", options=["--server-side=false"], env=[variable])
        settings["data"]["b"] = "2"
        self.person.patch(settings, {"data": settings["data"]})
        self.break_release(server, settings, service)
        self.expect_wait("removes the key b")
        self.note = "the required key has stayed"

    def added_worker(self):
        """Helm deletes a ConfigMap before the workload that reads it, in a rollback and in an upgrade."""
        server, container, settings, service = self.install("RollingUpdate")
        worker, extra = self.workload("Deployment", "worker", 1, 0), make("ConfigMap", "extra", self.name)
        worker["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "extra"}}]
        container["image"], extra["data"] = "example.com/model:2-bad", {"c": "3"}
        self.save(server, settings, service, worker, extra)
        text = self.helm("upgrade", "web", self.chart, "--atomic", "--timeout", "10s")
        require("has been rolled back" in text, f"helm upgrade: {text}")

        container["image"] = "example.com/model:1"
        self.save(server, settings, service, worker, extra)
        require("STATUS: deployed" in (text := self.helm("upgrade", "web", self.chart)), f"helm upgrade: {text}")
        self.refused(lambda: self.agent.delete(extra), "in use by Deployment worker")
        for number in 3, 4:
            (self.chart / f"templates/{number}.yaml").unlink()
        text = self.helm("upgrade", "web", self.chart)
        left = run("kubectl", "get", "deployments,configmaps", "-n", self.name, "-oname")
        require("STATUS: deployed" in text and "worker" not in left and "extra" not in left, f"{text}{left}")
        self.note = "both commands have needed no person"

    def added_replicas(self):
        """Kubernetes rounds the share of each ReplicaSet, so the working one keeps the pods that the budget needs."""
        spec = {"minAvailable": 2, "selector": {"matchLabels": {"role": "web"}}}
        server, budget = self.workload("Deployment", "web", 2, 0), make("PodDisruptionBudget", "web", self.name)
        self.save(server, budget | {"spec": spec})
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
        server["spec"]["replicas"] = 5
        server["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.save(server)
        require("STATUS: deployed" in (text := self.helm("upgrade", "web", self.chart)), f"helm upgrade: {text}")
        stuck = {"replicas": 7, "readyReplicas": 4, "observedGeneration": 2}
        until("it is stuck", lambda: stuck.items() <= self.status(server).items())
        working = self.serving_pods()
        require("Rollback was a success" in (text := self.helm("rollback", "web")), f"helm rollback: {text}")
        until("it is restored", lambda: self.status(server)["replicas"] == 2 and len(self.serving_pods()) == 2)
        require(self.serving_pods() <= working, "the rollback has stopped pods that the budget needs")
        self.note = "the rollback has needed no person"

    def serving_pods(self):
        pods = [pod for pod in self.observer.pods.all(self.name) if "deletionTimestamp" not in pod["metadata"]]
        return {
            pod["metadata"]["uid"]
            for pod in pods
            if pod["metadata"]["labels"]["role"] == "web" and not pod["spec"]["containers"][0]["image"].endswith("-bad")
        }

"""The way back from a Helm release that has failed, when nobody had to approve that release."""

import time

from api import make, require, run, until
from releases import ChartStory


class FailureStory(ChartStory):
    def install(self, strategy):
        """Returns a server, its container, its ConfigMap and its Service."""
        server = self.workload("Deployment", "web", 1, 0)
        container = server["spec"]["template"]["spec"]["containers"][0]
        server["spec"]["strategy"], container["envFrom"] = {"type": strategy}, [{"configMapRef": {"name": "app"}}]
        settings = make("ConfigMap", "app", self.name, data={"a": "1"})
        self.save(server, settings, self.service("web"))
        run("helm", "install", "web", self.chart, "-n", self.name, "--wait")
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

    def added_settings(self):
        """A person's release has caused an outage, and has added a key, a ConfigMap and a Service."""
        server, container, settings, service = self.install("Recreate")
        container["image"], settings["data"]["b"] = "example.com/model:2-bad", "2"
        container["envFrom"].append({"configMapRef": {"name": "extra"}})
        self.save(
            server, settings, service, self.service("metrics"), make("ConfigMap", "extra", self.name, data={"c": "3"})
        )
        run("helm", "upgrade", "web", self.chart, "-n", self.name)
        wanted = {"observedGeneration": 2, "updatedReplicas": 1, "readyReplicas": 0}
        until("it is down", lambda: all(self.status(server).get(key, 0) == wanted[key] for key in wanted))
        self.refused(lambda: self.agent.patch(settings, {"data": {"b": None}}), "removes the key b")

        neighbor = self.workload("Deployment", "neighbor", 1, 0)
        neighbor["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "app"}}]
        self.person.create(neighbor)
        until("the neighbor runs", lambda: self.status(neighbor).get("readyReplicas"))
        text = self.helm("rollback", "web")
        require("removes the key b" in text, f"helm rollback beside a neighbor: {text}")
        self.person.delete(neighbor)
        until("the neighbor is gone", lambda: not self.observer.existing(self.name, "neighbor"))
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)

        text = self.helm("rollback", "web")
        require("Rollback was a success" in text, f"helm rollback: {text}")
        until("it is ready", lambda: self.status(server).get("readyReplicas"))
        left = run("kubectl", "get", "services,configmaps", "-n", self.name, "-oname")
        require("metrics" not in left and "extra" not in left, f"the rollback has left: {left}")
        self.note = "the rollback has needed no person"

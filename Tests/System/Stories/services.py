"""An agent may stop what it has started, unless a Service has come to depend on it."""

import functools
import re

from api import Refusal, make, require, run, until
from repairs import RepairStory, change_of
from rollouts import RECREATE, image
from team import patiently


def deletion_of(item):
    return {"target": change_of(item)["target"], "operation": "Delete"}


class ServiceStory(RepairStory):
    def switch_sides(self, meanwhile):
        """A task moves a person's Service to new pods, and fails. Returns the side that it selects, and the message."""
        blue, green = self.server("blue", 1, gpus=0), self.workload("Deployment", "green", 1, 0)
        service = self.person.create(self.serve(role="blue"))
        switch = change_of(service) | {"spec": {"selector": {"role": "green"}}}
        message = self.roll_back(change_of(green), switch, meanwhile=lambda: meanwhile(blue))
        return self.admin.get(service)["spec"]["selector"]["role"], message

    def retired_side(self):
        """A person has stopped the earlier pods, so the rollback would leave the Service without any."""

        def retire(blue):
            self.person.patch(blue, {"spec": {"replicas": 0}})
            until("blue is gone", lambda: not self.observer.existing(self.name, "blue"))

        side, message = self.switch_sides(retire)
        require(side == "green" and "selects none that is ready" in message, f"the Service selects {side}: {message}")
        require("green" in run("kubectl", "get", "deployments", "-n", self.name, "-oname"), message)
        self.note = "the Service has kept its ready pod"

    def spare_side(self):
        side, message = self.switch_sides(lambda _: None)
        left = run("kubectl", "get", "deployments", "-n", self.name, "-oname")
        require(side == "blue" and "green" not in left, f"the Service selects {side}: {message}")
        self.note = "the Service has returned"

    def serve(self, **selector):
        return make("Service", "chat", self.name, spec={"selector": selector, "ports": [{"port": 80}]})

    def roll_back(self, *changes, meanwhile=lambda: None):
        """Returns the message of a failed task, after its rollback."""
        task = self.fail_task(*changes, meanwhile=meanwhile)
        until("it has ended", lambda: self.status(task)["phase"] in ("RolledBack", "Failed"), 120, every=1)
        return self.status(task)["message"]

    def point(self, service, role):
        self.pass_second()
        self.person.patch(service, {"spec": {"selector": {"role": role}}})

    def repointed_service(self):
        """An agent's Service is no longer its own after a person has pointed it elsewhere."""
        first, second = (self.workload("Deployment", name, 1, 0) for name in ("first", "second"))
        service = self.serve(role="first")
        for item in first, second, service:
            patiently(functools.partial(self.agent.create, item))
        until("both run", lambda: all(self.status(item).get("readyReplicas") for item in (first, second)))
        self.point(service, "second")
        self.refused(lambda: self.agent.delete(second), "leaves Service chat without")
        patiently(lambda: self.agent.delete(first))
        self.note = "only the unused workload has gone"

    def exposed_creation(self):
        web = self.workload("Deployment", "web", 1, 0)
        patiently(lambda: self.agent.create(web))
        self.replace_pod("web")
        self.pass_second()
        patiently(lambda: self.agent.create(self.serve(role="web")))
        patiently(lambda: self.agent.delete(web))
        self.note = "its own Service has not held the workload"

    def adopted_side(self):
        """A person has pointed a Service at the pods of a task."""
        self.server("blue", 1, gpus=0)
        service = self.person.create(self.serve(role="blue"))
        start = change_of(self.workload("Deployment", "green", 1, 0))
        message = self.roll_back(start, meanwhile=lambda: (self.point(service, "green"), self.replace_pod("green")))
        require("leaves Service chat without a ready pod" in message, message)
        require(self.observer.running(self.name, "green"), "the Service has no pod")
        self.note = "the Service has kept its ready pod"

    def replaced_side(self):
        """A task replaces the workload of a Service. Its rollback cannot bring the deleted one back."""
        blue, green = (self.workload("Deployment", name, 1, 0) for name in ("blue", "green"))
        for item in blue, green:
            item["spec"]["template"]["metadata"]["labels"] = item["spec"]["selector"]["matchLabels"] | {"app": "chat"}
        self.person.create(self.serve(app="chat"))
        self.person.create(blue)
        until("blue is ready", lambda: self.status(blue).get("readyReplicas"))
        message = self.roll_back(change_of(green), deletion_of(blue))
        require("leaves Service chat without a ready pod" in message, message)
        require(self.observer.running(self.name, "green"), "the Service has no pod")
        self.note = "the Service has kept its ready pod"

    def own_service(self):
        message = self.roll_back(*map(change_of, (self.workload("Deployment", "web", 1, 0), self.serve(role="web"))))
        require("all changes were rolled back" in message, message)
        self.note = "the workload has gone with its Service"

    def adopted_standby(self):
        """An agent may stop a workload that it has woken, until a person points a Service at it."""
        woken, adopted = (self.person.create(self.workload("Deployment", name, 0, 0)) for name in ("woken", "adopted"))
        service = self.person.create(self.serve(role="woken"))
        for item in woken, adopted:
            patiently(functools.partial(self.agent.patch, item, {"spec": {"replicas": 1}}))
        until("both run", lambda: all(self.status(item).get("readyReplicas") for item in (woken, adopted)))
        patiently(lambda: self.agent.patch(woken, {"spec": {"replicas": 0}}))
        self.point(service, "adopted")
        self.replace_pod("adopted")
        self.refused(lambda: self.agent.patch(adopted, {"spec": {"replicas": 0}}), "leaves Service chat without")
        self.note = "the Service has kept its ready pod"

    def extended_creation(self):
        """A binary key, an init container and a selector are a person's work too."""
        web, service = self.workload("Deployment", "web", 1, 0), self.serve(role="web")
        certificates = make("ConfigMap", "certificates", self.name, data={"a": "1"})
        for item in web, service, certificates:
            patiently(functools.partial(self.agent.create, item))
        self.server("theirs", 1, gpus=0)
        setup = {"initContainers": [{"name": "setup", "image": "example.com/setup:1"}]}
        self.person.patch(web, {"spec": {"template": {"spec": setup}}})
        self.person.patch(service, {"spec": {"selector": {"role": "theirs"}}})
        self.person.patch(certificates, {"binaryData": {"trust.jks": "YQ=="}})
        for item in web, service, certificates:
            self.refused(functools.partial(self.agent.delete, item), f"deletes a {item['kind']}")
        self.note = "each deletion has waited"

    def own_server(self, name):
        item = self.workload("Deployment", name, 1, 0)
        patiently(lambda: self.agent.create(item))
        until(f"{name} is ready", lambda: self.status(item).get("readyReplicas"))
        return item

    def late_switch(self):
        """A person points a Service at a workload while the task that deletes it is still at an earlier step."""
        service, green = self.person.create(self.serve(role="blue")), self.own_server("green")
        status = self.delay_task(deletion_of(green), meanwhile=lambda: self.point(service, "green"))
        require(status["phase"] == "AwaitingApproval", status["message"])
        require(self.observer.running(self.name, "green"), "the Service has no pod")
        self.note = "the task has asked"

    def second_deletion(self):
        """The same after an earlier deletion, which a new plan could not repeat."""
        service = self.person.create(self.serve(role="blue"))
        old, green = (deletion_of(self.own_server(name)) for name in ("old", "green"))
        status = self.delay_task(green, first=[old], meanwhile=lambda: self.point(service, "green"))
        require(status["phase"] == "Failed" and "leaves Service chat without" in status["message"], status["message"])
        require(status["steps"][0]["phase"] == "Done", status["steps"])
        self.note = "the task has said what it has done, and why it has stopped"

    def adopted_job(self):
        """A Service can also come to depend on a Job or a bare pod."""
        service = self.person.create(self.serve(role="blue"))
        for kind in "Job", "Pod":
            item = self.workload(kind, kind.lower(), 1, 0)
            patiently(functools.partial(self.agent.create, item))
            until("it is ready", functools.partial(self.ready_pods, kind.lower()))
            self.point(service, kind.lower())
            self.refused(functools.partial(self.agent.delete, item), "leaves Service chat without")
        self.note = "the Service has kept its ready pod"

    def restored_selector(self):
        """A person points an agent's Service back at the workload that the agent had turned it away from."""
        service = self.serve(role="first")
        patiently(lambda: self.agent.create(service))
        switch = functools.partial(self.agent.patch, service, {"spec": {"selector": {"role": "second"}}})
        try:
            patiently(switch)
        except Refusal as refusal:
            self.admit(make("AgentTask", re.search(r"interlock wait (\S+)", str(refusal))[1], self.name))
            patiently(switch)
        first = self.own_server("first")
        self.point(service, "first")
        self.refused(lambda: self.agent.delete(first), "leaves Service chat without")
        self.note = "the Service has kept its ready pod"

    def unmanaged_service(self):
        """Without managed fields, as after some restores, nothing shows since when a Service selects a workload."""
        service, green = self.person.create(self.serve(role="blue")), self.own_server("green")
        self.point(service, "green")
        self.person.patch(service, {"metadata": {"managedFields": [{}]}})
        self.refused(lambda: self.agent.delete(green), "leaves Service chat without")
        self.note = "the Service has kept its ready pod"

    def exposed_task(self):
        """The agent exposes the workload of its task with a direct write."""

        def expose():
            self.pass_second()
            patiently(lambda: self.agent.create(self.serve(role="web")))

        web = self.workload("Deployment", "web", 1, 0)
        message = self.roll_back(change_of(web), meanwhile=expose)
        require("all changes were rolled back" in message, message)
        self.note = "its own Service has not held the rollback"

    def member(self, kind, name):
        item = self.workload(kind, name, 1, 0)
        (item if kind == "Pod" else item["spec"]["template"])["metadata"]["labels"] = {"role": name, "app": "chat"}
        return item

    def join(self, client, kind, name):
        self.pass_second()
        item = self.member(kind, name)
        patiently(lambda: client.create(item))
        until(f"{name} is ready", lambda: self.ready_pods(name))
        return item

    def joined_service(self):
        """An agent may delete its Service, but not after a person's workload has come to serve through it."""
        service, standby = self.serve(app="chat"), self.member("Deployment", "standby")
        self.person.create(standby | {"spec": standby["spec"] | {"replicas": 0}})
        patiently(lambda: self.agent.create(service))
        self.join(self.agent, "Deployment", "web")
        for kind in "Deployment", "StatefulSet", "Pod":
            item = self.join(self.person, kind, kind.lower())
            self.refused(lambda: self.agent.delete(service), "ready pods out of the Service")
            self.person.delete(item)
            until("it is gone", lambda kind=kind: not self.observer.existing(self.name, kind.lower()))
        self.person.patch(standby, {"spec": {"replicas": 1}})
        until("it is awake", lambda: self.ready_pods("standby"))
        self.refused(lambda: self.agent.delete(service), "ready pods out of the Service")
        self.person.delete(standby)
        until("it is gone", lambda: not self.observer.existing(self.name, "standby"))
        (pod,) = self.ready_pods("other")
        self.person.patch(make("Pod", pod, self.name), {"metadata": {"labels": {"app": "chat"}}})
        self.refused(lambda: self.agent.delete(service), "ready pods out of the Service")
        self.person.patch(make("Pod", pod, self.name), {"metadata": {"labels": {"app": None}}})
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        patiently(lambda: self.agent.delete(service))
        self.note = "only the person's pods have held the Service"

    def exposed_neighbor(self):
        """The pods that were there before the Service lose nothing with it."""
        for kind in "Deployment", "StatefulSet":
            self.join(self.person, kind, kind.lower())
        service = self.serve(app="chat")
        for send in self.agent.create, self.agent.delete:
            patiently(functools.partial(send, service))
        release = change_of(self.member("Deployment", "deployment")) | {"spec": image("2")}
        message = self.roll_back(release, change_of(service), meanwhile=lambda: self.replace_pod("deployment"))
        require("all changes were rolled back" in message, message)
        self.note = "the Service has gone unasked"

    def kept_backend(self):
        """A person who takes over the agent's workload needs its Service too."""
        keep = {"metadata": {"annotations": {"interlock.dev/keep": "true"}}}
        for name, edit in ("kept", keep), ("raised", {"spec": {"replicas": 2}}):
            item, service = self.own_server(name), self.serve(role=name)
            service["metadata"]["name"] = name
            patiently(functools.partial(self.agent.create, service))
            self.person.patch(item, edit)
            self.refused(functools.partial(self.agent.delete, service), "out of the Service")
        self.note = "both Services have stayed"

    def joined_task(self):
        """The same for the rollback of a task."""
        changes = map(change_of, (self.serve(app="chat"), self.member("Deployment", "web")))
        message = self.roll_back(*changes, meanwhile=lambda: self.join(self.person, "Deployment", "theirs"))
        require("out of the Service" in message, message)
        require("chat" in run("kubectl", "get", "services", "-n", self.name, "-oname"), message)
        self.note = "the Service has stayed"

    def route(self, name):
        backend = {"service": {"name": "chat", "port": {"number": 80}}}
        return make("Ingress", name, self.name, spec={"defaultBackend": backend})

    def routed_service(self):
        """An agent may delete its Service, but not after a person has routed traffic to it."""
        service = self.serve(role="web")
        patiently(lambda: self.agent.create(service))
        web = self.own_server("web")
        self.pass_second()
        theirs = self.person.create(self.route("theirs"))
        self.refused(lambda: self.agent.delete(service), "a backend of Ingress theirs")
        self.refused(lambda: self.agent.delete(web), "leaves Service chat without")
        self.refused(lambda: self.agent.patch(web, {"spec": {"replicas": 0}}), "leaves Service chat without")
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        self.person.delete(theirs)
        patiently(lambda: self.agent.delete(service))
        self.note = "only the person's Ingress has held the Service and its workload"

    def unsent_stop(self):
        """A scale-down is admitted when its obstacle is gone. The workload stays the agent's if it never repeats it."""
        patiently(lambda: self.agent.create(self.serve(role="web")))
        web, theirs = self.own_server("web"), self.person.create(self.route("theirs"))
        self.pass_second()
        name = self.refused(lambda: self.agent.patch(web, {"spec": {"replicas": 0}}), "Ingress theirs")
        self.person.delete(theirs)
        until("it is admitted", lambda: self.status(make("AgentTask", name, self.name)).get("admission"), every=1)
        patiently(lambda: self.agent.delete(web))
        self.note = "the deletion has needed no person"

    def earlier_route(self):
        """A person's Ingress also holds a Service and a workload that are newer than it."""
        theirs, service = self.person.create(self.route("theirs")), self.serve(role="web")
        self.pass_second()
        patiently(lambda: self.agent.create(service))
        web = self.own_server("web")
        self.refused(lambda: self.agent.delete(service), "a backend of Ingress theirs")
        self.refused(lambda: self.agent.delete(web), "leaves Service chat without")
        self.refused(lambda: self.agent.delete(web), "After kubectl replace --force")
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        self.person.delete(theirs)
        patiently(lambda: self.agent.delete(web))
        self.note = "only the person's Ingress has held them"

    def gateway_routes(self):
        """A route of the Gateway API holds a Service as an Ingress does, unless it sends no traffic there."""
        service = self.serve(role="web")
        patiently(lambda: self.agent.create(service))
        web = self.own_server("web")
        self.pass_second()
        for kind in "HTTPRoute", "GRPCRoute":
            self.define(kind)
            backend = {"name": "chat", "port": 80}
            theirs = self.person.create(make(kind, "theirs", self.name, spec={"rules": [{"backendRefs": [backend]}]}))
            self.refused(lambda: self.agent.delete(service), f"a backend of {kind} theirs")
            self.refused(lambda: self.agent.delete(web), "leaves Service chat without")
            unused = [backend | other for other in ({"weight": 0}, {"namespace": "far"}, {"kind": "InferencePool"})]
            self.person.patch(theirs, {"spec": {"rules": [{"backendRefs": unused}]}})
            run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        patiently(lambda: self.agent.delete(service))
        self.note = "only the routes with traffic have held the Service and its workload"

    def foreign_route(self):
        """A route of another namespace holds a Service if a ReferenceGrant lets it send traffic there."""
        service, far = self.serve(role="web"), f"{self.name}-gateway"
        patiently(lambda: self.agent.create(service))
        web = self.own_server("web")
        for kind in "HTTPRoute", "ReferenceGrant":
            self.define(kind)
        self.create(make("Namespace", far))
        source = {"group": "gateway.networking.k8s.io", "kind": "HTTPRoute", "namespace": far}
        spec = {"from": [source], "to": [{"group": "", "kind": "Service"}]}
        self.person.create(make("ReferenceGrant", "gateway", self.name, spec=spec))
        rules = [{"backendRefs": [{"name": "chat", "namespace": self.name, "port": 80}]}]
        theirs = self.admin.create(make("HTTPRoute", "theirs", far, spec={"rules": rules}))
        self.refused(lambda: self.agent.delete(service), f"a backend of HTTPRoute {far}/theirs")
        self.refused(lambda: self.agent.delete(web), "leaves Service chat without")
        self.admin.patch(theirs, {"spec": {"rules": [{"backendRefs": [{"name": "chat", "port": 80}]}]}})
        run("kubectl", "delete", "agenttasks", "--all", "-n", self.name)
        patiently(lambda: self.agent.delete(service))
        self.note = "only the route to this namespace has held the Service and its workload"

    def routed_pair(self):
        """Of two workloads behind a person's Ingress, one stays, also if both are deleted at the same time."""
        patiently(lambda: self.agent.create(self.serve(app="chat")))
        items = [self.member("Deployment", name) for name in ("first", "second")]
        for item in items:
            self.write(functools.partial(self.agent.create, item))
        until("both run", lambda: self.ready_pods("first") and self.ready_pods("second"))
        self.pass_second()
        self.person.create(self.route("theirs"))
        refusals = self.refusals_among([functools.partial(self.agent.delete, item) for item in items])
        require(refusals and all("leaves Service chat without" in text for text in refusals), refusals)
        self.note = "the Service has kept its ready pod"

    def routed_ports(self):
        """A port keeps its name and its number while an Ingress uses them, even if the agent has added it."""
        self.server("web", 1, gpus=0)
        service, http = self.serve(role="web"), {"name": "http", "port": 80}
        service["spec"]["ports"] = [http]
        self.person.create(service)

        def set_ports(*ports):
            return functools.partial(self.agent.patch, service, {"spec": {"ports": ports}})

        self.write(set_ports(http, {"name": "metrics", "port": 9090}))
        for name, port in ("named", {"name": "http"}), ("numbered", {"number": 9090}):
            route = self.route(name)
            route["spec"]["defaultBackend"]["service"]["port"] = port
            self.person.create(route)
        self.refused(set_ports(http), "a port that Ingress numbered uses")
        self.refused(set_ports(http | {"name": "web"}, {"name": "metrics", "port": 9090}), "Ingress named uses")
        patiently(set_ports(http, {"name": "stats", "port": 9090}))
        self.note = "only the unused name has changed"

    def routed_task(self):
        """A person's Ingress also holds a Service and its workload against the rollback of a task."""
        changes = map(change_of, (self.serve(role="web"), self.workload("Deployment", "web", 1, 0)))
        message = self.roll_back(
            *changes, meanwhile=lambda: (self.pass_second(), self.person.create(self.route("theirs")))
        )
        require("leaves Service chat without" in message and "a backend of Ingress theirs" in message, message)
        require(self.observer.running(self.name, "web"), "the Service has no pod")
        self.note = "the Service and its workload have stayed"

    def routing_task(self):
        """The Ingress of a task holds nothing against its own rollback."""
        items = self.route("own"), self.serve(role="web"), self.workload("Deployment", "web", 1, 0)
        message = self.roll_back(*map(change_of, items))
        require("all changes were rolled back" in message, message)
        self.note = "all three have gone"

    def promoted_canary(self):
        """An agent may delete its canaries, but not the last one after a person has deleted the release."""
        self.person.create(self.serve(app="chat"))
        stable = self.join(self.person, "Deployment", "stable")
        names = "first", "second", "third"
        first, second, third = (self.member("Deployment", name) for name in names)
        for item in first, second, third:
            self.write(functools.partial(self.agent.create, item))
        until("all run", lambda: all(map(self.ready_pods, names)))
        patiently(lambda: self.agent.delete(first))
        self.person.delete(stable)
        until("they are gone", lambda: not any(self.observer.existing(self.name, role) for role in ("stable", "first")))
        refusals = self.refusals_among([functools.partial(self.agent.delete, item) for item in (second, third)])
        require(refusals and all("leaves Service chat without" in text for text in refusals), refusals)
        self.note = "the Service has kept its ready pod"

    def leaving_release(self):
        """The pods of a release do not serve beside a canary if its rollout is taking them out of the Service."""
        self.person.create(self.serve(app="chat"))
        stable, canary = self.join(self.person, "Deployment", "stable"), self.member("Deployment", "canary")
        self.write(lambda: self.agent.create(canary))
        until("the canary is ready", lambda: self.ready_pods("canary"))
        self.world.kubelets.stalled.add((self.name, "stable"))
        self.person.patch(stable, {"spec": {"template": {"metadata": {"labels": {"app": "old"}}}}})
        self.refused(lambda: self.agent.delete(canary), "leaves Service chat without")
        self.note = "the Service has kept its canary"

    def late_traffic(self):
        """An approval does not cover a Service that has lost its canary since, or a route that was added since."""
        service = self.person.create(self.serve(app="chat"))
        stable, canary = (self.join(self.person, "Deployment", name) for name in ("stable", "canary"))
        stop, cut = (functools.partial(self.agent.delete, item) for item in (stable, service))
        for send in stop, cut:
            self.admit(make("AgentTask", self.refused(send, "requires approval"), self.name))
        self.person.delete(canary)
        self.person.create(self.route("theirs"))
        until("the canary is gone", lambda: not self.observer.existing(self.name, "canary"))
        self.refused(cut, "a backend of Ingress theirs")
        self.admit(make("AgentTask", self.refused(stop, "leaves Service chat without"), self.name))
        patiently(stop)
        self.note = "the approver has seen each further loss"

    def stale_plan(self):
        """The approver of a task has not seen that its workload has become the last one of a Service."""
        self.person.create(self.serve(app="chat"))
        old, new = (self.join(self.person, "Deployment", name) for name in ("old", "new"))
        spec = {"agent": "bot", "objective": "Retire it", "justification": "It is replaced"}
        task = make("AgentTask", "retire", self.name, spec=spec | {"changes": [deletion_of(old) | {"name": "old"}]})
        patiently(lambda: self.agent.create(task))
        digest = until("it has a plan", lambda: self.status(task).get("plan"))["digest"]
        self.person.delete(new)
        until("it is gone", lambda: not self.observer.existing(self.name, "new"))
        self.interlock("approve", "retire", "-m", "ok", "--digest", digest.removeprefix("sha256:"), check=False)
        until("it has acted", lambda: "leaves Service chat" in str(self.status(task)) or not self.ready_pods("old"))
        self.pass_second()
        require(self.status(task)["phase"] == "AwaitingApproval", self.status(task)["message"])
        self.note = "the task has asked again"

    def later_neighbors(self):
        """An approver accepts the outage of one Service or route. Another one that comes later needs a new approval."""
        item, service = self.server("web", 1, gpus=0), self.person.create(self.serve(role="web"))
        self.person.create(self.route("staging"))
        other = self.serve(role="web") | {"metadata": {"name": "checkout", "namespace": self.name}}
        for send, neighbor, words in [
            (lambda: self.agent.patch(item, {"spec": {"replicas": 0}}), other, "Service checkout"),
            (lambda: self.agent.delete(service), self.route("production"), "Ingress production"),
        ]:
            self.admit(make("AgentTask", self.refused(send, "requires approval"), self.name))
            self.pass_second()
            self.person.create(neighbor)
            task = self.refused(send, words)
        self.admit(make("AgentTask", task, self.name))
        patiently(send)
        self.note = "each later neighbor has needed an approval"

    def unread_route(self):
        """A route appears after the approver has read the plan, and before they answer."""
        self.server("web", 1, gpus=0)
        service = self.person.create(self.serve(role="web"))
        self.person.create(self.route("staging"))
        send = functools.partial(self.agent.delete, service)
        self.approve_late(send, lambda: self.person.create(self.route("production")), "Ingress production")

    def leader_service(self):
        """A Service selects one pod of several, by its name or by a label that it has got at run time."""
        named, led = (self.server(name, 3, kind="StatefulSet", gpus=0) for name in ("named", "led"))
        web = self.server("web", 2, gpus=0)
        selectors = {"named": {"statefulset.kubernetes.io/pod-name": "named-2"}}
        for role in "led", "web":
            leader = make("Pod", min(self.ready_pods(role)), self.name)
            self.admin.patch(leader, {"metadata": {"labels": {"leader": "true"}}})
            selectors[role] = {"role": role, "leader": "true"}
        for name, selector in selectors.items():
            self.person.create(self.serve(**selector) | {"metadata": {"name": name, "namespace": self.name}})
        for name, send in [
            ("named", lambda: self.agent.patch(named, {"spec": {"replicas": 2}})),
            ("named", lambda: self.agent.delete(make("Pod", "named-2", self.name))),
            ("led", lambda: self.agent.delete(make("Pod", "led-0", self.name))),
            ("led", lambda: self.set_image(self.agent, led, 2)),
            ("web", lambda: self.set_image(self.agent, web, 2)),
            ("web", lambda: self.agent.patch(web, {"spec": {"replicas": 1}})),
        ]:
            self.refused(send, f"can leave Service {name} without a ready pod")
        patiently(lambda: self.agent.delete(make("Pod", "named-1", self.name)))
        patiently(lambda: self.agent.patch(led, {"spec": {"replicas": 2}}))
        self.note = "only the writes that spare the selected pod have passed"

    def own_leader(self):
        """A person's Service selects one pod of an agent's workload, so the agent may no longer stop them all."""
        item = self.workload("StatefulSet", "db", 2, 0)
        patiently(lambda: self.agent.create(item))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        self.pass_second()
        self.person.create(self.serve(**{"statefulset.kubernetes.io/pod-name": "db-0"}))
        self.refused(lambda: self.agent.delete(item), "leaves Service chat")
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 0}}), "leaves Service chat")
        self.note = "both writes have waited"

    def later_leader(self):
        item = self.server("db", 2, kind="StatefulSet", gpus=0)
        send = functools.partial(self.agent.patch, item, {"spec": {"replicas": 0}})
        self.admit(make("AgentTask", self.refused(send, "requires approval"), self.name))
        self.person.create(self.serve(**{"statefulset.kubernetes.io/pod-name": "db-0"}))
        self.refused(send, "leaves Service chat")
        self.note = "the later Service has needed an approval"

    def later_traffic(self):
        """An approver accepts that the pods of a workload restart, and then a person points a Service at it."""
        item, settings = self.server("web", 1, gpus=0), make("ConfigMap", "web", self.name, data={"a": "1"})
        reload = {"annotations": {"configmap.reloader.stakater.com/reload": "web"}}
        self.person.create(settings)
        self.person.patch(item, {"metadata": reload, "spec": {"strategy": RECREATE}})
        (pod,) = self.ready_pods("web")
        writes = [
            lambda: self.agent.delete(make("Pod", pod, self.name)),
            lambda: self.agent.patch(settings, {"data": {"a": "2"}}),
            lambda: self.set_image(self.agent, item, 2),
        ]
        for send in writes:
            self.admit(make("AgentTask", self.refused(send, "requires approval"), self.name))
        self.pass_second()
        self.person.create(self.serve(role="web"))
        for send in writes:
            task = self.refused(send, "leaves Service chat without")
        self.admit(make("AgentTask", task, self.name))
        send()
        self.note = "each restart has needed another approval"

    def exposed_restart(self):
        """One approval covers a task that exposes a workload and then restarts its only pod, and its rollback."""
        item = self.server("web", 1, kind="StatefulSet", gpus=0)
        self.pass_second()
        message = self.roll_back(change_of(self.serve(role="web")), change_of(item) | {"spec": image(2)})
        require("all changes were rolled back" in message, message)
        self.note = "one approval was enough"

    def own_ordinals(self):
        """An agent may shrink its own StatefulSet behind its own Services, but not behind that of a person."""
        item = self.workload("StatefulSet", "db", 3, 0)
        patiently(lambda: self.agent.create(item))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        self.pass_second()
        for client, pod in (self.agent, "db-2"), (self.person, "db-1"):
            spec = self.serve(**{"statefulset.kubernetes.io/pod-name": pod})["spec"]
            patiently(functools.partial(client.create, make("Service", pod, self.name, spec=spec)))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), "can leave Service db-1")
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}))
        self.note = "only the person's Service has held its pod"

    def moved_leader(self):
        """An agent may take back a replica that it has added, unless that has become the leader."""
        item = self.server("db", 2, kind="StatefulSet", gpus=0)
        self.person.create(self.serve(role="db", leader="true"))
        self.pass_second()
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        self.admin.patch(make("Pod", "db-2", self.name), {"metadata": {"labels": {"leader": "true"}}})
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}), "can leave Service chat")
        self.note = "the leader has stayed"

    def promoted_replica(self):
        """The label of a leader replaces a value of the template."""
        item = self.workload("StatefulSet", "db", 3, 0)
        item["spec"]["template"]["metadata"]["labels"] = {"role": "db", "part": "replica"}
        self.admin.create(item)
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        self.admin.patch(make("Pod", "db-2", self.name), {"metadata": {"labels": {"part": "leader"}}})
        self.person.create(self.serve(part="leader"))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}), "can leave Service chat")
        self.note = "the scale-down has waited"

    def added_ordinal(self):
        """The rollback of a task removes a pod together with the Service that the task has made for it."""
        item = self.server("db", 1, kind="StatefulSet", gpus=0)
        service = self.serve(**{"statefulset.kubernetes.io/pod-name": "db-1"})
        message = self.roll_back(change_of(service), change_of(item) | {"spec": {"replicas": 2}})
        require(self.admin.get(item)["spec"]["replicas"] == 1, message)
        self.note = "the pod has gone with its Service"

    def partial_pair(self):
        """Two steps of a task each remove one of the two pods of a Service."""
        items = [self.server(name, 2, kind="StatefulSet", gpus=0) for name in "ab"]
        for name in "ab":
            self.admin.patch(make("Pod", f"{name}-1", self.name), {"metadata": {"labels": {"active": "true"}}})
        self.person.create(self.serve(active="true"))
        changes = [change_of(item) | {"name": item["metadata"]["name"], "spec": {"replicas": 1}} for item in items]
        task = self.submit("shrink", changes=changes)
        plan = until("it has a plan", lambda: self.status(task).get("plan"))
        require("can leave Service chat" in str(plan), plan["changes"])
        self.note = "the plan has named the outage"

    def numbered_port(self):
        """A target port that changes from a name to its number leads where it did."""
        item, service = self.workload("Deployment", "web", 1, 0), self.serve(role="web")
        item["spec"]["template"]["spec"]["containers"][0]["ports"] = [{"name": "http", "containerPort": 8080}]
        service["spec"]["ports"][0]["targetPort"] = "http"
        for created in item, service:
            self.person.create(created)
        until("its pod is ready", lambda: self.ready_pods("web"))
        for number in 9090, 8080:
            patch = {"spec": {"ports": [{"port": 80, "targetPort": number}]}}
            text = self.refusal_of(functools.partial(self.agent.patch, service, patch))
            require(("redirects port 80" in text) == (number == 9090), f"for port {number}: {text}")
        self.note = "only another port was a redirect"

    def later_reader(self):
        """An approver accepts the loss of a key that nothing uses, and then a person's workload begins to need it."""
        settings = self.person.create(make("ConfigMap", "settings", self.name, data={"old": "1", "other": "1"}))
        send = functools.partial(self.agent.patch, settings, {"data": {"old": None}})
        self.admit(make("AgentTask", self.refused(send, "removes the key old"), self.name))
        self.person.create(self.reader_of("old"))
        self.admit(make("AgentTask", self.refused(send, "in use by Deployment reader"), self.name))
        patiently(send)
        self.note = "the approver has read of the workload"

    def switched_plan(self):
        """After a plan has changed a selector, only the deletion of the new side empties the Service."""
        sides = {name: self.server(name, 1, gpus=0) for name in ("blue", "green")}
        service = self.person.create(self.serve(role="blue"))
        self.person.create(self.route("theirs"))
        switch = change_of(service) | {"name": "switch", "spec": {"selector": {"role": "green"}}}
        for name in "green", "blue":
            spec = {"agent": "bot", "objective": "Retire it", "justification": "It is replaced"}
            spec["changes"] = [switch, deletion_of(sides[name]) | {"name": "retire"}]
            task = patiently(functools.partial(self.agent.create, make("AgentTask", name, self.name, spec=spec)))
            plan = until("it has a plan", lambda task=task: self.status(task).get("plan"))
            require(("leaves Service chat" in str(plan)) == (name == "green"), plan["changes"])
        self.admit(task)
        until("it has ended", lambda: self.status(task)["phase"] == "Succeeded")
        self.note = "only the harmful plan has named the outage"

    def promoted_copy(self):
        """The same for a copy that has exactly the selector of the Service, in each way to stop it."""
        self.person.create(self.serve(role="web"))
        release, copy = (self.workload("Deployment", "web", 1, 0) for _ in range(2))
        copy["metadata"]["name"] = "copy"
        self.person.create(release)
        until("the release is ready", lambda: self.ready_pods("web"))
        self.write(lambda: self.agent.create(copy))
        until("the copy is ready", lambda: len(self.ready_pods("web")) == 2)
        self.person.delete(release)
        until("the release is gone", lambda: len(self.ready_pods("web")) == 1)
        self.refused(lambda: self.agent.delete(copy), "leaves Service chat without")
        self.refused(lambda: self.agent.patch(copy, {"spec": {"replicas": 0}}), "leaves Service chat without")
        self.note = "the Service has kept its ready pod"

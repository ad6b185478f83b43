"""The commands, the metrics and the console show the same amounts and states, while a grant runs and after its end."""

import csv
import json
import re
import time
from urllib.request import ProxyHandler, Request, build_opener

from api import Failure, free_port, make, require, run
from grants import GrantStory
from observer import GPU_HOURLY


class FactsStory(GrantStory):
    def tell(self):
        self.budget = f"{self.name}-money"
        limit = {"match": {"namespaces": [self.name]}, "budget": {"currency": "USD", "maxMonthly": "50000"}}
        self.create(make("GuardPolicy", self.budget, spec=limit))
        self.start_console()
        self.begin(gpus=2)
        self.passes(self.workload("Job"))
        # The team's other workload has one GPU.
        self.expect_agreement("Active", gpus=3)
        self.revoke(size=2)
        self.expect_agreement("Revoked", gpus=1)
        self.note = "all outputs agreed"

    def start_console(self):
        run("kubectl", "create", "serviceaccount", "visitor", "-n", self.name)
        binding = ["--clusterrole=interlock-viewer", f"--serviceaccount={self.name}:visitor"]
        run("kubectl", "create", "clusterrolebinding", self.name, *binding)
        self.token = run("kubectl", "create", "token", "visitor", "-n", self.name).strip()
        address = f"127.0.0.1:{free_port()}"
        self.console = f"http://{address}"
        self.world.start("console", self.world.program, "console", "--listen", address, "--url", self.console)

    def page(self, path):
        request = Request(self.console + path, headers={"Authorization": f"Bearer {self.token}"})
        with build_opener(ProxyHandler({})).open(request) as answer:
            return answer.read().decode()

    def document(self, *arguments):
        return json.JSONDecoder().raw_decode(self.interlock(*arguments, "-o", "json", check=False))[0]

    def metric(self, name):
        lines = [line for line in self.world.read("/metrics").splitlines() if line.startswith(name + "{")]
        found = [line for line in lines if f'"{self.budget}"' in line and '"month"' in line]
        return found[0].split()[-1] if found else None

    def expect_agreement(self, state, gpus):
        """The outputs are read one after the other, so a count between them makes it try again."""
        end = time.time() + 150
        while True:
            try:
                return self.compare(state, gpus)
            except Failure:
                if time.time() > end:
                    raise
                time.sleep(10)

    def compare(self, state, gpus):
        status = self.document("status")
        rate = status["hourlyOfPods"].get("USD")
        same_amount("the hourly cost", observer=gpus * GPU_HOURLY, status=rate)
        money = self.page(f"/money?namespace={self.name}")
        require(f"{float(rate):.2f}" in money, f"the console lacks the hourly cost {rate}")
        (in_console,) = csv.DictReader(self.page(f"/money.csv?namespace={self.name}").splitlines())
        (in_status,), (in_cost,) = status["costs"]["rows"], self.document("cost")["rows"]
        (in_budget,) = (row for row in status["costsByPolicy"]["rows"] if row["name"] == self.budget)
        for amount in "spent", "forecast":
            same_amount(amount, status=in_status[amount], cost=in_cost[amount], console=in_console[amount])
            same_amount(amount, budget=in_budget.get(amount), metrics=self.metric(f"interlock_budget_{amount}"))
        same_amount("the forecast", cluster=in_status["forecast"], budget=in_budget["forecast"], within=0.25)
        (listed,), why = self.document("grant", "list")["items"], self.document("why", "grant")["grant"]
        same_amount("the grant's spend", listed=listed["grant"]["spent"], why=why["spent"])
        page = self.page(f"/agenttask/{self.name}/grant")
        same_amount("the grant's spend", why=why["spent"], console=re.search(r"([\d.]+) of 100.00 USD spent", page)[1])
        heading = self.interlock("why", "grant", check=False).splitlines()[0].split()[-1]
        states = [listed["state"], why["state"], heading, re.search(r'class="badge[^>]*>([^<]*)', page)[1]]
        require(set(states) == {state}, f"expected the state {state} everywhere: {states}")
        require(len(status["grants"]) == (state == "Active") and not status["running"], f"status has {status}")


def same_amount(fact, within=0.0101, **outputs):
    """Text for people is rounded up to cents."""
    amounts = [float(amount) for amount in outputs.values() if amount]
    require(len(amounts) == len(outputs) and max(amounts) - min(amounts) <= within, f"{fact} differs: {outputs}")

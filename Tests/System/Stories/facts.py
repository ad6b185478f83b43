"""The commands, the metrics and the console show the same amounts and states, while a grant runs and after its end."""

import csv
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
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
        for compare in self.compare_rates, self.compare_totals, self.compare_budget, self.compare_grant:
            between_counts(lambda compare=compare: compare(state, gpus))

    def compare_rates(self, state, gpus):
        status = self.document("status")
        rate = status["hourlyOfPods"].get("USD")
        same_amount("the hourly cost", observer=gpus * GPU_HOURLY, status=rate)
        money = self.page(f"/money?namespace={self.name}")
        require(f"{float(rate):.2f}" in money, f"the console lacks the hourly cost {rate}")
        require(len(status["grants"]) == (state == "Active") and not status["running"], f"status has {status}")

    def compare_totals(self, *_):
        status, cost, table = at_once(
            (self.document, "status"), (self.document, "cost"), (self.page, f"/money.csv?namespace={self.name}")
        )
        (in_status,), (in_cost,) = status["costs"]["rows"], cost["rows"]
        (in_console,) = csv.DictReader(table.splitlines())
        for amount in "spent", "forecast":
            same_amount(amount, status=in_status[amount], cost=in_cost[amount], console=in_console[amount])

    def compare_budget(self, *_):
        status = self.document("status")
        (in_status,) = status["costs"]["rows"]
        (in_budget,) = (row for row in status["costsByPolicy"]["rows"] if row["name"] == self.budget)
        for amount in "spent", "forecast":
            same_amount(amount, budget=in_budget.get(amount), metrics=self.metric(f"interlock_budget_{amount}"))
        same_amount("the forecast", cluster=in_status["forecast"], budget=in_budget["forecast"], within=0.25)

    def compare_grant(self, state, _):
        commands = (self.document, "grant", "list"), (self.document, "why", "grant")
        grants, why, page = at_once(*commands, (self.page, f"/agenttask/{self.name}/grant"))
        (listed,), why = grants["items"], why["grant"]
        same_amount("the grant's spend", listed=listed["grant"]["spent"], why=why["spent"])
        same_amount("the grant's spend", why=why["spent"], console=re.search(r"([\d.]+) of 100.00 USD spent", page)[1])
        heading = self.interlock("why", "grant", check=False).splitlines()[0].split()[-1]
        states = [listed["state"], why["state"], heading, re.search(r'class="badge[^>]*>([^<]*)', page)[1]]
        states += re.findall(r"Approved .* grant +(\w+)", self.interlock("history", check=False)) or [None]
        require(set(states) == {state}, f"expected the state {state} everywhere: {states}")


def at_once(*calls):
    with ThreadPoolExecutor() as pool:
        return list(pool.map(lambda call: call[0](*call[1:]), calls))


def between_counts(compare):
    """The policies of other stories cause a count every few seconds. One between two reads makes it try again."""
    end = time.time() + 150
    while True:
        try:
            return compare()
        except Failure:
            if time.time() > end:
                raise
            time.sleep(3)


def same_amount(fact, within=0.0101, **outputs):
    """Text for people is rounded up to cents."""
    amounts = [float(amount) for amount in outputs.values() if amount]
    require(len(amounts) == len(outputs) and max(amounts) - min(amounts) <= within, f"{fact} differs: {outputs}")

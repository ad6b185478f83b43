"""One agent, with one SDK and one transport: agent.py FOLDER NAMESPACE CLIENT [URL]. check.py runs it with all."""

import asyncio
import sys
import time

from clients import CLIENTS, ToolError
from place import INTERLOCK, Place

WEB = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}


def scaling(key, replicas, ready):
    """:param ready: how many pods the check wants"""
    check = {"name": "ready", "object": WEB | {"expression": f"object.status.readyReplicas >= {ready}"}}
    return {
        "key": key,
        "objective": "Serve the morning peak",
        "justification": "Requests wait for 2 seconds",
        "changes": [{"target": WEB, "spec": {"replicas": replicas}}],
        "verify": [check | {"timeout": "3s"}],
        "onFailure": "Rollback",
    }


async def refused(call, words):
    try:
        raise AssertionError(f"not refused: {await call}")
    except ToolError as error:
        assert words in str(error), error


async def until(tools, state, holds, meanwhile=lambda: None):
    end = time.monotonic() + 180
    while not holds(state):
        assert not state["hasEnded"] and time.monotonic() < end, state
        meanwhile()
        state = await tools("wait_for_change", name=state["name"])
    return state


async def approved(tools, place, state):
    """The state at the end."""
    state = await until(tools, state, lambda state: state["state"] == "AwaitingApproval")
    place.approve(state["name"], state["summary"]["digest"])
    return await until(tools, state, lambda state: state["hasEnded"], place.start_pods)


async def work(tools, place, run):
    async def replicas():
        return (await tools("get_object", **WEB))["object"]["spec"]["replicas"]

    assert (await tools("whoami"))["agents"][0]["name"] == "keeper"
    await refused(tools("get_object", apiVersion="v1", kind="Secret", name="any"), "Secrets")
    misspelled = await asyncio.gather(tools("list_pool"), return_exceptions=True)
    assert "no such tool" in str(misspelled[0]), misspelled

    more = await replicas() + 1
    request = scaling(run, more, ready=more)
    check = await tools("check_change", **request)
    assert check["answer"] == "ApprovalNeeded" and f"replicas: {more - 1}" in check["differences"][0]["text"], check
    first, second = await asyncio.gather(tools("request_change", **request), tools("request_change", **request))
    assert first["name"] == second["name"] and first["repeated"] != second["repeated"], (first, second)
    await refused(tools("request_change", **scaling(run, more + 1, ready=1)), "requests something else")
    state = await approved(tools, place, first)
    assert state["state"] == "Succeeded" and state["checks"][0]["phase"] == "Passed", state
    assert (await tools("request_change", **request))["state"] == "Succeeded" and await replicas() == more
    await refused(tools("cancel_change", name=state["name"]), "is kept as a record")

    state = await approved(tools, place, await tools("request_change", **scaling(f"{run}-back", more + 1, ready=99)))
    assert state["state"] == "RolledBack" and await replicas() == more, state

    other = await tools("request_change", **scaling(None, 30, ready=30))
    other = await until(tools, other, lambda state: state["state"] == "AwaitingApproval")
    assert (await tools("request_change", **scaling(None, 30, ready=30)))["name"] == other["name"]
    # Nobody answers, so this takes the whole wait.
    assert (await tools("wait_for_change", name=other["name"]))["state"] == "AwaitingApproval"
    assert (await tools("list_changes"))["changes"][0]["name"] == other["name"]
    assert (await tools("cancel_change", name=other["name"]))["withdrawn"]
    await refused(tools("get_change", name=other["name"]), "there is no task")


async def main(folder, namespace, client, url=None):
    place = Place(folder, namespace)
    command = [INTERLOCK, "mcp", "--kubeconfig", place.config("agent-bot"), "--agent", "keeper", "-n", namespace]
    async with CLIENTS[client](command, url, {"Authorization": f"Bearer {place.token()}"}) as tools:
        await work(tools, place, f"{client}-{'http' if url else 'stdio'}")


asyncio.run(main(*sys.argv[1:]))

"""An agent that scales a pool over MCP: it asks what would pass, asks for that, waits for people, and goes on.

    pip install mcp
    python agent.py POOL NODES [options of interlock mcp]

A real agent has a model that decides; this one follows a fixed plan, so that you can see each step.
"""

import json
import sys

import anyio
from mcp.client.client import Client
from mcp.client.stdio import StdioServerParameters, stdio_client


async def ask(client: Client, tool: str, **arguments) -> dict:
    answer = await client.call_tool(tool, arguments)
    # A failure says what to do; a model would read it.
    result = {"error": answer.content[0].text} if answer.is_error else answer.structured_content
    print(tool, json.dumps(result, indent=2), flush=True)
    return result


async def scale(client: Client, pool: str, nodes: int) -> str:
    def changes() -> list[dict]:
        return [{"target": {"kind": "GPUNodePool", "name": pool}, "spec": {"replicas": nodes}}]

    check = await ask(client, "check_change", changes=changes())
    if check.get("answer") == "Denied":
        if not check.get("wouldPass"):
            return "nothing smaller would pass"
        nodes = check["wouldPass"][0]["replicas"]
    state = await ask(
        client,
        "request_change",
        # With the same key, a call that got no answer can be repeated.
        key=f"inc-4211-{pool}-{nodes}",
        objective="Bring checkout p95 back under 800 ms",
        justification="SLO breach INC-4211",
        changes=changes(),
    )
    while state.get("hasEnded") is False:
        state = await ask(client, "wait_for_change", name=state["name"], seconds=30)
    return f"{nodes} nodes: {state.get('state', 'not requested')}"


async def main(pool: str, nodes: int, options: list[str]) -> None:
    server = StdioServerParameters(command="interlock", args=["mcp", *options])
    async with Client(stdio_client(server)) as client:
        result = await scale(client, pool, nodes)
    print(result)


if __name__ == "__main__":
    anyio.run(main, sys.argv[1], int(sys.argv[2]), sys.argv[3:])

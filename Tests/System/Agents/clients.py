"""The SDKs behind one interface. Each keeps its default time limits, and checks results against the output schemas."""

import contextlib
import json

import jsonschema


class ToolError(Exception):
    """What a tool says when it does not work."""


class Tools:
    def __init__(self, listed, call, strict=None):
        """:param strict: the input schemas in strict mode, by tool"""
        self.listed = {tool["name"]: tool for tool in (plain(tool) for tool in listed)}
        self.call, self.strict = call, strict

    async def __call__(self, tool, **arguments):
        if tool in self.listed:
            schema = self.strict[tool] if self.strict else self.listed[tool]["inputSchema"]
            arguments = filled(arguments, schema) if self.strict else arguments
            jsonschema.validate(arguments, schema)
        answer = plain(await self.call(tool, arguments))
        if answer.get("isError"):
            raise ToolError(answer["content"][0]["text"])
        jsonschema.validate(answer["structuredContent"], self.listed[tool]["outputSchema"])
        return answer["structuredContent"]


def plain(model):
    return model.model_dump(by_alias=True, exclude_none=True, mode="json")


def filled(value, schema):
    """What a model in strict mode has to write for this value."""
    if isinstance(value, list):
        return [filled(item, schema["items"]) for item in value]
    if not isinstance(value, dict):
        return value
    if list(schema["properties"]) == ["asJSON"]:
        return {"asJSON": json.dumps(value)}
    return {name: filled(value.get(name), member) for name, member in schema["properties"].items()}


@contextlib.asynccontextmanager
async def first_sdk(command, url, headers):
    from mcp import ClientSession, StdioServerParameters, stdio_client
    from mcp.client.streamable_http import streamablehttp_client

    process = StdioServerParameters(command=command[0], args=command[1:])
    transport = streamablehttp_client(url, headers=headers) if url else stdio_client(process)
    async with transport as streams, ClientSession(*streams[:2]) as session:
        await session.initialize()
        yield Tools((await session.list_tools()).tools, session.call_tool)


@contextlib.asynccontextmanager
async def newest_sdk(command, url, headers):
    from mcp.client.client import Client
    from mcp.client.stdio import StdioServerParameters, stdio_client
    from mcp.client.streamable_http import create_mcp_http_client, streamable_http_client

    process = StdioServerParameters(command=command[0], args=command[1:])
    async with create_mcp_http_client(headers=headers) as http:
        transport = streamable_http_client(url, http_client=http) if url else stdio_client(process)
        async with Client(transport) as client:
            yield Tools((await client.list_tools()).tools, client.call_tool)


@contextlib.asynccontextmanager
async def agents_sdk(command, url, headers, is_strict=False):
    from agents.mcp import MCPServerStdio, MCPServerStreamableHttp, MCPUtil

    if url:
        server = MCPServerStreamableHttp({"url": url, "headers": headers})
    else:
        server = MCPServerStdio({"command": command[0], "args": command[1:]})
    async with server:
        listed = await server.list_tools()
        functions = [MCPUtil.to_function_tool(tool, server, is_strict) for tool in listed]
        # The SDK falls back to the loose schema without a word.
        assert all(function.strict_json_schema == is_strict for function in functions)
        strict = {function.name: function.params_json_schema for function in functions}
        yield Tools(listed, server.call_tool, strict if is_strict else None)


CLIENTS = {
    "sdk-1": first_sdk,
    "sdk-2": newest_sdk,
    "agents": agents_sdk,
    "agents-strict": lambda *connection: agents_sdk(*connection, is_strict=True),
}

"""The commands and their options from the program's help, and the exit codes from its source."""

import json
import re
import subprocess
from collections.abc import Iterator
from itertools import groupby
from typing import Any

from lib.reference import sources
from lib.reference.pages import FOLDER, Pages, SourceError, code, filled, link, prose, table

Node = dict[str, Any]

PAGE = FOLDER / "commands.md"
# Options that are described once, for all commands that have them with the usual help.
SHARED = ("kubeconfig", "context", "namespace")
# Arguments that are described once if they have the same help as in this command.
USUAL = {"status": (*SHARED, "output"), "deny": ("object", "yes"), "replay": ("directory",)}
# These commands refer to another one for the arguments that both have with the same help.
SIMILAR = {"interlock deny": "approve", "interlock break-glass": "approve", "interlock statement": "approve"}
OF_ALL = ("help", "version")
READS = [
    re.compile(r'nvironment\["([A-Z_]+)"'),
    re.compile(r'getenv\("([A-Z_]+)"'),
    re.compile(r'"((?:AWS|AZURE|OPENAI|OTEL|KUBERNETES)_[A-Z_]+)"'),
]
# Not settings: Interlock sets the first for login plugins, and the second only shows that it runs under CGI.
NO_SETTINGS = {"KUBERNETES_EXEC_INFO", "REQUEST_METHOD"}


def pages(program: str) -> Pages:
    root = json.loads(output(program, "--experimental-dump-help"))["command"]
    commands = {command["commandName"]: command for command in children(root)}
    # The dump does not have the groups.
    listing = output(program, "help", "--all")
    groups = {
        title.capitalize(): [commands[name] for name in re.findall(r"^  (\S+) ", lines, re.M) if name in commands]
        for title, lines in re.findall(r"^([A-Z ]+) SUBCOMMANDS:\n((?:.+\n)+)", listing, re.M)
    }
    if sum(map(len, groups.values())) != len(commands):
        raise SourceError("interlock help --all does not show each command in a group; correct Scripts/lib/reference")
    shared = [
        argument
        for command, names in USUAL.items()
        for argument in commands[command]["arguments"]
        if (name_of(argument) or argument["valueName"]) in names
    ]
    overview = [[title, ", ".join(map(command_link, group))] for title, group in groups.items()]
    codes = [["0", "Success."]] + [[status.value, status.comment] for status in sources.constants("CommandStatus")]
    check_variables()
    parts = {
        "overview": table(["group", "commands"], overview),
        "options": options(shared + root["arguments"]),
        "exit-codes": table(["code", "meaning"], codes),
        "commands": "\n".join(
            text
            for group in groups.values()
            for one in group
            for text in section(one, shared, commands.get(SIMILAR.get(words_of(one), "")))
        ),
    }
    return filled(PAGE, parts)


def output(program: str, *arguments: str) -> str:
    try:
        return subprocess.run([program, *arguments], capture_output=True, text=True, check=True, env={}).stdout
    except (OSError, subprocess.CalledProcessError) as error:
        raise SourceError(f"{program} does not run; run make build: {error}") from error


def check_variables() -> None:
    page = PAGE.read_text(encoding="utf-8")
    for path, text in sources.swift().items():
        for variable in sorted({name for read in READS for name in read.findall(text)} - NO_SETTINGS):
            if code(variable) not in page:
                raise SourceError(f"{path} reads {variable}; add it to the environment variables of {PAGE}")


def children(command: Node) -> list[Node]:
    return [child for child in command.get("subcommands", []) if is_shown(child) and child["commandName"] != "help"]


def is_shown(node: Node) -> bool:
    return bool(node.get("shouldDisplay", True))


def name_of(argument: Node) -> str | None:
    name: str | None = argument.get("preferredName", {}).get("name")
    return name


def words_of(command: Node) -> str:
    return " ".join([*command["superCommands"], command["commandName"]])


def command_link(command: Node) -> str:
    return link(code(words_of(command).partition(" ")[2]), words_of(command))


def section(command: Node, shared: list[Node], similar: Node | None = None) -> Iterator[str]:
    shown = [one for one in command.get("arguments", []) if is_shown(one) and name_of(one) not in OF_ALL]
    common = also_in(shared, shown)
    repeated = [one for one in also_in(similar["arguments"], shown) if one not in common] if similar else []
    own = [one for one in shown if one not in common + repeated]
    yield f"{'#' * (len(command['superCommands']) + 1)} `{words_of(command)}`\n\n{prose(command['abstract'])}\n"
    if not children(command):
        yield f"```text\n{usage(command, shown, common)}\n```\n"
    if command.get("discussion", "").lstrip("\n").startswith("  "):
        yield "Examples:\n"
    yield from paragraphs(command.get("discussion", ""))
    for title in dict.fromkeys([None, *(one.get("sectionTitle") for one in own)]):
        if arguments := [one for one in own if one.get("sectionTitle") == title]:
            yield (f"**{title.capitalize()}**\n\n" if title else "") + options(arguments)
    if similar and repeated:
        yield f"See {command_link(similar)} for {code(*(f'--{name_of(one)}' for one in repeated))}.\n"
    if children(command):
        first = command.get("defaultSubcommand")
        default = f" Without one, it runs {code(first)}." if first else ""
        yield f"Its commands are {', '.join(map(command_link, children(command)))}.{default}\n"
    for child in children(command):
        yield from section(child, shared)


def also_in(others: list[Node], arguments: list[Node]) -> list[Node]:
    """The arguments that `others` has with the same help."""
    return [one for one in arguments if options([one]) in [options([other]) for other in others]]


def usage(command: Node, arguments: list[Node], common: list[Node]) -> str:
    """Names the shared options, because the command's table omits them."""
    words = [words_of(command)]
    named = [one for one in common if one["kind"] != "positional"]
    if set(SHARED) <= set(map(name_of, named)):
        words.append("[cluster-options]")
        named = [one for one in named if name_of(one) not in SHARED]
    words += [f"[{form(one).split()[0].rstrip(',')}]" for one in named]
    if any(one["kind"] != "positional" and one["isOptional"] and one not in common for one in arguments):
        words.append("[options]")
    for one in sorted(arguments, key=lambda one: one["kind"] == "positional"):
        text = form(one) + " ..." * one["isRepeating"]
        if not one["isOptional"]:
            words.append(text.rpartition(", ")[2])
        elif one["kind"] == "positional":
            words.append(f"[{text}]")
    return " ".join(words)


def paragraphs(text: str) -> Iterator[str]:
    """Indented lines are examples. They are shown as text, because they name the reader's own objects."""
    for paragraph in text.strip("\n").split("\n\n") if text else []:
        for is_example, lines in groupby(paragraph.split("\n"), lambda line: line.startswith("  ")):
            if is_example:
                yield "```text\n" + "".join(f"{line[2:]}\n" for line in lines) + "```\n"
            else:
                yield prose("\n".join(lines)) + "\n"


def form(argument: Node) -> str:
    names = sorted(argument.get("names", []), key=lambda name: name["kind"] == "long")
    flags = ", ".join(("--" if name["kind"] == "long" else "-") + name["name"] for name in names)
    return flags if argument["kind"] == "flag" else f"{flags} <{argument['valueName']}>".strip()


def options(arguments: list[Node]) -> str:
    rows = ([code(form(one)), inverse(one, arguments) or meaning(one)] for one in arguments)
    return table(["option", "meaning"], rows)


def inverse(argument: Node, others: list[Node]) -> str | None:
    """The dump gives --no-NAME the description of --NAME."""
    for other in others:
        if name_of(argument) == f"no-{name_of(other)}":
            return f"The opposite of {code(form(other))}."
    return None


def meaning(argument: Node) -> str:
    texts = [prose(argument[key]) for key in ("abstract", "discussion") if argument.get(key)]
    if argument.get("allValues"):
        texts.append(f"Values: {code(*argument['allValues'])}.")
    if argument.get("defaultValue"):
        texts.append(f"Default: {code(argument['defaultValue'])}.")
    if argument["kind"] == "option" and argument["isRepeating"] and "repeat" not in " ".join(texts).lower():
        texts.append("Repeatable.")
    return " ".join(texts)

"""Writes the man page from the help: interlock --experimental-dump-help | man.py VERSION SECONDS

SECONDS since 1970 are the date of the page.
"""

import json
import re
import sys
import time


def escaped(text):
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return re.sub(r"^([.'])", r"\\&\1", text, flags=re.M)


def paragraphs(text):
    """Indented lines are examples, and keep their line breaks."""
    for part in (text or "").strip("\n").split("\n\n"):
        lines = part.split("\n")
        if all(line.startswith("  ") for line in lines):
            yield ".PP\n.nf\n.RS 4\n" + "\n".join(escaped(line[2:]) for line in lines) + "\n.RE\n.fi"
        elif part:
            yield ".PP\n" + escaped(part)


def flag(argument):
    return argument.get("preferredName", {}).get("name", "")


def option(argument, others):
    names = [("--" if name["kind"] == "long" else "-") + name["name"] for name in argument.get("names", [])]
    value = "" if argument["kind"] == "flag" else f" \\fI{escaped(argument['valueName'])}\\fR"
    title = ", ".join(f"\\fB{escaped(name)}\\fR" for name in names) + value
    # The dump gives --no-NAME the description of --NAME.
    if flag(argument) in [f"no-{flag(other)}" for other in others]:
        return f".TP\n{title}\n" + escaped(f"The opposite of --{flag(argument).removeprefix('no-')}.")
    texts = [argument.get("abstract"), argument.get("discussion")]
    if argument.get("allValues"):
        texts.append(f"Values: {', '.join(argument['allValues'])}.")
    if argument.get("defaultValue"):
        texts.append(f"Default: {argument['defaultValue']}.")
    return f".TP\n{title.strip()}\n" + escaped("\n".join(text for text in texts if text))


def command(node, name):
    """The sections of a command and of those below it."""
    shown = [argument for argument in node.get("arguments", []) if argument.get("shouldDisplay", True)]
    yield f'.SS "{escaped(name)}"\n' + escaped(node.get("abstract", ""))
    yield from paragraphs(node.get("discussion"))
    yield from (option(argument, shown) for argument in shown)
    for child in node.get("subcommands", []):
        if child.get("shouldDisplay", True) and child["commandName"] != "help":
            yield from command(child, f"{name} {child['commandName']}")


def page(tool, version, seconds):
    root = tool["command"]
    name = root["commandName"]
    date = time.strftime("%Y-%m-%d", time.gmtime(seconds))
    yield f'.TH {name.upper()} 1 {date} "{name} {version}" "User Commands"'
    yield f".SH NAME\n{name} \\- {escaped(root['abstract'].rstrip('.'))}"
    yield f".SH SYNOPSIS\n.B {name}\n.I command\n.RI [ options ]\n.br\n.B kubectl {name}\n.I command\n.RI [ options ]"
    yield ".SH DESCRIPTION"
    yield from paragraphs(root.get("discussion"))
    yield ".SH COMMANDS"
    for child in root["subcommands"]:
        if child.get("shouldDisplay", True) and child["commandName"] != "help":
            yield from command(child, f"{name} {child['commandName']}")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    print("\n".join(page(json.load(sys.stdin), sys.argv[1], int(sys.argv[2]))))

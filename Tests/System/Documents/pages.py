"""Finds the blocks of code in a page, and the commands in them."""

import re
import subprocess
from dataclasses import dataclass, field

ONLY_SHOWN = ("text", "mermaid", "python")
FORMS = ("yaml", "sh", "console", *ONLY_SHOWN)
FENCE = re.compile(r"^([ >]*)(`{3,})\s*([^`]*)$")


@dataclass
class Block:
    """`line` is the number of the first line of code. `form` and `argument` are the words after the backquotes."""

    line: int
    form: str
    argument: str
    lines: list = field(default_factory=list)

    @property
    def text(self):
        return "".join(line + "\n" for line in self.lines)

    @property
    def title(self):
        return f"```{self.form} {self.argument}".strip()

    @property
    def is_file(self):
        return "/" in self.argument or self.argument.endswith(".yaml")


@dataclass
class Command:
    """`output` is None if the page does not show it."""

    line: int
    text: str
    output: list = None

    @property
    def title(self):
        return self.text.strip()

    @property
    def status(self):
        found = re.search(r"#.*\bexits with (\d+)", self.text)
        return int(found[1]) if found else 0


def blocks(text):
    found, current, prefix, fence = [], None, "", ""
    for number, line in enumerate(text.splitlines(), 1):
        match = FENCE.match(line)
        if current is None:
            if match:
                prefix, fence = match[1], match[2]
                form, _, argument = match[3].strip().partition(" ")
                current = Block(number + 1, form, argument.strip())
        elif match and match[2].startswith(fence) and not match[3].strip():
            found.append(current)
            current = None
        else:
            current.lines.append(line[len(prefix) :] if line.startswith(prefix) else line.lstrip(" >"))
    if current is not None:
        raise ValueError(f"{current.line - 1}: this block of code has no closing backquotes")
    return found


def steps(block):
    """The commands of a block, or the block itself if it has no commands; nothing if it does not run."""
    if block.form in ONLY_SHOWN:
        return []
    if block.form in ("sh", "console"):
        return _console(block) if block.form == "console" else _script(block)
    return [block]


def _script(block):
    found, start, text = [], 0, ""
    for number, line in enumerate(block.lines, block.line):
        if not text:
            if not line.strip() or line.lstrip().startswith("#"):
                continue
            start = number
        text += line + "\n"
        if is_complete(text):
            found.append(Command(start, text))
            text = ""
    if text:
        found.append(Command(start, text))
    return found


def _console(block):
    found = []
    for number, line in enumerate(block.lines, block.line):
        if found and found[-1].output is None:
            found[-1].text += line.removeprefix("> ") + "\n"
        elif line.startswith("$ "):
            found.append(Command(number, line[2:] + "\n"))
        elif found:
            found[-1].output.append(line)
            continue
        else:
            raise ValueError(f"{number}: a block `console` must begin with a command after `$ `")
        if is_complete(found[-1].text):
            found[-1].output = []
    return found


def is_complete(text):
    """Whether bash would run the text now, and not wait for another line."""
    if text.endswith("\\\n"):
        return False
    check = subprocess.run(["bash", "-n"], input=text, capture_output=True, text=True, check=False)
    return check.returncode == 0 and not check.stderr

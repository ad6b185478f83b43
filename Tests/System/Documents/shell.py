"""One bash for a whole page, because variables and jobs last from block to block. Each command has its own terminal."""

import fcntl
import os
import pty
import re
import select
import struct
import subprocess
import termios
import threading
import time
from dataclasses import dataclass

# Reads pairs of a command and its terminal. After each command it writes the exit codes and KUBECONFIG to the terminal.
# The trap finds commands that fail in the middle of a loop.
DRIVER = r"""
trap '__failed+=" $?"' ERR
while IFS= read -r -d '' __command <&8 && IFS= read -r -d '' __terminal <&8; do
    __failed=
    __last=
    __parts=
    exec 7<>"$__terminal"
    eval "$__command"$'\n''__last=$? __parts=${PIPESTATUS[*]}' <&7 >&7 2>&1 7>&- 8<&-
    printf '\036%s\036%s\036%s\036' "${__last:-2}$__failed" "$__parts" "${KUBECONFIG:-}" >&7
    exec 7>&-
done
"""
END = re.compile(rb"\x1e([0-9 ]*)\x1e([0-9 ]*)\x1e([^\x1e]*)\x1e")
QUESTION = re.compile(rb"(?:\[y/N\]|Type (\S+) to continue:) ")
# The last line of a server that has started and keeps its terminal.
STAYS = re.compile(rb"Ctrl-C [^\n]*\n$")
# `head` makes the command before it exit with 141. Interlock's exit codes 2 and 3 are verdicts, not errors.
FINE_IN_PIPES = {0, 141, 2, 3}


@dataclass
class Result:
    """`statuses`: the exit codes except 0 of the command and its parts. `stays`: it is a server, and still runs."""

    printed: str
    statuses: set
    stays: bool = False


class Stuck(Exception):
    """The page cannot continue: the shell ended, or a command does not end."""

    def __init__(self, reason, printed):
        super().__init__(f"{reason}; the rest of the page did not run")
        self.printed = printed.decode(errors="replace")


class Shell:
    def __init__(self, folder, environment, limit):
        reading, self._commands = os.pipe()
        self._limit = limit
        self.kubeconfig = environment.get("KUBECONFIG", "")
        os.dup2(reading, 8)
        self._bash = subprocess.Popen(
            ["bash", "--norc", "--noprofile", "-c", DRIVER, "bash"],
            cwd=folder, env=environment, pass_fds=[8], stdin=subprocess.DEVNULL)
        os.close(reading)
        os.close(8)

    def run(self, command):
        terminal, other_end = pty.openpty()
        fcntl.ioctl(other_end, termios.TIOCSWINSZ, struct.pack("HHHH", 50, 200, 0, 0))
        os.write(self._commands, command.encode() + b"\0" + os.ttyname(other_end).encode() + b"\0")
        try:
            printed, end = self._read(terminal)
        finally:
            os.close(other_end)
        # A background process blocks if its terminal is full.
        threading.Thread(target=_drain, args=(terminal,), daemon=True).start()
        printed = printed.decode(errors="replace")
        if end is None:
            return Result(printed, set(), stays=True)
        self.kubeconfig = end[3].decode()
        whole, parts = ({int(status) for status in end[place].split()} for place in (1, 2))
        return Result(printed, whole - {0} | parts - FINE_IN_PIPES)

    def _read(self, terminal):
        printed, answered, deadline = b"", 0, time.monotonic() + self._limit
        while True:
            ready, _, _ = select.select([terminal], [], [], 0.5)
            if ready:
                printed += os.read(terminal, 65536)
                end = END.search(printed)
                if end:
                    return printed[: end.start()] + printed[end.end() :], end
                if STAYS.search(printed):
                    return printed, None
                for word in QUESTION.findall(printed)[answered:]:
                    os.write(terminal, (word or b"y") + b"\n")
                    answered += 1
            elif self._bash.poll() is not None:
                raise Stuck("it ended the shell", printed)
            if time.monotonic() > deadline:
                raise Stuck(f"it still ran after {self._limit} s", printed)


def _drain(terminal):
    try:
        while os.read(terminal, 65536):
            pass
    except OSError:
        os.close(terminal)

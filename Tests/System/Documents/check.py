"""Runs pages of the manual side by side, each in its own namespaces. Scripts/suites/docs calls this."""

import json
import os
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path

import metrics
import sandbox
from page import has_steps, run_page, tell_story

ROOT = Path(__file__).resolve().parents[3]
# On this page every step must fail.
MISTAKES = "Tests/System/Documents/wrong.md"
SIDE_BY_SIDE = (os.cpu_count() or 1) + 1


class Run:
    def __init__(self, folder, program, namespaces):
        self.folder, self.program, self.namespaces = folder, program, namespaces
        self.processes = {}

    def check(self, pages, attempts):
        """The numbers of passed and failed steps, and the pages that passed only at a later attempt."""
        passed, failed, unstable = 0, 0, []
        waiting, tried = list(pages), []
        try:
            self.prepare()
            if MISTAKES in pages:
                # The whole manual is checked.
                faults = metrics.faults(ROOT, (self.folder / "story/cluster/metrics.txt").read_text(encoding="utf-8"))
                print(f"the metrics of the controller: {'as' if not faults else 'not as'} the reference says")
                print(*faults, sep="\n", end="\n" * bool(faults))
                passed, failed = int(not faults), len(faults)
            while waiting or self.processes:
                while waiting and len(self.processes) < SIDE_BY_SIDE:
                    tried.append(waiting[0])
                    self.start(waiting.pop(0))
                page, good, failures = self.finish_one()
                if failures and tried.count(page) < attempts:
                    print(f"{page}: once more")
                    waiting.append(page)
                    continue
                passed, failed = passed + good, failed + len(failures)
                if not failures and tried.count(page) > 1:
                    unstable.append(page)
        finally:
            for process, *_ in self.processes.values():
                process.kill()
                process.wait()
        return passed, failed, unstable

    def prepare(self):
        """Makes the folder that every page gets a copy of."""
        story = self.folder / "story"
        for name in "bin", "home", "cluster":
            (story / name).mkdir(parents=True)
        (story / "bin/interlock").touch()
        shutil.copytree(ROOT, story / "interlock", symlinks=True, ignore=_unneeded)
        self.launch(story, [], "story")
        _, output, status = self.wait()
        if status != 0:
            raise SystemExit("error: the cluster for the pages did not start\n" + output)

    def start(self, page):
        folder = self.folder_of(page)
        shutil.copytree(self.folder / "story", folder, symlinks=True)
        shutil.copy(ROOT / page, folder / "page.md")
        self.launch(folder, [page], page)

    def folder_of(self, page):
        return self.folder / page.replace("/", "-")

    def finish_one(self):
        page, output, _ = self.wait()
        shutil.rmtree(self.folder_of(page))
        try:
            steps, failures, seconds = json.loads(output)
        except ValueError:
            steps, failures, seconds = 1, [f"{page}: its test ended early\n{output}"], 0
        if page == MISTAKES:
            missed = steps - len(failures)
            failures = [f"{page}: {missed} mistakes were not found. It found these:", *failures] if missed else []
        passed = max(0, steps - len(failures))
        print(f"{page}: {passed} passed, {len(failures)} failed in {seconds} s", *failures, sep="\n", flush=True)
        return page, passed, failures

    def launch(self, folder, arguments, name):
        with open(f"{folder}.output", "w", encoding="utf-8") as output:
            process = sandbox.start(self.namespaces, str(folder), self.program, arguments, output)
        self.processes[process.pid] = process, name, folder

    def wait(self):
        """Waits until a process ends. Returns its name, output and exit code."""
        pid = os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT).si_pid
        process, name, folder = self.processes.pop(pid)
        status = process.wait()
        return name, Path(f"{folder}.output").read_text(encoding="utf-8"), status


def _unneeded(folder: str, names: list[str]) -> list[str]:
    """Builds, the folders of tools, and thousands of Swift files. No page reads them, and each gets a copy."""
    hidden = [name for name in names if name.startswith(".") and os.path.isdir(os.path.join(folder, name))]
    return hidden + [name for name in names if name.endswith(".swift")]


def _remove(folder):
    """Tries again, because a process may still write when it is killed."""
    end = time.monotonic() + 10
    while os.path.exists(folder):
        shutil.rmtree(folder, ignore_errors=time.monotonic() < end)


def main(program, *pages):
    for ending in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    results = os.environ.get("RESULTS_FOLDER")
    pages = [page for page in pages if has_steps((ROOT / page).read_text(encoding="utf-8"))]
    if not pages:
        print("these pages have nothing to run\n0 passed, 0 failed")
        return
    namespaces = sandbox.unshare()
    if namespaces is None:
        print("the pages cannot run, because this machine does not allow namespaces; see unshare(1)")
        passed, failed, skipped = 0, 0, len(pages)
    else:
        skipped, folder = 0, tempfile.mkdtemp(prefix="interlock-docs-")
        try:
            attempts = int(os.environ.get("TEST_ATTEMPTS") or 1)
            passed, failed, unstable = Run(Path(folder), program, namespaces).check(pages, attempts)
        finally:
            _remove(folder)
        if results and unstable:
            with open(f"{results}/unstable", "a", encoding="utf-8") as file:
                file.writelines(f"{page}\n" for page in unstable)
    if results:
        Path(results, "documents.count").write_text(f"{passed} {failed} {skipped}\n", encoding="utf-8")
    print(f"{passed} passed, {failed} failed")
    sys.exit(failed > 0 or passed + skipped == 0)


def inside(folder, program, *pages):
    """Runs in the namespaces: a page, or the story if there is none."""
    sandbox.enter(folder, program)
    if not pages:
        tell_story()
        return
    began = time.monotonic()
    steps, failures = run_page(pages[0])
    json.dump([steps, failures, round(time.monotonic() - began)], sys.stdout)


if __name__ == "__main__":
    if sys.argv[1] == "--inside":
        inside(*sys.argv[2:])
    else:
        main(*sys.argv[1:])

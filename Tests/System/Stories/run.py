"""Tells stories side by side, each in its own namespace. Scripts/suites/stories starts the cluster and calls this."""

import argparse
import functools
import json
import math
import os
import random
import statistics
import sys
import threading
import time
import traceback
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from api import Failure, crashes, timestamp
from defaults import DefaultsStory
from ends import EndStory
from facts import FactsStory
from failures import FailureStory
from grants import GrantStory
from leftovers import LeftoverStory
from operators import OperatorStory
from plots import NAMED, find
from pools import PoolStory
from preemptions import PreemptionStory
from releases import ChartStory, ReleaseStory
from repairs import RepairStory
from rights import RightsStory
from rollbacks import RollbackStory
from rollouts import RolloutStory
from series import SeriesStory, outcomes, summary
from services import ServiceStory
from theft import TheftStory
from together import TogetherStory
from world import World
from writes import WriteStory

FIXED_SEEDS = range(1, 8)
FIXED_SERIES = ("s1-6", "s7-12", "s529652448")
# They take both cores of a small machine with a burst of requests, or change something for the whole cluster.
ALONE = ("many-roles", "large-release", "default-class", "negative-priority", "remembered-revision")
# Seconds before the set-up of a story, and between two restarts of the controller.
SPACING, UPTIME = 2, 100
# How long the controller remembers a deleted policy, with a margin.
SETTLING = 40
# What Interlock answers when a busy machine makes it miss a deadline. A few such stories get a second try.
OVERLOAD = ("it could not be planned within", "has not answered the controller's requests in time")
MOST_SECOND_TRIES = 3
overloaded = []
# Beyond so many stories at a time, another one starts only while at most so many threads per core wait for their turn.
LEAST_WIDTH, MOST_LOAD = 8, 1.75
running = set()
# With fewer minutes, not even a fast machine tells all stories.
FULL_RUN_MINUTES = 25


def wait_for_room():
    """On a saturated machine, more stories at a time finish no sooner, and make Interlock miss its deadlines."""
    while True:
        samples = []
        for _ in range(10):
            time.sleep(SPACING / 10)
            samples.append(int(Path("/proc/loadavg").read_text().split()[3].split("/")[0]))
        if len(running) < LEAST_WIDTH or statistics.mean(samples) <= MOST_LOAD * os.cpu_count():
            return


def tell(world, name, turn, prefix="story", last_start=math.inf):
    """Returns whether the story has passed; None if it could not start in time."""
    plot = find(name)
    kinds = {
        "pool": PoolStory,
        "rights": RightsStory,
        "theft": TheftStory,
        "facts": FactsStory,
        "grant": GrantStory,
        "leftover": LeftoverStory,
        "operator": OperatorStory,
        "series": SeriesStory,
        "defaults": DefaultsStory,
        "rollback": RollbackStory,
        "rollout": RolloutStory,
        "preemption": PreemptionStory,
        "repair": RepairStory,
        "service": ServiceStory,
        "failure": FailureStory,
        "together": TogetherStory,
        "helm": ReleaseStory,
        "chart": ChartStory,
        "write": WriteStory,
    }
    story = kinds.get(plot.end, EndStory)(world, f"{prefix}-{name}", plot)
    try:
        with turn:
            if time.time() > last_start:
                return None
            wait_for_room()
            running.add(story)
            story.set_up()
        story.tell()
        story.expect_others_unharmed()
        story.tear_down()
    except Exception as error:
        print(f"FAILED {name} ({plot}): {error if isinstance(error, Failure) else traceback.format_exc()}", flush=True)
        # CI keeps only the output.
        print(f"  its pods at {timestamp()}: {story.describe_pods()}", flush=True)
        report = story.interlock("status", "-o", "json", check=False) + json.dumps(story.events(), indent=1)
        (world.folder / f"{story.name}.log").write_text(report)
        if name in NAMED and any(words in str(error) for words in OVERLOAD):
            overloaded.append(name)
        return False
    finally:
        running.discard(story)
    print(f"ok {name} ({plot}): {story.note}", flush=True)
    return True


def parse():
    parser = argparse.ArgumentParser(prog="Scripts/suites/stories", description="See CONTRIBUTING.md.")
    parser.add_argument("stories", nargs="*", help=f"seeds, series such as s7 or s1-10, or some of: {', '.join(NAMED)}")
    parser.add_argument("--new", type=int, default=0, metavar="COUNT", help="tell so many stories with new seeds")
    parser.add_argument("--series", type=int, default=0, metavar="COUNT", help="send so many series with new seeds")
    parser.add_argument("--width", type=int, default=24, help="most stories at a time (default: 24)")
    parser.add_argument("--minutes", type=float, default=math.inf, help="start no story after so many minutes")
    options = parser.parse_args()
    for name in options.stories:
        if not find(name):
            parser.error(f"{name} is neither a seed nor the name of a story")
    names = options.stories + [str(seed) for seed in random.sample(range(10**9), options.new)]
    first, share = random.randrange(10**9), options.series // options.width + 1
    seeds = range(first, first + options.series)
    names += [f"s{seed}-{min(seed + share - 1, seeds[-1])}" for seed in seeds[::share]]
    names = names or [*FIXED_SERIES, *map(str, FIXED_SEEDS), *NAMED]
    if options.minutes < FULL_RUN_MINUTES:
        # Otherwise the same kinds of stories would be left out each time.
        print(f"the order of the stories has the seed {first}", flush=True)
        random.Random(first).shuffle(names)
    return names, options.width, time.time() + 60 * options.minutes


def main():
    names, width, last_start = parse()
    world = World(os.environ["INTERLOCK"], Path(os.environ["STORY_CLUSTER"]))
    try:
        world.set_up(nodes=width + 4)
        print(f"telling {len(names)} stories; each takes two to four minutes", flush=True)
        with ThreadPoolExecutor(width) as pool:
            turn = threading.Semaphore(2)
            start = functools.partial(pool.submit, tell, world, turn=turn, last_start=last_start)
            told = [start(name) for name in names if name not in ALONE]
            while wait(told, timeout=UPTIME * (1 + len(world.outages)) - SETTLING).not_done:
                world.is_restart_near = True
                if not wait(told, timeout=SETTLING).not_done:
                    break
                with world.uptime.alone():
                    world.restart_controller()
            for name in (name for name in names if name in ALONE):
                told.append(start(name))
                wait(told)
            if int(os.environ.get("TEST_ATTEMPTS", "1")) > 1 and len(overloaded) <= MOST_SECOND_TRIES:
                for name in list(overloaded):
                    print(f"a second try for {name}, alone, because the machine was too busy", flush=True)
                    told.append(pool.submit(tell, world, name, turn, "again"))
                    wait(told)
    finally:
        world.stop()
    for crash in set(crashes):
        print(f"FAILED a simulated controller: {crash}")
    if outcomes:
        print(summary())
    results = [story.result() for story in told]
    passed, skipped = results.count(True), results.count(None)
    if skipped:
        print(f"skipped: {skipped} of {len(names)} stories had no time to start; make stories tells all")
    failed = len(names) - passed - skipped + len(set(crashes))
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())

"""Takes screenshots of the console of `interlock demo --console`: each page at 1440 and 390 pixels, light and dark."""

import argparse
import contextlib
import itertools
import subprocess
from pathlib import Path

from accessibility import findings
from company import PAGES, SIZES, THEMES, Company, chromium, company
from playwright.sync_api import sync_playwright

ROOT = Path(__file__).resolve().parents[3]
FILES = ROOT / "Sources/Tools/CConsoleFiles"
# The pictures of the manual: page, size and theme. They show what fits on the screen.
CHOSEN = {
    "approvals": ("approvals", "1440", "light"),
    "console": ("task-triple", "1440", "light"),
    "money": ("money", "1440", "dark"),
    "phone": ("task-deletion", "390", "light"),
}


def arguments():
    parser = argparse.ArgumentParser(prog="Scripts/generate/screenshots", description=__doc__)
    parser.add_argument("pages", nargs="*", metavar="PAGE", help=f"a path, or one of {', '.join(PAGES)}; default: all")
    parser.add_argument("--into", type=Path, default=ROOT / ".build/screenshots", metavar="DIRECTORY")
    parser.add_argument("--size", choices=SIZES, help="only this width")
    parser.add_argument("--theme", choices=THEMES, help="only this theme")
    parser.add_argument("--docs", action="store_true", help="update the screenshots in docs/images instead")
    parser.add_argument("--axe", action="store_true", help="also print what axe finds on each page")
    parser.add_argument("--demo", metavar="FILE", help="use the running demo whose output is in this file")
    parser.add_argument("--company", metavar="DIRECTORY", help="play these files instead of the built-in company")
    parser.add_argument("--working-tree", action="store_true", help="take style and script from the source files")
    options = parser.parse_args()
    for page in options.pages:
        if page not in PAGES and not page.startswith("/"):
            parser.error(f"{page} is neither the name of a page nor a path")
    return options


def use_working_tree(page):
    style = "".join(file.read_text() for file in sorted(FILES.glob("style/*.css")))
    page.route("**/console.css*", lambda route: route.fulfill(content_type="text/css; charset=utf-8", body=style))
    page.route("**/console.js*", lambda route: route.fulfill(path=FILES / "console.js"))


@contextlib.contextmanager
def camera(place, browser, options, size, theme, **more):
    """A function that takes a picture of a page."""
    page = place.visit(browser, viewport=SIZES[size], color_scheme=theme, reduced_motion="reduce", **more)
    if options.working_tree:
        use_working_tree(page)

    def take(name, file, is_whole):
        page.set_viewport_size(SIZES[size])
        status = page.goto(PAGES.get(name, name)).status
        page.wait_for_function("() => document.getElementById('waiting')?.textContent !== ''")
        if is_whole:
            # As high as the page, so that the parts that stay in view are at its edges.
            height = page.evaluate("document.documentElement.scrollHeight")
            page.set_viewport_size(SIZES[size] | {"height": min(height, 8000)})
        page.screenshot(path=file)
        print(file, *([] if status == 200 else [f"(status {status})"]), flush=True)
        if options.axe:
            print("  axe:", findings(page) or "no findings", flush=True)

    with page.context:
        yield take


def take_all(place, browser, options):
    sizes, themes = [options.size] if options.size else SIZES, [options.theme] if options.theme else THEMES
    for size, theme in itertools.product(sizes, themes):
        with camera(place, browser, options, size, theme) as take:
            for name in options.pages or PAGES:
                stem = "".join(letter if letter.isalnum() else "-" for letter in name).strip("-") or "approvals"
                take(name, options.into / f"{stem}-{size}-{theme}.png", is_whole=True)


def take_chosen(place, browser, options):
    for image, (name, size, theme) in CHOSEN.items():
        file = ROOT / f"docs/images/{image}.png"
        with camera(place, browser, options, size, theme, device_scale_factor=1.5) as take:
            take(name, file, is_whole=False)
        subprocess.run(["pngquant", "--force", "--strip", "--nofs", "--output", file, "128", file], check=True)


def main():
    options = arguments()
    files = ["--company", options.company] if options.company else []
    demo = contextlib.nullcontext(Company(options.demo)) if options.demo else company(*files)
    with demo as place, sync_playwright() as playwright, chromium(playwright) as browser:
        (take_chosen if options.docs else take_all)(place, browser, options)


main()

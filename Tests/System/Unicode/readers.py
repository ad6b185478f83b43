"""Reads each format with Python's own parser, and fails if a text has become more than text."""

import csv
import html.parser
import io
import json
import re
import unicodedata
from xml.etree import ElementTree

ELEMENTS = """a blockquote body button caption circle code dd del details div dl dt em fieldset figcaption figure form g
    h1 h2 h3 head header html img input ins label legend li line link main mark meta nav ol option p path polygon
    polyline pre q rect script section select span strong style summary svg table tbody td text textarea th thead time
    title tr ul""".split()
# The console's own files, with their versions.
FILES = {"script": r"/console\.js\?v=\w+", "img": r"/icon\.svg\?v=\w+"}
MARK = r"<U\+([0-9A-F]{4,6})>"
# What a difference shows for a space, a tab and a carriage return.
SPACES = "[␣⇥␍]"
# Beside the categories: fillers, selectors, unassigned planes, and joiners between letters that need none.
BLANK = re.compile(
    "[\u034f\u115f\u1160\u2800\u3164\uffa0\ufe00-\ufe0d\ufffe\uffff\U00040000-\U000effff]"
    "|[a-zA-Z][\u200c\u200d\ufe0e\ufe0f][a-zA-Z]"
)


def visible(text, layout="\n"):
    """Returns the text, which has nothing that a reader could miss."""
    kinds = {"Cc", "Cf", "Co", "Cs", "Zl", "Zp"}
    found = [c for c in set(text) if unicodedata.category(c) in kinds and c not in layout + "\u200c\u200d"]
    found += BLANK.findall(text)
    assert not found, f"it has {ascii(found[:5])}"
    return text


def shows(shown, written):
    """Nothing of a text is lost: its marks say what it was."""
    restored = re.sub(MARK, lambda mark: chr(int(mark.group(1), 16)), shown)
    return re.sub("[\r\n\t]", " ", written) in re.sub("[\r\n\t]", " ", restored)


class Page(html.parser.HTMLParser):
    def __init__(self, source):
        super().__init__()
        self.open, self.text, self.policy = [], "", ""
        self.feed(visible(source, "\r\n\t"))
        self.close()
        assert not self.open, f"{self.open} have no end"

    def handle_starttag(self, tag, attrs):
        values = dict(attrs)
        assert tag in ELEMENTS, f"it has the element {ascii(tag)}"
        assert all(re.fullmatch("(?!on)[a-z-]+[12]?", name) for name in values), f"{tag} has {ascii(attrs)}"
        assert tag not in FILES or re.fullmatch(FILES[tag], values.get("src", "")), f"it has a foreign {tag}"
        assert re.match("/(?!/)|#", values.get("href", "/")), f"it has a link to {ascii(values['href'])}"
        if values.get("http-equiv") == "Content-Security-Policy":
            self.policy = values["content"]
        if tag not in ("img", "input", "link", "meta"):
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open[-1:] == [tag], f"{ascii(tag)} ends within {self.open}"
        self.open.pop()

    def handle_comment(self, data):
        raise AssertionError(f"it has the comment {ascii(data)}")

    def handle_data(self, data):
        is_marked = self.open[-1:] == ["mark"]
        assert not is_marked or re.fullmatch(f"({MARK}|{SPACES})+", data), f"{ascii(data)} looks like a mark"
        self.text += data


def table(source):
    rows = list(csv.reader(io.StringIO(visible(source, "\r\n"), newline=""), strict=True))
    assert len(rows) == source.count("\n"), "a cell has several lines"
    for row in rows:
        assert len(row) == len(rows[0]), f"a row has {len(row)} cells: {ascii(row)}"
    # Spreadsheets of many countries divide lines at semicolons.
    for row in rows + list(csv.reader(source.split("\r\n"), delimiter=";")):
        for cell in row:
            assert not re.match(r"\s*[=+@-]", cell) or re.fullmatch(r"-[0-9.]+", cell), f"{ascii(cell)} is a formula"
    return rows


def document(source):
    return json.loads(visible(source))


def sarif(source):
    results = document(source)["runs"][0]["results"]
    for result in results:
        message = visible(result["message"]["text"])
        rest = re.sub(r"\\[][\\]|\{\{|\}\}", "", message)
        assert not re.search(r"[][{}\\]", rest), f"{ascii(message)} has a link or a placeholder"
    return results


def junit(source):
    root = ElementTree.fromstring(visible(source))
    known = {"testsuites", "testsuite", "testcase", "failure", "error", "system-out"}
    for element in root.iter():
        assert element.tag in known and "onclick" not in element.attrib, f"it has {ascii(element.tag)}"
    assert len(root.findall("*/testcase")) == int(root.get("tests")), "it has another number of cases than it says"
    return root

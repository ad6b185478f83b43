// Keeps a page current. Everything works without this script; the browser's own button then loads a page again.
"use strict";

const OPEN_MENUS = ".menu[open], .overflow[open]";
const main = document.getElementById("main");
const updated = document.getElementById("updated");
const offline = document.getElementById("offline");
const waiting = document.getElementById("waiting");

// What the buttons of this page decide on, such as the digest of a plan. It is set when the first button is shown, and never
// again: nothing may take the place of what somebody has begun to read.
let bound = null;
let isOutdated = false;
let loadedAt = Date.now();

function bind() {
  if (bound === null && main.querySelector("form[data-bound]")) bound = main.dataset.binding ?? "";
}

// Makes `shown` equal to `next`, and keeps what the reader has focused, typed or opened.
function patch(shown, next) {
  if (shown.nodeName !== next.nodeName || shown.id !== next.id) return shown.replaceWith(next);
  if (shown.nodeType !== Node.ELEMENT_NODE) {
    if (shown.nodeValue !== next.nodeValue) shown.nodeValue = next.nodeValue;
    return;
  }
  if (shown.isEqualNode(next)) return;
  for (const name of new Set([...shown.getAttributeNames(), ...next.getAttributeNames()])) {
    if (name === "open" || shown.getAttribute(name) === next.getAttribute(name)) continue;
    if (next.hasAttribute(name)) shown.setAttribute(name, next.getAttribute(name));
    else shown.removeAttribute(name);
  }
  const ids = new Set([...next.children].map((child) => child.id));
  for (const child of [...shown.children]) if (child.id && !ids.has(child.id)) child.remove();
  const wanted = [...next.childNodes];
  wanted.forEach((child, index) => {
    const current = shown.childNodes[index];
    const isNew = child.id && ![...shown.children].some((other) => other.id === child.id);
    if (!current || isNew) return shown.insertBefore(child, current ?? null);
    // Parts without a name give way to one with a name, which can have a half-written form.
    if (child.id) while (shown.childNodes[index] && shown.childNodes[index].id !== child.id) shown.childNodes[index].remove();
    if (!shown.childNodes[index]) return shown.append(child);
    if (!child.id && current.id) return shown.insertBefore(child, current);
    patch(shown.childNodes[index], child);
  });
  while (shown.childNodes.length > wanted.length) shown.lastChild.remove();
}

function facts(root) {
  return new Map([...root.querySelectorAll("[data-fact]")].map((part) => [part.dataset.fact, part]));
}

// Disables the buttons, and shows beside them what is different now.
function showOutdated(next) {
  isOutdated = true;
  for (const button of main.querySelectorAll("form[data-bound] button")) button.disabled = true;
  const list = document.createElement("dl");
  const now = facts(next);
  for (const [name, before] of facts(main)) {
    const after = now.get(name);
    if (!after || after.textContent === before.textContent) continue;
    list.appendChild(document.createElement("dt")).textContent = name;
    for (const [tag, part] of [["del", before], ["ins", after]]) {
      const line = list.appendChild(document.createElement("dd")).appendChild(document.createElement(tag));
      line.append(...part.cloneNode(true).childNodes);
    }
  }
  for (const notice of main.querySelectorAll(".changed")) {
    const place = notice.querySelector(".changed-facts");
    if (!place.firstChild?.isEqualNode(list)) place.replaceChildren(list.cloneNode(true));
    notice.hidden = false;
  }
}

async function read(address) {
  const response = await fetch(address, { redirect: "error" });
  return { status: response.status, text: await response.text() };
}

async function refresh() {
  const { status, text } = await read(location.href);
  const next = new DOMParser().parseFromString(text, "text/html").getElementById("main");
  if (!next || (status !== 200 && status !== 404)) throw new Error(`the console answered ${status}`);
  if (isOutdated || (bound !== null && (next.dataset.binding ?? "") !== bound)) showOutdated(next);
  else patch(main, next);
  bind();
  loadedAt = Date.now();
}

// The number in the frame needs a list of all tasks, so other pages do not wait for it.
async function count() {
  let number = main.dataset.waiting;
  if (number === undefined) {
    const { status, text } = await read("/waiting");
    number = status === 200 ? text : "?";
  }
  waiting.textContent = number;
  waiting.hidden = number === "0";
}

// A slow answer means a large cluster, which is then asked less often.
function repeat(work, { first, every, done = () => {} }) {
  setTimeout(async () => {
    const start = Date.now();
    if (!document.hidden) await work().then(() => done(true), () => done(false));
    repeat(work, { first: Math.max(every, 5 * (Date.now() - start)), every, done });
  }, first);
}

bind();
if (main.dataset.live !== undefined) {
  repeat(refresh, { first: 3000, every: 3000, done: (isRead) => (offline.hidden = isRead) });
  setInterval(() => {
    const seconds = Math.round((Date.now() - loadedAt) / 1000);
    updated.textContent = isOutdated ? "This page is out of date" : `Updated ${seconds} s ago`;
  }, 1000);
}
if (waiting) repeat(count, { first: 0, every: main.dataset.waiting === undefined ? 20000 : 1000 });

document.addEventListener("keydown", (event) => {
  if (event.key === "Escape") for (const menu of document.querySelectorAll(OPEN_MENUS)) menu.open = false;
});
document.addEventListener("click", (event) => {
  for (const menu of document.querySelectorAll(OPEN_MENUS)) if (!menu.contains(event.target)) menu.open = false;
});

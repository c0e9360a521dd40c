"use strict";
const copyText = async text => {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // A page that is served without HTTPS has no clipboard API.
    const field = document.createElement("textarea");
    field.className = "announcement";
    field.value = text;
    document.body.append(field);
    field.select();
    const isCopied = document.execCommand("copy");
    field.remove();
    return isCopied;
  }
};
(() => {
  const get = id => document.getElementById(id), tools = document.querySelector(".tools");
  tools.hidden = false;
  // A fold that only a link has opened closes when the reader leaves it, because an open one is printed.
  // The browser opens it before any event, so only a click on its heading shows that the reader wants it open.
  const openedByLinks = new Set(), wanted = new WeakSet(document.querySelectorAll("details[open]"));
  addEventListener("click", event => {
    const fold = event.target.closest("summary")?.parentElement;
    if (!fold) return;
    openedByLinks.delete(fold);
    if (fold.open) wanted.delete(fold);
    else wanted.add(fold);
  });
  const open = () => {
    const target = location.hash.length > 1 && get(decodeURIComponent(location.hash.slice(1)));
    for (const fold of openedByLinks) {
      if (target && fold.contains(target)) continue;
      fold.open = false;
      openedByLinks.delete(fold);
    }
    if (!target) return;
    for (let fold = target.closest("details"); fold; fold = fold.parentElement.closest("details")) {
      if (!wanted.has(fold)) openedByLinks.add(fold);
      fold.open = true;
    }
    // A part that shows the target in its own way cancels the event.
    if (target.dispatchEvent(new Event("reveal", { bubbles: true, cancelable: true }))) target.scrollIntoView();
  };
  addEventListener("hashchange", open);
  // A second click on a link does not change the hash, but its target may have been hidden since the first.
  addEventListener("click", event => {
    const link = event.target.closest("a[href^='#']");
    // A link in a chart has no `hash` property.
    if (link?.getAttribute("href") !== location.hash || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open();
  });
  open();
  // The style sheet opens these folds on paper too, but only in browsers that support ::details-content.
  let openedForPrint = [];
  addEventListener("beforeprint", () => {
    openedForPrint = [...document.querySelectorAll("details.on-paper:not([open])")];
    for (const fold of openedForPrint) fold.open = true;
  });
  addEventListener("afterprint", () => {
    for (const fold of openedForPrint) fold.open = false;
  });
  const announcement = document.createElement("p");
  announcement.className = "announcement";
  announcement.setAttribute("aria-live", "polite");
  document.querySelector("main").append(announcement);
  const copyOnClick = (button, readText) => {
    const label = button.textContent;
    button.addEventListener("click", async () => {
      button.textContent = announcement.textContent = await copyText(readText()) ? "Copied" : "Not copied";
      button.focus();
      setTimeout(() => { button.textContent = label; announcement.textContent = ""; }, 2000);
    });
  };
  copyOnClick(get("copy"), () => get("ticket").value);
  for (const code of document.querySelectorAll(".cmd > code")) {
    const readCommand = () => [...code.childNodes].map(line => line.textContent).join("\n");
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = "Copy";
    const name = () => button.setAttribute("aria-label", `Copy command: ${readCommand()}`);
    name();
    code.addEventListener("change", name);
    copyOnClick(button, readCommand);
    code.after(button);
  }
  get("print").addEventListener("click", () => print());
  const zone = get("zone");
  let isUtc = false;
  if (zone) zone.addEventListener("click", () => {
    for (const time of document.querySelectorAll("[data-utc]")) {
      [time.textContent, time.dataset.utc] = [time.dataset.utc, time.textContent];
    }
    isUtc = !isUtc;
    zone.textContent = isUtc ? "Show local time" : "Show UTC";
  });
})();

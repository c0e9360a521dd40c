"use strict";
// Unlike the clipboard API, this also works on a page that is served without HTTPS or in a sandbox.
const copyText = (text, html) => {
  const field = Object.assign(document.createElement("textarea"), { className: "announcement", value: text });
  field.addEventListener("copy", event => {
    event.preventDefault();
    event.clipboardData.setData("text/plain", text);
    if (html) event.clipboardData.setData("text/html", html);
  });
  document.body.append(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  return isCopied;
};
(() => {
  const get = id => document.getElementById(id);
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
  const copyOnClick = (button, copy) => {
    const label = button.textContent;
    button.addEventListener("click", () => {
      button.textContent = announcement.textContent = copy() ? "Copied" : "Not copied";
      button.focus();
      setTimeout(() => { button.textContent = label; announcement.textContent = ""; }, 2000);
    });
  };
  const addCopyButton = code => {
    const readCommand = () => [...code.childNodes].map(line => line.textContent).join("\n");
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = "Copy";
    const name = () => button.setAttribute("aria-label", `Copy command: ${readCommand()}`);
    name();
    code.addEventListener("change", name);
    copyOnClick(button, () => copyText(readCommand()));
    code.after(button);
  };
  const switchZone = ({ currentTarget: button }) => {
    for (const time of document.querySelectorAll("[data-utc]")) {
      [time.textContent, time.dataset.utc] = [time.dataset.utc, time.textContent];
    }
    button.textContent = button.classList.toggle("utc") ? "Show local time" : "Show UTC";
  };
  // The editor sends this event again for each page that it draws.
  addEventListener("drawn", () => {
    const main = document.querySelector("main");
    main.append(announcement);
    main.querySelector(".tools").hidden = false;
    main.querySelectorAll(".cmd > code").forEach(addCopyButton);
    copyOnClick(get("copy"), () => get("ticket") ? copyText(get("ticket").value) : copyStory(main));
    get("print").addEventListener("click", () => print());
    get("zone")?.addEventListener("click", switchZone);
  });
  dispatchEvent(new Event("drawn"));
  open();
})();

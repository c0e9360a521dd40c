"use strict";
(() => {
  const get = id => document.getElementById(id), tools = document.querySelector(".tools");
  tools.hidden = false;
  const open = () => {
    const target = location.hash.length > 1 && get(decodeURIComponent(location.hash.slice(1)));
    for (let node = target; node; node = node.parentElement) if (node.tagName === "DETAILS") node.open = true;
    if (target) target.scrollIntoView();
  };
  addEventListener("hashchange", open);
  open();
  get("copy").addEventListener("click", async event => {
    const button = event.currentTarget, ticket = get("ticket"), label = button.textContent;
    try {
      await navigator.clipboard.writeText(ticket.value);
    } catch {
      ticket.hidden = false;
      ticket.select();
      document.execCommand("copy");
      ticket.hidden = true;
    }
    button.textContent = "Copied";
    setTimeout(() => { button.textContent = label; }, 2000);
  });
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

// Filters the merged logs and shows the row that a link leads to. This runs before report.js.
"use strict";
(() => {
  const count = (number, noun) => `${number.toLocaleString("en-US")} ${noun}${number === 1 ? "" : "s"}`;

  const setUp = pane => {
    const find = selector => pane.querySelector(selector);
    const findAll = selector => [...pane.querySelectorAll(selector)];
    const box = find(".lines"), search = find("input[type=search]"), routine = find(".routine");
    const rows = findAll("tr[data-l]"), files = findAll(".files samp").map(file => file.textContent);
    const switches = new Map(findAll(".node").map(input => [input.value, input]));
    let current = null;

    const switchOf = row => switches.get(row.cells[1].textContent);
    // Whoever searches wants every match, so a text in the filter also shows routine lines.
    const isFolded = row => routine?.checked === false && row.classList.contains("r") && !search.value.trim();
    const hasText = row => {
      const wanted = search.value.trim().toLowerCase().replace(/\s+/g, " ");
      if (!wanted) return true;
      const text = [...row.cells].map(cell => cell.textContent).join(" ");
      return text.toLowerCase().replace(/\s+/g, " ").includes(wanted);
    };
    const locationOf = row => {
      const [file, line] = row.dataset.l.split(":");
      return `${files[file]}, line ${line}`;
    };
    const scrollTo = row => {
      box.scrollTop += row.getBoundingClientRect().top - box.getBoundingClientRect().top - box.clientHeight / 4;
    };

    const update = () => {
      for (const row of rows) row.hidden = switchOf(row)?.checked === false || !hasText(row) || isFolded(row);
      const shown = rows.filter(row => !row.hidden).length;
      const parts = [`Showing ${shown.toLocaleString("en-US")} of ${count(rows.length, "line")}.`];
      parts.push(current && !current.hidden ? `Selected: ${locationOf(current)}.` : "Select a line to see its file.");
      find(".shown").textContent = parts.join(" ");
    };
    const select = row => {
      current?.classList.remove("here");
      current = row;
      row.classList.add("here");
      update();
    };
    const start = document.getElementById(pane.dataset.focus);
    const keepPosition = () => {
      const row = [current, start].find(candidate => candidate && !candidate.hidden);
      if (row) scrollTo(row);
    };

    // Only the filters that hide the row are reset.
    pane.addEventListener("reveal", event => {
      const row = event.target;
      if (!row.dataset.l) return;
      event.preventDefault();
      if (!hasText(row)) search.value = "";
      if (switchOf(row)) switchOf(row).checked = true;
      if (isFolded(row)) routine.checked = true;
      select(row);
      pane.scrollIntoView({ block: "start" });
      scrollTo(row);
      row.tabIndex = -1;
      row.focus({ preventScroll: true });
    });
    find(".controls").addEventListener("input", () => {
      update();
      keepPosition();
    });
    // A browser that restores the switches after a reload sends no input event.
    addEventListener("pageshow", update);
    for (const button of findAll("button")) {
      button.addEventListener("click", () => box.scrollBy(0, button.value * box.clientHeight * 0.8));
    }
    box.addEventListener("click", event => {
      const row = event.target.closest("tr[data-l]");
      if (row) select(row);
    });

    pane.classList.add("live");
    find(".controls").hidden = false;
    update();
    // A pane in a closed fold or on another page has no height yet, so it is scrolled when it first appears.
    const observer = new IntersectionObserver(entries => {
      if (!entries.some(entry => entry.isIntersecting)) return;
      observer.disconnect();
      if (box.scrollTop === 0) keepPosition();
    });
    if (pane.closest("details, [hidden]")) observer.observe(box);
    else keepPosition();
  };

  addEventListener("drawn", () => document.querySelectorAll(".pane").forEach(setUp));
})();

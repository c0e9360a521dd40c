"use strict";
// "Not the outage on your ticket?". Without this script, the fold has only the command with placeholders.
(() => {
  const lookup = document.getElementById("outage-lookup");
  if (!lookup) return; // A saved report has no such fold.
  const field = name => lookup.querySelector(`[name="${name}"]`);
  const [search, subject, at, ended] = ["search", "outage", "at", "ended"].map(field);
  const status = lookup.querySelector(".lookup-status"), code = lookup.querySelector(".cmd > code");
  const lists = new Map([...lookup.querySelectorAll("[data-subject]")].map(list => [list.dataset.subject, list]));
  const groups = [...subject.querySelectorAll("optgroup")].map(group => [group, [...group.children]]);
  const quote = word => /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

  for (const way of lookup.querySelectorAll(".on-server")) way.hidden = !CASE_PATH;
  for (const way of lookup.querySelectorAll(".in-shell")) way.hidden = Boolean(CASE_PATH);

  const writeLink = () => {
    if (!CASE_PATH) return;
    const query = new URLSearchParams({ outage: subject.value, at: at.value.trim(), ended: ended.value.trim() });
    lookup.querySelector(".on-server a").href = `${CASE_PATH}${subject.value || at.value ? `?${query}` : ""}#again`;
  };

  const showPeriods = () => {
    for (const [key, list] of lists) list.hidden = key !== subject.value;
    const count = Number(lists.get(subject.value)?.dataset.count ?? 0);
    const periods = count === 1 ? "1 outage or stop" : `${count} outages or stops`;
    if (!subject.value) status.textContent = subject.options.length > 1 ? "" : "Nothing matches this search.";
    else if (count) status.textContent = `This report has ${periods} for this subject:`;
    else status.textContent = "This report has no outage or stop for this subject. That does not rule one out.";
  };

  const writeCommand = () => {
    if (!code) return;
    writeLink();
    const start = at.value.trim(), end = ended.value.trim();
    const words = ["--outage", subject.value || "GUEST_OR_NODE"];
    // An end needs a start, so the command asks for one.
    if (start || end) words.push("--at", start || "TIME");
    if (end) words.push("--ended", end);
    code.textContent = [code.dataset.start, ...words.map(quote)].join(" ");
    code.dispatchEvent(new Event("change"));
  };

  // Typed times belong to the ticket and stay, whereas those of a listed period belong to its subject.
  const dropForeignTimes = () => {
    const taken = [...lookup.querySelectorAll("[data-at]")].filter(button => button.dataset.at === at.value);
    if (taken.length && !taken.some(button => lists.get(subject.value)?.contains(button))) at.value = ended.value = "";
  };

  // Safari shows hidden options, so those that do not match are taken out of the list.
  const filterSubjects = () => {
    const words = search.value.toLowerCase().split(/\s+/).filter(Boolean), chosen = subject.value;
    const matches = option => words.every(word => `${option.text} ${option.value}`.toLowerCase().includes(word));
    for (const [group, options] of groups) {
      group.replaceChildren(...options.filter(matches));
      if (group.children.length) subject.append(group);
      else group.remove();
    }
    // A search selects its first match, unless it is the whole ID or name of another one.
    const found = [...subject.options].slice(1);
    const isNamed = option => words.every(word => option.text.toLowerCase().split(/[\s()]+/).includes(word));
    subject.value = words.length ? (found.find(isNamed) ?? found[0])?.value ?? "" : chosen;
  };

  lookup.addEventListener("input", ({ target }) => {
    if (target === search) filterSubjects();
    if (target === search || target === subject) {
      showPeriods();
      dropForeignTimes();
    }
    writeCommand();
  });
  lookup.addEventListener("click", ({ target }) => {
    if (!target.dataset.at) return;
    [at.value, ended.value] = [target.dataset.at, target.dataset.ended];
    writeCommand();
    at.focus();
  });
  // A browser may have restored the fields after a reload.
  addEventListener("pageshow", () => {
    showPeriods();
    writeCommand();
  });
  for (const fields of lookup.querySelectorAll(".lookup-fields")) fields.hidden = false;
})();

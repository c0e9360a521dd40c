// Filters the other activity by guest and node. Without this script, the fold has all rows.
(() => {
  const makeFilter = (label, subjects) => {
    const options = subjects.map(subject => new Option(SUBJECTS[subject] ?? subject, subject));
    const select = make("select", { name: label }, new Option("All", ""), ...options);
    return make("label", { hidden: !options.length }, `${label} `, select);
  };

  const setUp = fold => {
    const rows = all(fold, "li"), count = make("output");
    const subjects = [...new Set(rows.flatMap(subjectsOf))];
    if (subjects.length < 2) return;
    subjects.sort((one, other) => one.localeCompare(other, "en", { numeric: true }));
    const nodes = subjects.filter(subject => subject.startsWith("node:"));
    const guests = subjects.filter(subject => !nodes.includes(subject));
    const filters = make("p", { className: "filters" }, makeFilter("Guest", guests), makeFilter("Node", nodes), count);
    filters.addEventListener("input", () => {
      const wanted = all(filters, "select").map(select => select.value).filter(Boolean);
      for (const row of rows) row.hidden = !wanted.every(subject => subjectsOf(row).includes(subject));
      count.textContent = wanted.length ? `${rows.filter(row => !row.hidden).length} of ${rows.length} shown` : "";
    });
    fold.querySelector("ol").before(filters);
  };

  addEventListener("drawn", () => all(document, ".activity").forEach(setUp));
})();

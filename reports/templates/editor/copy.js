// Copies the story that a page shows, as simple HTML and as plain text. Ticket systems take one or the other.
const NOT_COPIED = `[hidden], button, .buttons, .offer, .cite, .proof, a.details, .number, .chart, .draw, .lead-up,
  .proofs, .activity, [id$=totals], section:has(> .pane), #appendix, .announcement`;
const COPIED_TAGS = new Set("H1 H2 H3 P UL OL LI TABLE THEAD TBODY TR TH TD B I CODE PRE".split(" "));
const MOST_COPIED_LINES = 4;

// The best line behind the headline and each marked row, with its node instead of its path.
const citedLines = page => {
  const links = all(storyIn(page) ?? page, "h1 .cite, .sequence li:has(.mark) .cite");
  const lines = links.map(link => clone(first(page, `[id="${targetOf(link)}"] > span`)));
  for (const line of lines) removeAll(line, "a, .u");
  return [...new Set(lines.map(lineOf))].slice(0, MOST_COPIED_LINES);
};

// Returns nodes without attributes, in the few elements that ticket systems keep.
const simplify = node => {
  if (node.nodeType === Node.TEXT_NODE) return [node.textContent];
  if (node.matches(".cmd")) {
    const place = all(node, ":scope > span").map(span => make("p", `Run ${span.textContent}:`));
    return [...place, make("pre", first(node, "code").textContent)];
  }
  if (node.matches("details")) return [make("p", ...simplify(first(node, "summary")))];
  const children = [...node.childNodes].flatMap(simplify);
  if (node.matches(".mark")) return ["[", make("b", ...children), "]"];
  if (node.matches(".timed")) return [make("ul", ...children)];
  if (!COPIED_TAGS.has(node.tagName)) return children;
  const tag = { H1: "h2", H2: "h3", H3: "h4" }[node.tagName] ?? node.tagName;
  return [make(tag, node.start > 1 ? { start: node.start } : {}, ...children)];
};

const summarize = page => {
  const lines = citedLines(page), copy = clone(page);
  removeAll(copy, NOT_COPIED);
  const about = first(copy, ".about"), footer = first(copy, "footer");
  about.textContent = [...about.children].map(part => `${lineOf(part)}.`).join(" ");
  first(copy, "header").append(about);
  if (first(page, "[data-story]")) {
    const hasSteps = Boolean(first(copy, "details.repair, .follow-up a, [data-warning] a"));
    const notes = [hasSteps && "The report has the steps of each repair, with their cautions.",
      first(footer, ".edit-legend")?.textContent].filter(Boolean);
    const evidence = lines.length ? [make("h2", "Evidence"), make("pre", lines.join("\n"))] : [];
    footer.replaceChildren(...evidence, ...notes.length ? [make("p", notes.join(" "))] : []);
  }
  removeAll(copy, "a[href^='#']");
  return make("div", ...simplify(copy));
};

const writeTable = table => {
  const [names, ...rows] = all(table, "tr").map(row => [...row.children].map(lineOf));
  const describe = (text, column) => column > 1 ? `${names[column]}: ${text}.` : `${text}${column ? "." : ":"}`;
  return rows.map(row => `- ${joinWords(...row.map((text, column) => text && describe(text, column)))}`);
};

const indent = (lines, width) => lines.map(line => " ".repeat(width) + line);

// Returns the lines of a block.
const writeBlock = block => {
  if (block.matches("table")) return writeTable(block);
  if (block.matches("pre")) return indent(block.textContent.split("\n"), 4);
  if (block.matches("h3")) return [lineOf(block).toUpperCase()];
  if (!block.matches("ul, ol")) return [lineOf(block)];
  return [...block.children].flatMap((item, position) => {
    const marker = block.matches("ol") ? `${block.start + position}. ` : "- ";
    const blocks = all(item, ":scope > :is(p, pre)");
    const own = [...item.childNodes].filter(node => !blocks.includes(node)).map(node => node.textContent).join("");
    const [opening, ...rest] = [oneLine(own), ...blocks.flatMap(writeBlock)].filter(Boolean);
    return [marker + opening, ...indent(rest, marker.length)];
  });
};

const copyStory = page => {
  const summary = summarize(page);
  const text = [...summary.children].map(block => writeBlock(block).join("\n")).join("\n\n");
  return copyText(`${text}\n`, summary.outerHTML);
};

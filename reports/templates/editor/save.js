// Writes the saved file. It is made from the source and the edits, and never from the live page.
const [FRAME_START, FRAME_MIDDLE, FRAME_END] = SETTINGS.frame.split(/<title><\/title>|<main><\/main>/);

const makeHead = page => [
  make("meta", { name: "pveforensics-format", content: SETTINGS.format }),
  make("title", titleOf(page)),
];

const briefFile = ({ brief }) => {
  removeAll(brief, "[hidden]");
  forgetShortTitles(itemOf(brief, "title"));
  const head = makeHead(brief).map(element => element.outerHTML).join("\n");
  return `${FRAME_START}${head}${FRAME_MIDDLE}${brief.outerHTML}${FRAME_END}\n`;
};

// The script and the style sheet stay as they are, so their hashes in the Content-Security-Policy still hold.
const reportFile = ({ report, brief }) => {
  const file = clone(SOURCE), editor = first(file, "#editor");
  removeAll(file, "meta[name^=pveforensics-], template[data-brief]");
  first(file, "head > title").replaceWith(...makeHead(report));
  first(file, "main").replaceWith(report);
  const draft = make("template");
  draft.dataset.brief = report.firstChild.dataset.story;
  draft.content.append(...brief.childNodes);
  editor.after(draft);
  const text = report.textContent.toLowerCase();
  editor.dataset.standIns = JSON.stringify(Object.fromEntries([...STAND_INS].filter(([name]) => text.includes(name))));
  return `<!doctype html>\n${file.outerHTML}\n`;
};

const saveFile = version => {
  const pages = compose(session), page = pages[version];
  const ticket = textOf(itemOf(page, "ticket")).match(/[\w-]+/g);
  const origin = SETTINGS.origin.match(/[\w-]+/g) ?? [];
  const name = [...origin, "incident", version, ...ticket ?? [dayOf(clockOf(pages.report.firstChild).day)]].join("-");
  const file = new Blob([version === "brief" ? briefFile(pages) : reportFile(pages)], { type: "text/html" });
  make("a", { href: URL.createObjectURL(file), download: `${name}.html` }).click();
};

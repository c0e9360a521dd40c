// Makes seeded series of random edits in Chromium or Firefox, saves both versions, and prints what it saw as JSON.
// test_edit_series.py judges that. Playwright cannot drive Debian's Firefox, so this uses Puppeteer.
import { mkdirSync, readdirSync, renameSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { launch } from "puppeteer-core";

const { browser: kind, executablePath, folder, series, typed } = JSON.parse(process.argv[2]);
const DOWNLOADS = join(folder, "downloads");
const EDITS = 12;

// Runs in the page. Returns the sentences that were on the screen at any time.
function editAtRandom(seed, count, text) {
  let state = seed;
  const random = () => (state = (state * 48_271 + 11) % 2_147_483_647) / 2_147_483_647;
  const pick = list => list[Math.floor(random() * list.length)];
  const usable = selector => [...document.querySelectorAll(selector)].filter(each => !each.closest("[hidden]"));
  const fill = (field, number) => {
    const options = [...field.options ?? []].filter(option => option.value || !field.required);
    if (options.length) field.value = pick(options).value;
    else if (field.type === "checkbox") field.checked = random() < 0.3;
    else if (field.placeholder === "HH:MM") field.value = `${Math.floor(random() * 24)}:15`;
    else field.value = `${text} ${seed}-${number}.`;
    field.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const seen = new Set();
  window.confirm = () => true;
  for (let number = 0; number < count; number++) {
    for (const words of document.querySelectorAll("main .words")) seen.add(words.textContent);
    if (random() < 0.2) {
      const version = document.querySelector("[name=version]");
      version.value = pick(["report", "brief"]);
      version.dispatchEvent(new Event("change"));
    }
    pick(usable(random() < 0.6 ? ".control" : ".tasks button, .notices button, [data-do$=do]")).click();
    for (const field of usable("dialog :is(textarea, input:not([type=date]), select)")) {
      if (random() < 0.6 || (field.required && !field.value)) fill(field, number);
    }
    const answers = usable("dialog button");
    (random() < 0.6 ? answers[0] : pick(answers))?.click();
    // The dialog has refused an impossible time.
    usable("dialog button").at(-1)?.click();
  }
  return [...seen];
}

// Runs in the page. Returns its text without the controls, and all of it including closed folds.
function readPage() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("button, .hint, .buttons, .filters, .offer, .pane, .chart-labels { display: none !important; }");
  document.adoptedStyleSheets.push(sheet);
  const main = document.querySelector("main");
  const visible = main.innerText.replace(/\s+/g, " ");
  document.adoptedStyleSheets.pop();
  // A row of the other activity keeps its words for the brief, in case it is included later.
  const forBrief = [...main.querySelectorAll(".activity li")].map(row => row.dataset.outside);
  const whole = [main.textContent, ...forBrief].join();
  return { visible, whole, width: document.documentElement.scrollWidth, hit: window.hit ?? null };
}

async function save(page, file) {
  await page.click("[data-do=save]");
  const isComplete = name => name.endsWith(".html") && statSync(join(DOWNLOADS, name)).size > 0;
  while (readdirSync(DOWNLOADS).length !== 1 || !readdirSync(DOWNLOADS).every(isComplete)) await setTimeout(20);
  renameSync(join(DOWNLOADS, readdirSync(DOWNLOADS)[0]), file);
}

async function openFile(file, width, errors) {
  const page = await browser.newPage();
  page.on("pageerror", error => errors.push(error.stack ?? String(error)));
  page.on("console", message => errors.push(message.text()));
  await page.setViewport({ width, height: 900 });
  await page.goto(pathToFileURL(file).href);
  return page;
}

async function editAndSave(file, { seed, width }, name) {
  const errors = [];
  const page = await openFile(file, width, errors);
  await page.click("[data-story]:not([hidden]) [data-version=report]");
  const result = { errors, seen: await page.evaluate(editAtRandom, seed, EDITS, typed) };
  for (const version of ["brief", "report"]) {
    await page.select("[name=version]", version);
    const path = join(folder, `${name}-${version}.html`);
    result[version] = { path, screen: await page.evaluate(readPage) };
    await save(page, path);
  }
  await page.close();
  for (const saved of [result.brief, result.report]) {
    const reopened = await openFile(saved.path, width, errors);
    saved.reopened = await reopened.evaluate(readPage);
    await reopened.close();
  }
  return result;
}

mkdirSync(DOWNLOADS);
const isRoot = process.getuid?.() === 0;
const OPTIONS = {
  firefox: { extraPrefsFirefox: { "browser.download.dir": DOWNLOADS, "browser.download.folderList": 2 } },
  chrome: {
    headless: "shell",
    args: ["--disable-gpu", "--disable-background-networking", ...isRoot ? ["--no-sandbox"] : []],
    downloadBehavior: { policy: "allow", downloadPath: DOWNLOADS },
  },
};
const browser = await launch({ browser: kind, executablePath, ...OPTIONS[kind] });
const results = [];
try {
  for (const each of series) {
    const first = await editAndSave(each.file, each, `${each.seed}-first`);
    // A saved report can be edited again.
    const again = { ...each, seed: each.seed * 31 };
    const second = await editAndSave(first.report.path, again, `${each.seed}-second`);
    results.push([first, second]);
  }
} finally {
  await browser.close();
}
console.log(JSON.stringify(results));

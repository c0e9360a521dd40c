// The chart and the notes in the logs repeat words of the story. Those go when the story no longer has them.
// Shorter words, such as "was", occur everywhere.
const SHORTEST_TERM = 4;
const CHARTED_COLUMNS = ["What", "Effect", "From", "Until"];

const termsOf = text => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
const phraseOf = text => ` ${termsOf(text).join(" ")} `;
const shownTexts = (story, skipped = ".activity") => all(story, ".words").filter(words => !words.closest(skipped))
  .map(words => words.textContent).filter(text => termsOf(text).length);

// A row that was only extended still agrees with its bar.
const contradictsChart = (row, edits) => {
  const texts = edits.texts[keyOf(row)];
  const losesTerm = words => termsOf(words.textContent).some(term => !termsOf(texts[nameOf(words)]).includes(term));
  return !texts || wordsOf(row).some(words => CHARTED_COLUMNS.includes(nameOf(words))
    && nameOf(words) in texts && losesTerm(words));
};

// Returns a test of whether a text has words that the edits took out of the story.
const echoTest = (original, story, edits) => {
  const kept = shownTexts(story).map(phraseOf), isKept = phrase => kept.some(each => each.includes(phrase));
  const goneFrom = texts => texts.map(phraseOf).filter(phrase => !isKept(phrase));
  // A headline that has only become shorter denies none of the events that it named.
  const gone = goneFrom(shownTexts(original, "title" in edits.texts ? ".activity" : ".activity, h1"));
  const lost = goneFrom(shownTexts(original)).flatMap(termsOf)
    .filter(term => term.length >= SHORTEST_TERM && !isKept(` ${term} `));
  return text => {
    const phrase = phraseOf(text);
    const isRepeated = gone.some(each => each.includes(phrase) || phrase.includes(each));
    return (isRepeated && !isKept(phrase)) || termsOf(text).some(term => lost.includes(term));
  };
};

// A label is drawn as its line, its time and the lines of its text.
const labelsOf = chart => {
  const groups = [];
  for (const shape of all(chart, "[data-of=labels]")) {
    if (shape.matches("path")) groups.push([]);
    groups.at(-1).push(shape);
  }
  return groups.map(shapes => {
    const [, time, ...lines] = shapes.map(shape => shape.textContent);
    return { shapes, time, text: lines.join(" ") };
  });
};

const cropLabels = chart => {
  const [, , width, height] = chart.getAttribute("viewBox").split(" ");
  const top = first(chart, ".grid")?.getAttribute("y1") ?? 0;
  chart.setAttribute("viewBox", `0 ${top} ${width} ${height - top}`);
};

// Returns what was removed, as `lossesIn` lists it.
const removeEchoes = (report, original, edits) => {
  const story = report.firstChild, isEcho = echoTest(original, story, edits), losses = new Map();
  const listedTimes = page => all(page, ".sequence li[data-at]").map(row => row.dataset.at.slice(11, 19));
  const unlisted = listedTimes(original).filter(time => !listedTimes(story).includes(time));
  for (const chart of all(report, "svg:has([data-of=labels])")) {
    labelsOf(chart).forEach(({ shapes, time, text }, position) => {
      const key = `label${position}`;
      if (edits.shown[key] || !(isEcho(text) || unlisted.some(each => time.endsWith(each)))) return;
      for (const shape of shapes) shape.remove();
      if (!losses.has(key)) losses.set(key, { keys: [key], name: `Label in the chart: ${text}` });
    });
    if (!first(chart, "[data-of=labels]")) cropLabels(chart);
  }
  const notes = new Set();
  for (const note of all(report, ".pane tr[data-l] > :nth-child(5):not(:empty), .lead-up .reading")) {
    // A note that ends without a period only explains the numbers in its line.
    const text = note.textContent, key = `note:${text}`;
    const isOfAnalysis = !note.matches("td") || note.parentElement.id || text.endsWith(".");
    if (!isOfAnalysis || edits.shown[key] || !(edits.isOwnOutage || isEcho(text))) continue;
    note.replaceChildren();
    notes.add(key);
  }
  const name = `Notes on log lines or metrics that repeat changed text (${notes.size})`;
  return [...losses.values(), ...notes.size ? [{ keys: [...notes], name }] : []];
};

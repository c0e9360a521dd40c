// Small helpers for plain text. No module in this directory touches the page, so Node.js tests them.

/** @param {string} text */
export function oneLine(text) {
  return text.replace(/\s+/g, " ").trim();
}

/** @param {string[]} words */
export function joinWords(...words) {
  return words.filter(Boolean).join(" ");
}

/** @param {number} count @param {string} noun */
export function countWords(count, noun) {
  return `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;
}

/**
 * Returns whether a text has all words of a search, in any order. In a pasted log line, the process ID and the colon
 * after the program are optional, because the log pane has neither.
 * @param {string} text @param {string} search
 */
export function hasAllWords(text, search) {
  const searched = text.toLowerCase();
  const words = search.toLowerCase().split(/\s+/).map(word => word.replace(/(?<=^[a-z(]\S*?)(\[\d+\])?:$/, ""));
  return words.every(word => searched.includes(word));
}

/**
 * Returns a pattern for any of these phrases as whole words. The longest wins, as `kofi@pve` does over `kofi`.
 * @param {string[]} phrases
 */
export function anyPhrase(phrases) {
  const longestFirst = phrases.toSorted((first, second) => second.length - first.length);
  const choices = longestFirst.map(phrase => phrase.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
  return new RegExp(`(?<![a-z\\d])(?:${choices || "(?!)"})(?![a-z\\d])`, "gi");
}

/**
 * Returns the lines of a text, each of at most this many characters. Nothing is cut off.
 * @param {string} text @param {number} width
 */
export function wrapText(text, width) {
  const words = text.match(new RegExp(`\\S{1,${width}}`, "gu")) ?? [];
  /** @type {string[]} */
  const lines = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

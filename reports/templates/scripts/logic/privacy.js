// Keeps accounts and addresses out of the brief, also in what the administrator types.
import { anyPhrase } from "./words.js";

// As in a quotation, because typed text can be a command, in which a role would change the meaning.
const HIDDEN_ACCOUNT = "[account]";
const ROLE = /an administrator|an API token/gi;
const TOKEN = /\w[\w.@!:+-]*\w|\S/g;
// A path is no account, and neither is a snapshot or a numbered unit.
const ACCOUNT = /(?<![\p{L}\p{N}_./+-])[\p{L}\p{N}_][\p{L}\p{N}_.+-]*@[a-z][\w.-]*\w(![\w.-]*\w)?/giu;
const IPV4 = String.raw`(?:::ffff:)?(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}(?!\w|\.\d)`;
const IPV6 = String.raw`(?<![\w.:])(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}(?!\w|[.:][\da-f])`;
const ADDRESS = new RegExp(`${IPV4}|${IPV6}`, "gi");
const TIME = /^\d?\d:\d\d:\d\d$/;
const NOUNS_AFTER_ROOT = "cause|file|filesystem|partition|disk|directory|volume|dataset|pool|certificate|CA";
const ROOT = new RegExp(`(?<![\\w/@.-]|\\b(?:the|a|its) )root(?![\\w/@-]| (?:${NOUNS_AFTER_ROOT})s?\\b)`, "gi");

/**
 * Returns the length of the longest common run of words for each pair of suffixes.
 * @param {string[]} first @param {string[]} second
 */
function countCommon(first, second) {
  const counts = Array.from({ length: first.length + 1 }, () => Array.from({ length: second.length + 1 }, () => 0));
  for (let row = first.length - 1; row >= 0; row--) {
    for (let column = second.length - 1; column >= 0; column--) {
      const skipping = Math.max(counts[row + 1][column], counts[row][column + 1]);
      counts[row][column] = first[row] === second[column] ? counts[row + 1][column + 1] + 1 : skipping;
    }
  }
  return counts;
}

/** @param {RegExpExecArray[]} words @param {number} from @param {number} until */
function phraseOf(words, from, until) {
  if (from === until) return "";
  const last = words[until - 1];
  return last.input.slice(words[from].index, last.index + last[0].length);
}

/**
 * Returns each phrase of a sentence that the brief has replaced or left out, with what it has instead.
 * @param {string} inReport @param {string} inBrief
 */
export function findRewordings(inReport, inBrief) {
  const [own, outside] = [inReport, inBrief].map(text => [...text.matchAll(TOKEN)]);
  const counts = countCommon(own.map(word => word[0]), outside.map(word => word[0]));
  /** @type {Map<string, string>} */
  const phrases = new Map();
  let [row, column, fromRow, fromColumn] = [0, 0, 0, 0];
  while (row <= own.length) {
    if (own.at(row)?.[0] === outside.at(column)?.[0]) {
      phrases.set(phraseOf(own, fromRow, row), phraseOf(outside, fromColumn, column));
      [fromRow, fromColumn] = [++row, ++column];
    } else if (row < own.length && counts[row + 1][column] === counts[row][column]) row++;
    else column++;
  }
  // A phrase that the brief has elsewhere is not private.
  return new Map([...phrases].filter(([phrase]) => /\w/.test(phrase) && !inBrief.includes(phrase)));
}

/**
 * Returns the accounts and addresses in a text, and those of the known names that it has, in lower case.
 * @param {string} text @param {string[]} known
 */
export function findNames(text, known) {
  const found = [ACCOUNT, ADDRESS, anyPhrase(known)].flatMap(pattern => text.match(pattern) ?? []);
  return [...new Set(found.filter(name => !TIME.test(name)).map(name => name.toLowerCase()))];
}

/**
 * @param {string} text @param {RegExp} pattern @param {(found: string) => string} standIn
 */
function replaceNames(text, pattern, standIn) {
  let result = "";
  let position = 0;
  for (const found of text.matchAll(pattern)) {
    result += text.slice(position, found.index);
    position = found.index + found[0].length;
    const words = standIn(found[0]);
    result = words ? result + words : result.trimEnd();
  }
  return (result + text.slice(position)).trim();
}

/**
 * Returns a typed text as the brief shows it.
 * @param {string} text
 * @param {Map<string, string>} rewordings What the brief did to the sentence that this text replaces.
 * @param {Record<string, string>} standIns The words for each private name of the report, in lower case.
 * @param {string[]} harmless The names that the brief has anyway, such as the addresses of nodes.
 */
export function hideNames(text, rewordings, standIns, harmless) {
  /** @type {(name: string, words: string) => string} */
  const hide = (name, words) => (harmless.includes(name.toLowerCase()) || TIME.test(name) ? name : words);
  /** @type {[RegExp, (found: string) => string][]} */
  const passes = [
    [anyPhrase([...rewordings.keys()]), phrase => (rewordings.get(phrase) ?? phrase).replace(ROLE, HIDDEN_ACCOUNT)],
    [ACCOUNT, name => hide(name, HIDDEN_ACCOUNT)],
    [anyPhrase(Object.keys(standIns)), name => standIns[name.toLowerCase()]],
    [ADDRESS, name => hide(name, "[address]")],
    [ROOT, () => HIDDEN_ACCOUNT],
  ];
  let hidden = text;
  for (const [pattern, standIn] of passes) hidden = replaceNames(hidden, pattern, standIn);
  return hidden;
}

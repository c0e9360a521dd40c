import assert from "node:assert/strict";
import { test } from "node:test";
import { OWN_ROW, noEdits } from "../../reports/templates/scripts/logic/edits.js";
import { proposeHeadline } from "../../reports/templates/scripts/logic/headline.js";
import {
  joinPeriod, refusePeriod, refuseStatus, rowsUnderStatus, setPeriod, setStatus, spansOf, splitPeriod, useLoggedTimes,
  writeTotal,
} from "../../reports/templates/scripts/logic/periods.js";
import { CLOCK, at, period } from "./examples.js";

const ONGOING = { name: "ongoing", at: null };
const recovered = time => ({ name: "recovered", at: time && at(time) });
const row = (key, start, end, isPlanned) => ({ key, what: key, effect: "Down", period: period(start, end), isPlanned });
const course = (status, rows, title = "") => ({ clock: CLOCK, status, rows, title });

function stateStatus(before, status) {
  const edits = noEdits();
  setStatus(edits, before, status, rowsUnderStatus(before, status.name));
  return edits;
}

function statePeriod(before, start, end) {
  const edits = noEdits();
  setPeriod(edits, before, before.rows[0], period(start, end));
  return edits;
}

test("a stated recovery ends what was ongoing or open, but no logged end and no requested stop", () => {
  const rows = [row("a", "03:00", "ongoing"), row("b", "03:00", null), row("c", "03:00", "03:05")];
  const edits = stateStatus(course(ONGOING, [...rows, row("d", "03:00", "ongoing", true)]), recovered("03:50"));
  assert.deepEqual(edits.periods, { a: period("03:00", "03:50"), b: period("03:00", "03:50") });
});

test("another time of the recovery moves the row that had that time, and an unknown one moves none", () => {
  const before = course(recovered("03:35"), [row("a", "03:00", "03:35"), row("b", "03:00", "03:10")]);
  assert.deepEqual(stateStatus(before, recovered("03:50")).periods, { a: period("03:00", "03:50") });
  assert.deepEqual(stateStatus(before, recovered(null)).periods, {});
  assert.deepEqual(stateStatus(before, ONGOING).periods, { a: period("03:00", "ongoing") });
});

test("a recovery before the outage or before one of its rows is refused", () => {
  const before = course(ONGOING, [row("a", "03:33", "ongoing"), row("b", "03:45", "ongoing")]);
  assert.match(refuseStatus(before, recovered("03:10"), []), /before the outage began/);
  assert.match(refuseStatus(before, recovered("03:40"), before.rows), /before the last start in the row “b”/);
  assert.equal(refuseStatus(before, recovered("03:40"), before.rows.slice(0, 1)), "");
  assert.match(refusePeriod(period("03:33", "03:10")), /before the start/);
  assert.equal(refusePeriod(period(null, "03:10")), "");
});

test("a proposed headline follows the status, and a typed one stays as it is", () => {
  const rows = [row(OWN_ROW, "03:33", "03:35")];
  const titleAfter = (title, status) => stateStatus(course(recovered("03:35"), rows, title), status).texts.title?.Text;
  const proposed = proposeHeadline(CLOCK, rows[0], rows[0].period);
  assert.equal(titleAfter(proposed, recovered("03:50")), `${OWN_ROW} was down from 03:33 until 03:50.`);
  assert.equal(titleAfter(proposed, ONGOING), `${OWN_ROW} has been down since 03:33.`);
  const typed = "It was out for 2 min, until 03:35, after 12 min of load.";
  assert.equal(titleAfter(typed, recovered("03:50")), undefined);
});

test("the status follows the row that decides it", () => {
  const over = course(recovered("03:35"), [row("a", "03:00", "03:35"), row("b", "03:00", "03:10")]);
  assert.deepEqual(statePeriod(over, "03:00", "03:50").status, recovered("03:50"));
  assert.deepEqual(statePeriod(over, "03:00", "03:05").status, recovered("03:10"));
  assert.deepEqual(statePeriod(over, "03:00", "ongoing").status, ONGOING);
  assert.equal(statePeriod(over, "02:00", "03:35").status, null);
  assert.equal(statePeriod(over, "03:00", "03:35:01").status, null);
  const lasting = course(ONGOING, [row("a", "03:00", "ongoing")]);
  assert.deepEqual(statePeriod(lasting, "03:00", "03:20").status, recovered("03:20"));
});

test("a row that ends within the minute of the recovery leaves the logged status alone", () => {
  const over = course(recovered("03:35"), [row("new", null, null), row("b", "03:00", null)]);
  assert.equal(statePeriod(over, "03:00", "03:35:20").status, null);
  assert.deepEqual(statePeriod(over, "03:00", "03:40").status, recovered("03:40"));
});

test("the end of one row is no recovery while another is ongoing, or if something else keeps the status", () => {
  const two = course(ONGOING, [row("a", "03:00", "ongoing"), row("b", "03:00", "ongoing")]);
  assert.equal(statePeriod(two, "03:00", "03:20").status, null);
  assert.equal(statePeriod(course(ONGOING, [row("a", "03:00", "03:10")]), "03:00", "03:20").status, null);
});

test("the logged times return together, and an added row keeps its own", () => {
  const rows = [row("a", "03:00", "ongoing"), row("n", "03:00", null)];
  const edits = stateStatus(course(ONGOING, rows), recovered("03:50"));
  edits.added.n = { kind: "impact" };
  useLoggedTimes(edits);
  assert.deepEqual([edits.status, Object.keys(edits.periods)], [null, ["n"]]);
});

test("the time between two outages is not counted", () => {
  const pauses = [[at("03:10"), at("03:20")]];
  assert.deepEqual(spansOf(period("03:00", "03:30", pauses)), [[at("03:00"), at("03:10")], [at("03:20"), at("03:30")]]);
  assert.equal(writeTotal(period("03:00", "03:30", pauses)), "20 min in all");
  assert.deepEqual(spansOf(period("03:00", "ongoing")), []);
});

test("each period of a row can be changed or left out, but none can be reversed or overlap the next", () => {
  const thrice = period("03:00", "03:50", [[at("03:10"), at("03:20")], [at("03:30"), at("03:40")]]);
  const [first, second, third] = splitPeriod(thrice);
  assert.deepEqual(joinPeriod([first, second, third], false), thrice);
  assert.deepEqual(joinPeriod([second], true), period("03:20", "ongoing"));
  assert.equal(writeTotal(joinPeriod([first, third], false)), "20 min in all");
  assert.equal(refusePeriod(thrice), "");
  assert.match(refusePeriod({ ...thrice, end: at("03:35") }), /before the start/);
  assert.match(refusePeriod(joinPeriod([[at("03:00"), at("03:25")], second], false)), /overlap/);
});

test("two times always give a duration, and a bound remains true", () => {
  assert.deepEqual([period("03:00", "03:00"), period("03:00", null)].map(each => writeTotal(each)), ["under 1 min", ""]);
  const write = (end, bound) => writeTotal(period("03:00", end), bound);
  assert.deepEqual([write("03:02:01", "up to"), write("03:02:59", "at least")], ["up to 3 min", "at least 2 min"]);
  assert.deepEqual([write("03:01:31", "up to"), write("03:05", "about")], ["up to 91 s", "about 5 min"]);
});

test("any effect gives a sentence", () => {
  const propose = effect => proposeHeadline(CLOCK, { what: "It", effect }, period(null, null));
  assert.deepEqual(["Failed", "Packet loss"].map(propose), ["It was failing.", "It was affected (Packet loss)."]);
  assert.equal(propose("Unreachable on TCP port 80"), "It was unreachable on TCP port 80.");
});

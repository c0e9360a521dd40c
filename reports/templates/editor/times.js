// Writes the times of the rows that the editor moves or adds. A time is local, as in 2026-03-14T02:16:05+01:00.
const dayOf = time => time.slice(0, 10);
const timeOf = row => Date.parse(row.dataset.at);
const offsetOf = time => time.slice(19);
const inUtc = time => `${new Date(time).toISOString().slice(0, 19)}+00:00`;

// The clock of a story has the day in its header, and that day's time zone.
const clockOf = ({ dataset }) => ({
  day: dataset.day ?? inUtc(Date.now()),
  zone: dataset.zone ?? "UTC",
});
const utcClock = clock => ({ ...clock, day: inUtc(clock.day), zone: "UTC" });
const typedTime = (clock, day, time) => {
  const [hours, minutes, seconds = "00"] = time.split(":");
  return `${day}T${hours.padStart(2, "0")}:${minutes}:${seconds}${offsetOf(clock.day)}`;
};

const partsOfDay = (time, length) => {
  const format = { weekday: length, month: length, day: "numeric", year: "numeric", timeZone: "UTC" };
  const [weekday, month, day, year] = new Date(dayOf(time)).toLocaleDateString("en-US", format).split(/,? /);
  return [weekday, day, month, year];
};
const writeDay = time => partsOfDay(time, "long").join(" ");
const writeDate = (clock, time) =>
  partsOfDay(time, "short").slice(1, clock.day.startsWith(time.slice(0, 4)) ? 3 : 4).join(" ");

const writeTime = (clock, time, hasDate = dayOf(time) !== dayOf(clock.day)) => {
  const date = hasDate && writeDate(clock, time);
  const zone = offsetOf(time) !== offsetOf(clock.day) && `UTC${offsetOf(time)}`;
  return joinWords(date, time.slice(11, clock.hasSeconds ? 19 : 16), zone);
};

// A typed time keeps its seconds, so that it agrees with the duration.
const hasSeconds = time => time.slice(17, 19) !== "00";
const writeTyped = (clock, time) => writeTime({ ...clock, hasSeconds: hasSeconds(time) }, time);

// Returns an element that follows the Show UTC button.
const inBothZones = (local, utc) => {
  const element = make("span", local);
  if (utc !== local) element.dataset.utc = utc;
  return element;
};

const timeWithZone = (clock, time) => {
  const write = (each, at) => `${writeTime(each, at)} ${each.zone}`;
  return inBothZones(write(clock, time), write(utcClock(clock), inUtc(time)));
};

// If one row needs a date, all get one. Otherwise, a row would seem to belong to the date above it.
const dateRows = (clock, rows) => {
  const dated = rows.filter(row => row.dataset.at), times = dated.map(row => row.dataset.at);
  const writeAll = (each, list) => {
    const hasDates = list.some(time => dayOf(time) !== dayOf(each.day));
    return list.map((time, position) => {
      const isRough = "added" in dated[position].dataset && !hasSeconds(time);
      return writeTime({ ...each, hasSeconds: !isRough }, time, hasDates);
    });
  };
  const local = writeAll(clock, times), utc = writeAll(utcClock(clock), times.map(inUtc));
  dated.forEach((row, position) => {
    // A time that the administrator stated is no bound.
    const bound = "added" in row.dataset ? [] : all(row, ".bound").flatMap(word => [word, " "]);
    first(row, ".when").replaceChildren(...bound, inBothZones(local[position], utc[position]));
  });
};

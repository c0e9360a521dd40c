// The dialog in which everything is typed. Its fields hold plain text, so no markup can get into the page.
const labeled = (label, field, className = "") => make("label", { className }, label, field);
const textField = (value, properties) => make("textarea", { value, rows: 3, maxLength: 2000, ...properties });
const lineField = (value, properties) => make("input", { value, maxLength: 200, autocomplete: "off", ...properties });
const selectField = (choices, value) =>
  make("select", ...choices.map(([key, label]) => new Option(label, key, false, key === value)));
const checkbox = (label, value, checked) =>
  make("label.choice", make("input", { type: "checkbox", value, checked }), label);
const hint = text => make("p.hint", text);

// Control characters could reverse or hide the text around them.
const typedText = field => field.value.replace(/[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/gu, "").trim();
const typedLine = field => oneLine(typedText(field));

const timeFields = (clock, label, at, required = false) => {
  const day = make("input", { type: "date", value: dayOf(at ?? clock.day), min: "1970-01-01", max: "9999-12-31" });
  const time = lineField(at?.slice(11, 19).replace(/:00$/, "") ?? "", {
    pattern: "([01]?\\d|2[0-3]):[0-5]\\d(:[0-5]\\d)?", placeholder: "HH:MM", title: "14:05 or 14:05:30", required,
  });
  day.required = true;
  let isDayTyped = false;
  day.oninput = () => { isDayTyped = true; };
  return {
    day,
    // Makes this the end of a period, which is on the day of its start unless another day is typed.
    follow(start) {
      const check = () => {
        if (!isDayTyped) day.value = start.day.value;
        const isReversed = Date.parse(this.at) < Date.parse(start.at);
        day.setCustomValidity(isReversed ? "The end is before the start. Check the time and the date." : "");
      };
      start.element.oninput = this.element.oninput = check;
    },
    element: make("div", labeled(`${label} (${clock.zone})`, time, "short"), labeled("Date", day, "short")),
    get at() {
      const isComplete = time.value && time.validity.valid && day.value && !day.validity.rangeOverflow;
      return isComplete ? typedTime(clock, day.value, time.value) : null;
    },
  };
};

// `answers` maps the label of each button to what it does with the edits. The first one needs valid fields.
const openDialog = (title, fields, answers, onClose) => {
  const dialog = make("dialog", { ariaLabel: title }, make("h2", title), ...fields);
  const close = () => {
    dialog.close();
    dialog.remove();
    onClose();
  };
  const makeAnswer = ([label, change], position) => makeButton(label, position ? "" : "primary", () => {
    const inputs = all(dialog, "input, textarea, select").filter(field => !field.closest("[hidden]"));
    if (!position && !inputs.every(field => field.reportValidity())) return;
    session.edit(change);
    close();
  });
  const buttons = Object.entries({ ...answers, Cancel: () => {} }).map(makeAnswer);
  dialog.append(make("p.answers", ...buttons));
  dialog.oncancel = close;
  dialog.onkeydown = event => {
    const isInField = event.target.matches("input, textarea");
    if (event.key !== "Enter" || !isInField || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    buttons[0].click();
  };
  document.body.append(dialog);
  dialog.showModal();
};

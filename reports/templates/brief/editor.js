"use strict";
// The editor of the brief. body.html.j2 in brief/ describes the marks that this script relies on.
(() => {
  const template = document.getElementById("brief-editor"), { frame, style } = template.dataset;
  const report = document.querySelector("main"), reportStyle = document.styleSheets[0];
  const all = (root, selector) => [...root.querySelectorAll(selector)];
  const make = (tag, className, textContent = "") =>
    Object.assign(document.createElement(tag), { className, textContent });
  const oneLine = text => text.replace(/\s+/g, " ").trim();
  const markup = element => new XMLSerializer().serializeToString(element);
  const originals = new WeakMap(), drafts = new Map(), reportTitle = document.title;
  // The items that the administrator removed. Unlike those that an answer replaces, only Restore brings them back.
  const discarded = new WeakSet();
  let current = null;

  const isEdited = words => oneLine(words.textContent) !== oneLine(originals.get(words).textContent);
  const restoreWords = words => words.replaceChildren(...originals.get(words).cloneNode(true).childNodes);
  const fieldOf = (editor, name) => editor.querySelector(`[name="${name}"]`);
  const titleOf = page => oneLine(page.querySelector("h1").textContent);
  const stepWords = step => all(step, ".words").pop();
  const stepText = step => oneLine(stepWords(step).textContent);
  const isFix = (editor, step) => Boolean(stepText(step)) && fieldOf(editor, "fix").value.includes(stepText(step));

  const setFix = (editor, parts) => {
    fieldOf(editor, "fix").value = parts.map(part => part.trim()).filter(Boolean).join(" ");
  };

  // The answer holds a copy of a step, which must not outlast the removal or the correction of that step.
  const withdrawFix = (editor, item) => {
    if (!item.matches(".steps li") || !isFix(editor, item)) return;
    setFix(editor, fieldOf(editor, "fix").value.split(stepText(item)));
  };

  const setRemoved = (editor, item, isRemoved) => {
    item.classList.toggle("removed", isRemoved);
    if (!isRemoved) {
      discarded.delete(item);
      return;
    }
    discarded.add(item);
    withdrawFix(editor, item);
  };

  // What the administrator states takes the place of what the analysis found, until the field is emptied again.
  const replaceFindings = (editor, sheet) => {
    for (const [name, selector] of [["cause", ".search"], ["fix", ".found-fix"]]) {
      const isStated = Boolean(fieldOf(editor, name).value.trim());
      if (isStated === Boolean(sheet.querySelector(`[data-field=${name}]`).textContent)) continue;
      for (const item of all(sheet, selector)) item.classList.toggle("removed", isStated || discarded.has(item));
    }
  };

  // Shows the state of each item and field. Every change ends here.
  const refresh = ({ editor, sheet }) => {
    replaceFindings(editor, sheet);
    for (const item of all(sheet, ".item")) {
      const isRemoved = item.classList.contains("removed"), words = all(item, ".words");
      const edited = words.filter(isEdited);
      for (const each of words) {
        each.classList.toggle("changed", edited.includes(each));
        each.contentEditable = String(!isRemoved);
      }
      const [mark, undo, remove] = all(item, ".controls > :not([data-do=fix])");
      mark.hidden = undo.hidden = isRemoved || !edited.length;
      remove.hidden = item.classList.contains("always");
      remove.textContent = isRemoved ? "Restore" : "Remove";
      remove.setAttribute("aria-label", `${remove.textContent}: ${item.dataset.name}`);
      // The chart cannot follow an edited row, and must not show what the row no longer says.
      for (const echo of all(sheet, `[data-of="${item.dataset.key}"]`)) {
        echo.toggleAttribute("hidden", isRemoved || (item.tagName === "TR" && edited.length > 0));
      }
    }
    for (const button of all(sheet, "[data-do=fix]")) {
      button.hidden = Boolean(button.closest(".removed"));
      button.setAttribute("aria-pressed", isFix(editor, button.closest(".item")));
    }
    for (const slot of all(sheet, "[data-field]")) {
      slot.textContent = fieldOf(editor, slot.dataset.field).value.trim();
      slot.closest(".typed").hidden = !slot.textContent;
    }
    for (const part of all(sheet, ".part")) part.hidden = !part.querySelector(".item, .typed:not([hidden])");
    for (const chart of all(sheet, ".chart")) chart.hidden = !chart.querySelector(".lane:not([hidden])");
    // A printout has the title in its page header and metadata, and that of the report can name an account.
    if (current?.sheet === sheet) document.title = titleOf(finish(current));
  };

  // Returns the brief as its reader gets it. Nothing that was removed or replaced is in it.
  const finish = ({ sheet }) => {
    const page = sheet.cloneNode(true);
    page.querySelector(".edit-legend").hidden = !page.querySelector(".item:not(.removed) .changed");
    for (const node of all(page, ".controls, .removed, [hidden]")) node.remove();
    for (const part of all(page, ".part")) if (!part.querySelector(".item, .typed")) part.remove();
    all(page, ".steps li").forEach((step, position) => {
      for (const number of [step.firstElementChild, ...all(page, `[data-of="${step.dataset.key}"] text`)]) {
        number.textContent = position + 1;
      }
    });
    for (const words of all(page, ".changed")) words.textContent = oneLine(words.textContent);
    for (const item of all(page, ".item")) all(item, ".changed").pop()?.append(" ", make("i", "edited", "(edited)"));
    for (const node of all(page, ".item, .words")) {
      for (const name of ["contenteditable", "role", "aria-label", "data-name"]) node.removeAttribute(name);
    }
    return page;
  };

  const asHtml = page => {
    const title = document.createElement("title");
    title.textContent = titleOf(page);
    const [head, middle, end] = frame.split(/<title><\/title>|<main><\/main>/);
    return `${head}${markup(title)}${middle}${markup(page)}${end}\n`;
  };

  const asText = page => all(page, "h1, h2, p, li, tr").map(block => {
    const text = oneLine(block.textContent), parts = [...block.children].map(part => oneLine(part.textContent));
    if (block.matches("tr, .about")) return parts.join(" | ");
    if (block.matches(".steps li")) return `${parts[0]}. ${parts.slice(1).join(" ")}`;
    if (block.matches(".line")) return parts.join(": ");
    if (block.matches(".typed")) return block.textContent.trim();
    if (block.matches("h2")) return `\n${text.toUpperCase()}`;
    if (block.matches("h1, .status, footer p")) return `\n${text}`;
    return block.matches("li") ? `- ${text}` : text;
  }).join("\n") + "\n";

  const markSaved = (draft, message) => {
    draft.saved = markup(finish(draft));
    draft.editor.querySelector("[role=status]").textContent = message;
  };

  const actions = {
    back(draft) {
      draft.editor.remove();
      document.adoptedStyleSheets = [];
      reportStyle.disabled = report.hidden = false;
      document.title = reportTitle;
      current = null;
      draft.opener.focus();
    },
    save(draft) {
      const ticket = fieldOf(draft.editor, "ticket").value.match(/[\w-]+/g) ?? [];
      const link = document.createElement("a");
      link.href = URL.createObjectURL(new Blob([asHtml(finish(draft))], { type: "text/html" }));
      link.download = `${["incident-brief", ...ticket].join("-")}.html`;
      link.click();
      markSaved(draft, "Saved.");
    },
    async copy(draft, button) {
      if (await copyText(asText(finish(draft)))) markSaved(draft, "Copied.");
      else draft.editor.querySelector("[role=status]").textContent = "Not copied.";
      button.focus();
    },
    print: () => print(),
    toggle({ editor }, button) {
      const item = button.closest(".item");
      setRemoved(editor, item, !item.classList.contains("removed"));
    },
    // A repair can take several steps, and a click must not discard what was typed. A second click takes it back.
    fix({ editor }, button) {
      const step = button.closest(".item");
      if (isFix(editor, step)) withdrawFix(editor, step);
      else setFix(editor, [fieldOf(editor, "fix").value, stepText(step)]);
    },
    undo(draft, button) {
      const item = button.closest(".item"), words = all(item, ".words");
      withdrawFix(draft.editor, item);
      words.forEach(restoreWords);
      words[0].focus();
    },
  };

  const addControls = item => {
    item.dataset.name = oneLine(item.textContent).slice(0, 60);
    for (const words of all(item, ".words")) {
      originals.set(words, words.cloneNode(true));
      words.setAttribute("role", "textbox");
      words.setAttribute("aria-label", words.closest("td")?.dataset.label ?? "Text");
    }
    const controls = make(item.tagName === "TR" ? "td" : "span", "controls");
    controls.append(make("i", "edited", "edited"), make("button", "", "Undo"), make("button", ""));
    [controls.children[1].dataset.do, controls.children[2].dataset.do] = ["undo", "toggle"];
    if (item.matches(".steps li")) {
      const button = make("button", "", "Use as fix");
      button.dataset.do = "fix";
      button.setAttribute("aria-label", `Use as fix: ${item.dataset.name}`);
      controls.lastChild.before(button);
    }
    item.append(controls);
  };

  // Only characters get into the text: no line breaks, formatting, or markup from the clipboard or a drop.
  const keepPlain = sheet => {
    sheet.addEventListener("beforeinput", event => {
      const isPlain = /^(insert\w*Text|delete(?!ByDrag)\w*|history\w*)$/.test(event.inputType);
      if (!isPlain) event.preventDefault();
    });
    sheet.addEventListener("paste", event => {
      event.preventDefault();
      document.execCommand("insertText", false, event.clipboardData.getData("text/plain").replace(/\s+/g, " "));
    });
  };

  const createDraft = incident => {
    const editor = template.content.firstElementChild.cloneNode(true), sheet = document.createElement("main");
    const source = all(document, "template[data-brief]").find(each => each.dataset.brief === incident);
    sheet.append(source.content.cloneNode(true));
    editor.append(sheet);
    const draft = { editor, sheet };
    all(sheet, ".item").forEach(addControls);
    keepPlain(sheet);
    for (const slot of all(sheet, "[data-field]")) fieldOf(editor, slot.dataset.field).value = slot.textContent;
    editor.querySelector(".step-hint").hidden = !sheet.querySelector(".steps");
    editor.addEventListener("input", () => {
      editor.querySelector("[role=status]").textContent = "";
      refresh(draft);
    });
    sheet.addEventListener("focusout", ({ target }) => {
      const item = target.closest(".item");
      if (!item || all(item, ".words").some(words => oneLine(words.textContent)) || !target.matches(".words")) return;
      // An emptied item counts as removed, unless it must be stated.
      all(item, ".words").forEach(restoreWords);
      setRemoved(editor, item, !item.classList.contains("always"));
      refresh(draft);
    });
    // The editor replaces a paste with a command, before which there is no `beforeinput`.
    for (const type of ["beforeinput", "paste"]) {
      sheet.addEventListener(type, ({ target }) => {
        const item = target.closest(".item");
        if (!item || !stepWords(item)?.contains(target)) return;
        withdrawFix(editor, item);
        refresh(draft);
      }, true);
    }
    editor.addEventListener("click", ({ target }) => {
      if (!target.dataset.do) return;
      editor.querySelector("[role=status]").textContent = "";
      actions[target.dataset.do](draft, target);
      refresh(draft);
    });
    refresh(draft);
    markSaved(draft, "");
    return draft;
  };

  for (const opener of all(document, "[data-prepare]")) {
    opener.hidden = false;
    opener.addEventListener("click", () => {
      // An incident can have several buttons, which all open the same draft.
      const incident = opener.dataset.prepare;
      if (!drafts.has(incident)) drafts.set(incident, createDraft(incident));
      current = Object.assign(drafts.get(incident), { opener });
      // Unlike a second style element, this sheet needs no further entry in the Content-Security-Policy.
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(frame.split(/<\/?style>/)[1] + style);
      document.adoptedStyleSheets = [sheet];
      reportStyle.disabled = report.hidden = true;
      document.body.append(current.editor);
      refresh(current);
      scrollTo(0, 0);
      fieldOf(current.editor, "cause").focus();
    });
  }
  addEventListener("beforeprint", () => {
    document.querySelector(".paper")?.remove();
    if (current) document.body.append(Object.assign(finish(current), { className: "paper" }));
  });
  addEventListener("afterprint", () => document.querySelector(".paper")?.remove());
  addEventListener("beforeunload", event => {
    if ([...drafts.values()].some(draft => markup(finish(draft)) !== draft.saved)) event.preventDefault();
  });
})();

"use strict";
(() => {
  // Every page also works without this script. It adds resumable uploads, live progress and copy buttons.
  const CHUNK_BYTES = 4 * 2 ** 20;
  const REQUEST_TIMEOUT_MS = 90_000;
  const LONGEST_RETRY_S = 15;
  const RETRIED_STATUSES = [408, 429, 502, 503, 504];

  const get = id => document.getElementById(id);
  const sleep = seconds => new Promise(resolve => setTimeout(resolve, seconds * 1000));
  const sum = (items, field) => items.reduce((total, item) => total + item[field], 0);
  const megabytes = bytes => (bytes / 1e6).toFixed(1);

  // Screen readers announce every change of a status line, so an unchanged text is not written again.
  function setText(element, text) {
    if (element.textContent !== text) element.textContent = text;
  }

  // Resolves to null if the request is worth repeating. A proxy can respond with something other than JSON.
  async function request(path, options = {}) {
    try {
      const headers = { Accept: "application/json", ...options.headers };
      const response = await fetch(path, { ...options, headers, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
      if (RETRIED_STATUSES.includes(response.status)) return null;
      const isJson = response.headers.get("Content-Type")?.includes("json");
      const body = isJson ? await response.json() : { reason: `The server responded with HTTP ${response.status}.` };
      return { ok: response.ok, status: response.status, body };
    } catch {
      return null;
    }
  }

  // The error for a refused request. The server's own reason for a missing key is written for scripts.
  function refusal({ status, body }) {
    const error = new Error(status === 401 ? "Your sign-in has expired." : body.reason);
    return Object.assign(error, { status, field: body.field });
  }

  function showUploadStatus(text, isError = false) {
    setText(get("upload-status"), text);
    get("upload-status").classList.toggle("bad", isError);
  }

  async function waitToRetry(failures) {
    const seconds = Math.min(2 ** failures, LONGEST_RETRY_S);
    showUploadStatus(`The connection was interrupted. The upload will resume in ${seconds} s. Keep this page open.`);
    await sleep(seconds);
  }

  async function requestUntilAnswered(path, options) {
    for (let failures = 0; ; failures++) {
      const response = await request(path, options);
      if (response?.ok) return response.body;
      if (response) throw refusal(response);
      await waitToRetry(failures);
    }
  }

  // A read error must not be mistaken for a network error, which would be retried indefinitely.
  async function readBytes(file, start, end) {
    try {
      return await (file.size ? file.slice(start, end) : file).arrayBuffer();
    } catch {
      throw new Error(`${file.name} cannot be read. Check its permissions, and choose it again.`);
    }
  }

  async function sendChunk(path, file, start) {
    const end = Math.min(start + CHUNK_BYTES, file.size);
    const headers = { "Content-Range": `bytes ${start}-${end - 1}/${file.size}` };
    return request(path, { method: "PUT", headers, body: await readBytes(file, start, end) });
  }

  function showUploadProgress(state) {
    const received = sum(state.files, "received");
    const total = sum(state.files, "size");
    get("upload-progress").value = received / total;
    showUploadStatus(`${megabytes(received)} of ${megabytes(total)} MB uploaded. Keep this page open.`);
  }

  // The server decides where each chunk starts, because an interrupted chunk may have arrived in part.
  async function sendFiles(path, files, state) {
    let failures = 0;
    for (;;) {
      const index = state.files.findIndex(file => file.received < file.size);
      if (index < 0) return;
      showUploadProgress(state);
      const response = await sendChunk(`${path}/${index}`, files[index], state.files[index].received);
      if (response?.ok) {
        state = response.body;
        failures = 0;
      } else if (response && response.status !== 409) {
        throw refusal(response);
      } else {
        await waitToRetry(failures++);
        state = await requestUntilAnswered(path);
      }
    }
  }

  async function uploadCase(entries) {
    const files = entries.map(entry => entry.file);
    for (const file of files) await readBytes(file, 0, 1);
    const fields = [...get("upload").querySelectorAll(".fields input, .fields textarea")];
    const options = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
    const announced = entries.map(({ file, name, directory }) => (
      { name, directory, size: file.size, modified: Math.max(0, file.lastModified / 1000) }
    ));
    const body = JSON.stringify({ ...options, files: announced });
    const headers = { "Content-Type": "application/json" };
    const state = await requestUntilAnswered("/cases", { method: "POST", headers, body });
    const path = `/cases/${state.id}`;
    get("upload-link").querySelector("a").href = state.page;
    get("upload-link").hidden = get("upload-progress").hidden = false;
    get("upload-link").scrollIntoView({ block: "nearest" });
    await sendFiles(path, files, state);
    return path;
  }

  function clearMistake() {
    get("upload").querySelector(".mistake")?.remove();
    get("upload-sign-in").hidden = true;
    for (const field of get("upload").querySelectorAll("[aria-invalid]")) {
      field.removeAttribute("aria-invalid");
      field.removeAttribute("aria-describedby");
    }
    showUploadStatus("");
  }

  function showMistake(error) {
    const field = get(`upload-${error.field}`);
    get("upload-sign-in").hidden = error.status !== 401;
    showUploadStatus(field ? "Nothing was uploaded. Correct the marked field." : error.message, true);
    if (!field) return get("upload-status").scrollIntoView({ block: "center" });
    const message = Object.assign(document.createElement("p"), { className: "mistake", role: "alert" });
    message.id = "upload-mistake";
    message.textContent = error.message;
    field.after(message);
    field.setAttribute("aria-invalid", "true");
    field.setAttribute("aria-describedby", message.id);
    field.closest("details")?.setAttribute("open", "");
    field.focus();
  }

  // A file input has only its latest choice, so all choices are collected here. Each is a list of entries for
  // `uploadCase`. None is skipped as a duplicate, because the files of two nodes can agree in name, size and time.
  const choices = new Set();
  let directoryCount = 0;

  const chosenEntries = () => [...choices].flat();

  function showChoices() {
    const count = chosenEntries().length;
    get("upload-files").hidden = !count;
    showUploadStatus(`${count} ${count === 1 ? "file is" : "files are"} ready to upload.`);
  }

  function addChoice(label, entries) {
    const row = document.createElement("li");
    const remove = Object.assign(document.createElement("button"), { type: "button", className: "secondary" });
    remove.textContent = "Remove";
    remove.setAttribute("aria-label", `Remove ${label}`);
    remove.addEventListener("click", () => {
      choices.delete(entries);
      row.remove();
      showChoices();
      get("bundle").focus();
    });
    const bytes = sum(entries.map(entry => entry.file), "size");
    const size = bytes < 1e5 ? `${bytes.toLocaleString("en-US")} bytes` : `${megabytes(bytes)} MB`;
    row.append(`${label} (${size})`, remove);
    choices.add(entries);
    get("upload-files").append(row);
    showChoices();
    get("upload").closest("details")?.setAttribute("open", "");
    get("upload-start").scrollIntoView({ block: "nearest" });
  }

  const chooseFile = file => addChoice(file.name, [{ file, name: file.name }]);

  // The name of each entry is its path, which begins with the directory.
  function chooseDirectory(entries) {
    if (!entries.length) return showUploadStatus("The directory is empty.", true);
    const directory = directoryCount++, [name] = entries[0].name.split("/");
    const label = `${name}/ with ${entries.length} ${entries.length === 1 ? "file" : "files"}`;
    return addChoice(label, entries.map(entry => ({ ...entry, directory })));
  }

  async function listDropped(entry) {
    if (entry.isFile) {
      const file = await new Promise((resolve, reject) => entry.file(resolve, reject));
      return [{ file, name: entry.fullPath.slice(1) }];
    }
    const reader = entry.createReader(), found = [];
    // A reader returns only a part of a large directory at a time.
    for (;;) {
      const children = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
      if (!children.length) return found;
      for (const child of children) found.push(...await listDropped(child));
    }
  }

  async function chooseDropped(items) {
    // The items can be read only until the event ends.
    const dropped = [...items].map(item => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
    for (const { entry, file } of dropped) {
      try {
        if (entry?.isDirectory) chooseDirectory(await listDropped(entry));
        else if (file) chooseFile(file);
      } catch {
        return showUploadStatus(`A file in ${entry.name} cannot be read. Upload the directory as an archive.`, true);
      }
    }
  }

  function setUploading(isUploading) {
    for (const control of get("upload").querySelectorAll("#bundle, button")) control.disabled = isUploading;
    window.onbeforeunload = isUploading ? event => event.preventDefault() : null;
    get("upload-link").hidden = get("upload-progress").hidden = true;
  }

  async function upload() {
    clearMistake();
    if (!choices.size) {
      get("bundle").focus();
      return showUploadStatus("Choose at least one file.", true);
    }
    setUploading(true);
    try {
      const path = await uploadCase(chosenEntries());
      // The Back button can restore this page as it is.
      setUploading(false);
      choices.clear();
      get("upload-files").replaceChildren();
      get("upload-files").hidden = true;
      showUploadStatus("The upload is complete.");
      location.assign(path);
    } catch (error) {
      setUploading(false);
      showMistake(error);
    }
  }

  function enableUpload(form) {
    get("bundle").required = false;
    get("bundle").addEventListener("change", ({ target }) => {
      [...target.files].forEach(chooseFile);
      target.value = "";
    });
    get("choose-directory").addEventListener("click", () => get("bundle-directory").click());
    get("bundle-directory").addEventListener("change", ({ target }) => {
      chooseDirectory([...target.files].map(file => ({ file, name: file.webkitRelativePath })));
      target.value = "";
    });
    form.addEventListener("submit", event => {
      event.preventDefault();
      upload();
    });
    for (const type of ["dragover", "dragleave", "drop"]) {
      addEventListener(type, event => {
        if (!event.dataTransfer.types.includes("Files")) return;
        event.preventDefault();
        form.classList.toggle("dragging", type === "dragover");
        if (type === "drop" && !get("bundle").disabled) chooseDropped(event.dataTransfer.items);
      });
    }
  }

  // The redacted report is written on first use. This waits for it visibly, and then repeats the click.
  function enablePreparation(control) {
    const line = get(control.dataset.status);
    let state = "idle";
    control.addEventListener("click", async event => {
      if (state === "ready") return;
      event.preventDefault();
      if (state === "waiting") return;
      state = "waiting";
      setText(line, "The report is being redacted. This can take as long as the analysis did.");
      line.classList.remove("mistake");
      const failure = await waitForOutput(control.dataset.prepare);
      setText(line, failure ?? "");
      line.classList.toggle("mistake", Boolean(failure));
      state = failure ? "idle" : "ready";
      if (!failure) control.click();
    });
  }

  // Resolves to the reason why the output was not written, or to null. The click deals with an expired sign-in.
  async function waitForOutput(path) {
    for (;;) {
      const response = await request(path, { headers: { Range: "bytes=0-0" } });
      if (!response) return "The server is not responding. Try again.";
      if (response.status !== 202) return response.ok || response.status === 401 ? null : response.body.reason;
    }
  }

  function describeProgress(state) {
    if (["done", "failed"].includes(state.state)) return "The analysis has ended.";
    if (state.state === "receiving") return `${megabytes(sum(state.files, "received"))} MB received.`;
    if (state.state === "waiting") return "Waiting in the queue.";
    return state.reading ? `Reading ${state.reading}` : "The analysis is running.";
  }

  // The server renders a different page after the upload, after the analysis, and for a deleted case.
  async function followProgress(line) {
    const pageOf = state => (state === "waiting" ? "reading" : state);
    const number = get("ticket-number");
    for (;;) {
      const response = await request(`${location.pathname}?wait=1`);
      const isTyping = number.value !== number.defaultValue || number === document.activeElement;
      const hasEnded = ["done", "failed"].includes(response?.body.state);
      if (!response) {
        setText(line, "The server is not responding. This page will keep trying.");
      } else if (response.status === 401) {
        return location.reload();
      } else if (!response.ok) {
        return setText(line, response.body.reason);
      } else if (pageOf(response.body.state) !== pageOf(line.dataset.state) && !isTyping) {
        return location.reload();
      } else {
        setText(line, describeProgress(response.body));
        get("result-link").hidden = !hasEnded;
      }
      await sleep(response && !hasEnded ? 0.2 : 3);
    }
  }

  function enableCopy(button) {
    const label = button.textContent;
    button.addEventListener("click", async () => {
      const field = get(button.dataset.copy);
      let isCopied = true;
      try {
        await navigator.clipboard.writeText(field.value);
      } catch {
        // Browsers provide the clipboard API only over HTTPS and on localhost.
        field.select();
        isCopied = document.execCommand("copy");
      }
      button.textContent = isCopied ? "Copied" : "Press Ctrl+C";
      setTimeout(() => { button.textContent = label; }, 2000);
    });
  }

  function suggestTimeZones(input) {
    const list = document.createElement("datalist");
    list.id = `${input.id}-list`;
    list.append(...(Intl.supportedValuesOf?.("timeZone") ?? []).map(zone => new Option(zone)));
    input.after(list);
    input.setAttribute("list", list.id);
  }

  document.documentElement.classList.add("script");
  document.querySelectorAll("[data-copy]").forEach(enableCopy);
  document.querySelectorAll("[data-prepare]").forEach(enablePreparation);
  document.querySelectorAll("input[name$=timezone]").forEach(suggestTimeZones);
  if (get("server-address")) get("server-address").textContent = location.origin;
  if (get("upload")) enableUpload(get("upload"));
  if (get("progress")) followProgress(get("progress"));
})();

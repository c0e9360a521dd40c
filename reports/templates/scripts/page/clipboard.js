// Unlike the clipboard API, this also works on a page that is served without HTTPS or in a sandbox.
import { make } from "../dom.js";

/**
 * Returns whether the text was copied. `html` is its formatted form.
 * @param {string} text
 */
export function copyText(text, html = "") {
  const field = make("textarea", { className: "announcement", value: text });
  field.addEventListener("copy", event => {
    event.preventDefault();
    event.clipboardData?.setData("text/plain", text);
    if (html) event.clipboardData?.setData("text/html", html);
  });
  document.body.append(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  return isCopied;
}

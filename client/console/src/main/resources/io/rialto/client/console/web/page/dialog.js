// A modal question. It is rendered once, so nothing that the page learns meanwhile changes what it is about.
import { html, render } from "./lit-html.js";
import { submitted } from "./state.js";

/**
 * @param {string} title
 * @param {unknown} body text or form fields
 * @param {string} verb of the button that confirms
 * @param {(fields: Record<string, string>) => unknown} check throws for bad input, which keeps the dialog open
 * @returns {Promise<Record<string, string> | null>} the fields; null if it was canceled
 */
export function confirmed(title, body, verb, check = () => {}) {
  const dialog = document.createElement("dialog");
  dialog.className = "panel";
  dialog.setAttribute("aria-label", title);
  return new Promise((resolve) => {
    const cancel = () => dialog.close();
    const accept = (/** @type {SubmitEvent} */ event) => {
      const fields = submitted(event);
      try {
        check(fields);
        resolve(fields);
        dialog.close();
      } catch (failure) {
        dialog.querySelector("[role=alert]")?.replaceChildren(/** @type {Error} */ (failure).message);
      }
    };
    // Neither the second half of a double click nor a held Enter key confirms: Cancel gets the focus first.
    const ignoreRepeat = (/** @type {MouseEvent} */ event) => {
      if (event.detail > 1) event.preventDefault();
    };
    render(
      html`<form @submit=${accept}>
        <h2>${title}</h2>
        ${body}
        <p class="fault" role="alert"></p>
        <p class="buttons"><button type="button" @click=${cancel}>Cancel</button><button class="main" @click=${ignoreRepeat}>${verb}</button></p>
      </form>`,
      dialog,
    );
    window.addEventListener("hashchange", cancel);
    dialog.addEventListener("close", () => {
      window.removeEventListener("hashchange", cancel);
      dialog.remove();
      resolve(null);
    });
    document.body.append(dialog);
    dialog.showModal();
  });
}

// What the page says about an address that does not apply to the visitor.
import { html } from "./lit-html.js";
import { logOut } from "./log-out.js";
import { isAdministrator, isCustom, isOperator, state } from "./state.js";

/** Who may open a tab, by its address. @type {Map<string, [string, () => boolean]>} */
const RESTRICTED = new Map([
  ["setup", ["administrators", isAdministrator]],
  ["class", ["administrators", isAdministrator]],
  ["rules", ["administrators", isAdministrator]],
  ["users", ["administrators", isAdministrator]],
  ["break", ["operators and administrators", isOperator]],
]);

const OF_TRADING = ["trade", "portfolio", "market", "ranking", "class", "setup", "rules", "card"];

/**
 * On a shared computer, the login may be the previous student's. Logging out keeps the address.
 *
 * @param {string} purpose what the address is for, such as "join"
 */
export const loggedInAlready = (purpose) =>
  html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">You are logged in as ${state.who?.user}</h2>
    <p>This link is for somebody who is not logged in yet. If ${state.who?.user} is not you, log out first.</p>
    <p class="buttons">
      <button class="main" @click=${logOut}>Log out and ${purpose}</button>
      <button @click=${() => location.replace("#")}>Continue as ${state.who?.user}</button>
    </p>
  </section>`;

/** @returns {string} why another page is shown than the address names; empty if that needs no words */
function reason() {
  const { who, view } = state;
  if (who === null || state.stateMachine === null) return "";
  if (isCustom() && OF_TRADING.includes(view)) return "This cluster runs a custom state machine, and has no such page.";
  if (!who.isClosed)
    return /^(?:join=|(?:class|users)$)/u.test(view)
      ? "That address needs authentication, which is disabled in this cluster."
      : "";
  const [whom, mayOpen] = RESTRICTED.get(view) ?? ["", () => true];
  return who.user === "" || mayOpen() ? "" : `That page is for ${whom}, and you are logged in as ${who.user}.`;
}

export const addressNotice = () =>
  reason() === "" ? "" : html`<p id="misdirected" class="caution" role="status">${reason()}</p>`;

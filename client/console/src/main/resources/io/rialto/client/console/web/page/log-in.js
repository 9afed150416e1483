// Who the viewer is: logs in and out, signs up, and sets a password with a code.
import { html } from "./lit-html.js";
import { open, userFault } from "./account.js";
import { HOME, ask, place } from "./link.js";
import { change, say, state, submitted } from "./state.js";

const REFUSALS = new Map([
  ["WRONG_PASSWORD", "That name and that password do not belong together."],
  ...["UNAVAILABLE", "NOT_LEADER", "UNKNOWN_OUTCOME"].map(
    (name) => /** @type {const} */ ([name, "The cluster does not answer now. Try again later."]),
  ),
  ["USER_EXISTS", "That name is taken."],
  ["PERMISSION_DENIED", "An administrator has to make that user."],
]);

/** Whose account the page's address names; empty for nobody's. */
export const personInAddress = () => decodeURIComponent(location.hash.split("/")[1] ?? "");

/** Asks who the browser's log-in is, again until a node tells. */
export async function learnWho() {
  const who = await ask("who", {});
  const isOther = who.user !== state.who?.user;
  if (isOther && who.user === "" && state.who !== null) say("log-in", "Your login has ended. Log in again.");
  change({ who });
  if (who.isClosed && isOther) open((seesAllAccounts() && personInAddress()) || who.user);
}

export const seesAllAccounts = () => ["viewer", "administrator"].includes(state.who?.role ?? "");

/**
 * @param {string} call
 * @returns {(event: SubmitEvent) => Promise<void>}
 */
const entry = (call) => async (event) => {
  const fields = submitted(event);
  say("log-in", userFault(fields.user));
  if (userFault(fields.user) !== "") return;
  try {
    const { name, message } = await ask(call, { ...fields, remember: fields.remember === "on" });
    if (name !== "OK") {
      say("log-in", (name === "WRONG_PASSWORD" && fields.code ? "That code is wrong, used or expired." : REFUSALS.get(name)) ?? message);
      return;
    }
    // Connections show who they belong to when they are made.
    if (state.view === "password") location.hash = "trade";
    location.reload();
  } catch {
    say("log-in", "Nobody answers now. Try again.");
  }
};

export async function logOut() {
  await ask("log-out", {});
  location.reload();
}

const nameField = () =>
  html`<label>Name
    <input name="user" autocomplete="username" autocapitalize="none" spellcheck="false" maxlength="64" required>
  </label>`;

/** @param {string} label @param {string} kind as browsers' password keepers know it */
const passwordField = (label, kind) =>
  html`<label>${label}
    <input name="password" type="password" autocomplete=${kind} minlength=${kind === "new-password" ? 8 : 1} maxlength="1024" required>
  </label>`;

const rememberField = () => html`<label class="check"><input type="checkbox" name="remember"> Remember me</label>`;

export function logIn() {
  if (place() !== HOME) {
    return html`<p>This page's own console is gone. <a href=${`${place()}/#trade`}>Go to the one that answers</a>, and log in there.</p>`;
  }
  return html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">Log in to trade</h2>
    <p class="fault" role="alert">${state.said["log-in"] ?? ""}</p>
    <form @submit=${entry("log-in")}>
      ${nameField()} ${passwordField("Password", "current-password")} ${rememberField()}
      <button class="main">Log in</button>
    </form>
    ${state.who?.allowsSignUp
      ? html`<details>
          <summary>New here</summary>
          <form @submit=${entry("sign-up")}>
            ${nameField()} ${passwordField("A password, 8 characters or more", "new-password")} ${rememberField()}
            <button>Sign up</button>
          </form>
        </details>`
      : ""}
    <details>
      <summary>Forgot your password, or have a code?</summary>
      <p class="faint">An administrator can give you a reset code.</p>
      <form @submit=${entry("password")}>
        ${nameField()}
        <label>Code <input name="code" autocomplete="one-time-code" spellcheck="false" required></label>
        ${passwordField("New password, 8 characters or more", "new-password")} ${rememberField()}
        <button>Set it, and log in</button>
      </form>
    </details>
  </section>`;
}

export function changePassword() {
  if (!state.who?.user) return logIn();
  return html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">Change your password</h2>
    <p class="fault" role="alert">${state.said["log-in"] ?? ""}</p>
    <form @submit=${entry("password")}>
      <input type="hidden" name="user" autocomplete="username" value=${state.who.user}>
      <label>Current password <input name="formerPassword" type="password" autocomplete="current-password" required></label>
      ${passwordField("New password, 8 characters or more", "new-password")} ${rememberField()}
      <button class="main">Change password</button>
    </form>
  </section>`;
}

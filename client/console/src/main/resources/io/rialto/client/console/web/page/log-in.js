// Who the viewer is: logs in, signs up, and sets a password with a code.
import { html } from "./lit-html.js";
import { NAME_RULE, open, userFault } from "./account.js";
import { Busy, HOME, Refused, ask, place } from "./link.js";
import { finishLogOut, isLoggingOut } from "./log-out.js";
import { afterRendering, change, firstView, isTrading, say, state, submitted } from "./state.js";

const REFUSALS = new Map([
  ["WRONG_PASSWORD", "Wrong name or password."],
  ...["UNAVAILABLE", "NOT_LEADER", "UNKNOWN_OUTCOME"].map(
    (name) => /** @type {const} */ ([name, "The cluster is unavailable. Try again later."]),
  ),
  ["USER_EXISTS", "That name is taken."],
  ["PERMISSION_DENIED", "Ask an administrator to add this user."],
]);

const BUSY_RETRY_MILLIS_MAX = 60_000;
const BUSY_PAUSE_MILLIS = 1_000;

let isWaiting = false;

/** The invitation that was checked last. Its refusal is null until the answer. @type {{ secret: string, refusal: string | null }} */
let checked = { secret: "", refusal: null };

export const isAnonymous = () => state.who?.isClosed === true && state.who.user === "";

/** The secret of an invitation link; empty for any other address. */
export const invitationInAddress = () => /^#join=([\w-]+)/u.exec(location.hash)?.[1] ?? "";

/** Whose account the page's address names; empty for nobody's. */
export const personInAddress = () =>
  /^#(?:market|service)/u.test(location.hash) ? "" : decodeURIComponent(location.hash.split("/")[1] ?? "");

/** Asks who the browser's log-in is, again until a node tells. */
export async function learnWho() {
  await finishLogOut();
  const who = await ask("who", {});
  if (isLoggingOut()) return;
  const isOther = who.user !== state.who?.user;
  if (isOther && who.user === "" && state.who !== null) say("log-in", "Your login has ended. Log in again.");
  change({ who });
  if (who.isClosed && isOther) open((seesAllAccounts() && personInAddress()) || who.user);
}

export const seesAllAccounts = () => ["viewer", "administrator"].includes(state.who?.role ?? "");

/**
 * A class logs in at the same moment from one address, and the console takes only a few of those at once.
 *
 * @param {string} call
 * @param {object} question
 */
async function askInTurn(call, question) {
  await finishLogOut();
  const deadline = performance.now() + BUSY_RETRY_MILLIS_MAX;
  while (performance.now() < deadline) {
    try {
      const answer = await ask(call, question);
      if (answer.name !== "OVERLOADED" || answer.detail === "LOGIN_THROTTLED") return answer;
    } catch (failure) {
      if (!(failure instanceof Busy)) throw failure;
    }
    await new Promise((done) => setTimeout(done, BUSY_PAUSE_MILLIS * (0.5 + Math.random())));
  }
  return ask(call, question);
}

/**
 * Shows the console that this browser has logged in to the account before, so that a classmate's guesses do not keep it out.
 *
 * @param {string} user
 * @param {string} [issued] replaces the stored one
 * @returns {string} empty if there is none, or the browser blocks storage
 */
function deviceToken(user, issued) {
  const key = `device ${user.toLowerCase()}`;
  try {
    if (issued) localStorage.setItem(key, issued);
    return localStorage.getItem(key) ?? "";
  } catch {
    return "";
  }
}

/**
 * @param {string} call
 * @returns {(event: SubmitEvent) => Promise<void>}
 */
const entry = (call) => async (event) => {
  const fields = submitted(event);
  // Only somebody who chooses a login is helped by a suggestion.
  const isChosen = call === "sign-up" || call === "join";
  const fault =
    userFault(fields.user) && !isChosen
      ? "Type your login, which has no spaces. If you have a login card, it is on that."
      : userFault(fields.user);
  say("log-in", fault);
  if (isWaiting || fault !== "") return;
  isWaiting = true;
  try {
    const { name, message, device } = await askInTurn(call, {
      ...fields,
      remember: fields.remember === "on",
      device: deviceToken(fields.user),
    });
    if (name !== "OK") {
      say(
        "log-in",
        (name === "WRONG_PASSWORD" && fields.code ? "That code is wrong, used or expired." : REFUSALS.get(name)) ??
          sentence(message),
      );
      return;
    }
    deviceToken(fields.user, device);
    // Connections show who they belong to when they are made.
    if (["password", "card"].includes(state.view) || invitationInAddress() !== "")
      history.replaceState(null, "", `#${firstView()}`);
    location.reload();
  } catch (failure) {
    say(
      "log-in",
      failure instanceof Refused ? sentence(failure.message) : "The console is unreachable or busy. Try again.",
    );
  } finally {
    isWaiting = false;
  }
};

/** @param {string} message of a node */
const sentence = (message) => message.replace(/^[A-Z_]+: /u, "").replace(/^./u, (first) => first.toUpperCase());

/** @param {string} text */
const button = (text, kind = "") =>
  html`<button class=${kind} aria-disabled=${isWaiting}>${isWaiting ? "Please wait…" : text}</button>`;

const nameField = (hint = "") =>
  html`<label>Name
    <input name="user" autocomplete="username" autocapitalize="none" spellcheck="false" maxlength="64" required>
    ${hint && html`<small>${hint}</small>`}
  </label>`;

/** @param {string} label @param {string} kind as browsers' password keepers know it */
const passwordField = (label, kind) =>
  html`<label>${label}
    <input name="password" type="password" autocomplete=${kind} minlength=${kind === "new-password" ? 8 : 1} maxlength="1024" required>
  </label>`;

const rememberField = () => html`<label class="check"><input type="checkbox" name="remember"> Remember me</label>`;

const forgetFault = () => say("log-in", "");

const cardForm = () =>
  html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">Use your login card</h2>
    <p class="fault" role="alert">${state.said["log-in"] ?? ""}</p>
    <form name="card" @submit=${entry("password")}>
      <label>Login, as on the card <input name="user" autocomplete="username" autocapitalize="none" spellcheck="false" maxlength="64" required></label>
      <label>Code <input name="code" autocomplete="one-time-code" autocapitalize="none" spellcheck="false" required></label>
      ${passwordField("Choose a password, 8 characters or more", "new-password")} ${rememberField()} ${button("Log in", "main")}
    </form>
    <p>Used your card already? <a href="#trade" @click=${forgetFault}>Log in with your password</a></p>
  </section>`;

export function logIn() {
  if (place() !== HOME) {
    return html`<p class="panel log-in">This console is unreachable. <a href=${`${place()}/#${firstView()}`}>Log in at another one</a>.</p>`;
  }
  if (state.view === "card" && isTrading()) return cardForm();
  return html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">Log in</h2>
    ${isTrading() ? html`<p class="card-offer">First time here? <a href="#card" @click=${forgetFault}>Use a login card</a></p>` : ""}
    <p class="fault" role="alert">${state.said["log-in"] ?? ""}</p>
    <form @submit=${entry("log-in")}>
      ${nameField()} ${passwordField("Password", "current-password")} ${rememberField()}
      ${button("Log in", "main")}
    </form>
    ${
      state.who?.allowsSignUp
        ? html`<details>
          <summary>New here</summary>
          <form @submit=${entry("sign-up")}>
            ${nameField(NAME_RULE)} ${passwordField("Password, 8 characters or more", "new-password")} ${rememberField()}
            ${button("Sign up")}
          </form>
        </details>`
        : ""
    }
    <details>
      <summary>Forgot your password, or have a code?</summary>
      <p class="faint">Enter a reset code from an administrator.</p>
      <form @submit=${entry("password")}>
        ${nameField()}
        <label>Code <input name="code" autocomplete="one-time-code" spellcheck="false" required></label>
        ${passwordField("New password, 8 characters or more", "new-password")} ${rememberField()}
        ${button("Set password and log in")}
      </form>
    </details>
  </section>`;
}

/**
 * Learns why an invitation admits nobody. If no node tells, the form is shown, and joining gives the reason.
 *
 * @param {string} secret
 */
async function checkInvitation(secret) {
  checked = { secret, refusal: null };
  const { reason, message } = await askInTurn("check-invitation", { secret }).catch(() => ({}));
  if (checked.secret === secret) checked.refusal = reason ? sentence(message) : "";
  change({});
}

export function join() {
  if (place() !== HOME) {
    return html`<p class="panel log-in">This console is unreachable. <a href="${place()}/${location.hash}">Join at another one</a>.</p>`;
  }
  const isChecked = checked.secret === invitationInAddress();
  if (!isChecked) afterRendering(() => checkInvitation(invitationInAddress()));
  if (!isChecked || checked.refusal === null) return html`<p class="empty">Checking the invitation…</p>`;
  if (checked.refusal !== "") {
    return html`<section class="panel log-in" aria-labelledby="log-in">
      <h2 id="log-in">This invitation cannot be used</h2>
      <p class="fault" role="alert">${checked.refusal}.</p>
      <p>Ask whoever invited you for a new link. Joined already? <a href="#${firstView()}">Log in</a></p>
    </section>`;
  }
  return html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">${isTrading() ? "You are invited to trade" : "You are invited"}</h2>
    ${isTrading() ? html`<p class="faint">You will trade with play money. Others may see your name in the ranking.</p>` : ""}
    <p class="fault" role="alert">${state.said["log-in"] ?? ""}</p>
    <form name="join" @submit=${entry("join")}>
      <input type="hidden" name="secret" value=${invitationInAddress()}>
      ${nameField(NAME_RULE)} ${passwordField("Password, 8 characters or more", "new-password")} ${rememberField()} ${button("Join", "main")}
    </form>
    <p>Joined already? <a href="#${firstView()}">Log in</a></p>
  </section>`;
}

export function changePassword() {
  return html`<section class="panel log-in" aria-labelledby="log-in">
    <h2 id="log-in">Change your password</h2>
    <p class="fault" role="alert">${state.said["log-in"] ?? ""}</p>
    <form @submit=${entry("password")}>
      <input type="hidden" name="user" autocomplete="username" value=${state.who?.user}>
      <label>Current password <input name="formerPassword" type="password" autocomplete="current-password" required></label>
      ${passwordField("New password, 8 characters or more", "new-password")} ${rememberField()}
      ${button("Change password", "main")}
    </form>
  </section>`;
}

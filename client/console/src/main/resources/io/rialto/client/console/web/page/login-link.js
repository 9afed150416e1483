// An organizer's single-use link, #login=SECRET. Its secret leaves the address at once, and only this page keeps it.
import { html } from "./lit-html.js";
import { action } from "./gesture.js";
import { Refused, ask } from "./link.js";
import { finishLogOut } from "./log-out.js";
import { change, state } from "./state.js";

const CAME_BY_LINK = "came by link";

/** @type {{ secret: string, stage: "new" | "sending" | "ended" | "failed", fault: string } | null} */
let link = null;

/** Call it for each new address, before anything else reads that. Going elsewhere drops the link. */
export function takeLoginLink() {
  const secret = /^#login=([\w-]*)/u.exec(location.hash)?.[1];
  link = secret === undefined ? null : { secret, stage: "new", fault: "" };
  if (link) history.replaceState(null, "", location.pathname + location.search);
}

export const hasLoginLink = () => link !== null;

/** Whether this browser has used a link, so that its owner may know no password. */
export function cameByLink() {
  try {
    return localStorage.getItem(CAME_BY_LINK) === state.about.clusterId;
  } catch {
    return true;
  }
}

function noteUse() {
  try {
    localStorage.setItem(CAME_BY_LINK, state.about.clusterId);
  } catch {
    // Where storage is blocked, cameByLink assumes it.
  }
}

/** @param {NonNullable<typeof link>} used */
async function use(used) {
  used.stage = "sending";
  change({});
  try {
    await finishLogOut();
    const { name, message } = await ask("use-link", { secret: used.secret });
    if (name === "OK") {
      noteUse();
      // Connections show who they belong to when they are made.
      location.reload();
      return;
    }
    used.stage = name === "WRONG_PASSWORD" || name === "INVALID_ARGUMENT" ? "ended" : "failed";
    used.fault = message.replace(/^[A-Z_0-9]+: /u, "");
  } catch (failure) {
    used.stage = "failed";
    used.fault = failure instanceof Refused ? failure.message : "the console is unreachable or busy";
  }
  change({});
}

function drop() {
  link = null;
  change({});
}

/** @param {string} title @param {unknown} body */
const notice = (title, body) =>
  html`<section class="panel log-in login-link" aria-labelledby="log-in"><h2 id="log-in">${title}</h2>${body}</section>`;

export function loginLink() {
  const { who } = state;
  const shown = link;
  if (shown === null || who === null || state.frames.length === 0) return html`<p class="empty">Connecting…</p>`;
  const leave = (kind = "") =>
    action(who.user === "" ? "Log in with a password" : `Continue as ${who.user}`, drop, { kind });
  if (shown.stage === "new" && who.user !== "") {
    return notice(
      `You are logged in as ${who.user}`,
      html`<p>This link logs an administrator in instead. It has not been used here.</p>
        <p class="buttons">${action("Use the link", () => use(shown), { kind: "main" })} ${leave()}</p>`,
    );
  }
  if (shown.stage === "new") {
    // A mail scanner may load the link and run this script, but presses no button.
    return notice(
      "Log in as an administrator",
      html`<p>This link works once. It logs you in on this device.</p>
        <p class="buttons">${action("Use the link", () => use(shown), { kind: "main" })} ${leave()}</p>`,
    );
  }
  if (shown.stage === "ended") {
    return notice(
      "This link cannot be used",
      html`<p class="fault" role="alert">It was used already, is over 15 minutes old, was replaced by a newer one, or is incomplete.</p>
        <p>Whoever runs the server gets a new one with <code>rialto users link</code>.</p>
        <p class="buttons">${leave("main")}</p>`,
    );
  }
  if (shown.stage === "failed") {
    return notice(
      "The link has not logged you in",
      html`<p class="fault" role="alert">The reason: ${shown.fault}.</p>
        <p class="buttons">${action("Try again", () => use(shown), { kind: "main" })} ${leave()}</p>`,
    );
  }
  return html`<p class="empty">Logging in…</p>`;
}

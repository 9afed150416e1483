// User management and the access log, for administrators.
import { html } from "./lit-html.js";
import { userFault } from "./account.js";
import { action, once, submit } from "./gesture.js";
import { ask } from "./link.js";
import { change, say, state, submitted } from "./state.js";
import { table } from "./table.js";

/**
 * @typedef {{ user: string, role: string, isPremium: boolean, isDisabled: boolean, hasPassword: boolean,
 *   lastUsed: number }} User
 * @typedef {{ time: number, kind: string, actor: string, user: string, count: number, detail: string }} AccessEvent
 * @typedef {{ tier: string, history: string, commandsPerSecond: number, burst: number, quotesPerMinute: number }} Tier
 */

const ROLES = ["trader", "viewer", "operator", "administrator"];

const EVENTS = new Map([
  ["LOG_IN", "Login"],
  ["LOG_OUT", "Logout"],
  ["PASSWORD", "Password set"],
  ["SIGN_UP", "Sign-up"],
  ["USER", "User added or changed"],
  ["CODE", "Reset code issued"],
  ["ACCESS", "Setting changed"],
  ["COMMANDS", "Commands for another user"],
  ["REFUSED", "Failed logins"],
  ["RECOVERY", "Administrator recovered"],
]);

/** @type {{ users: User[], count: number, tiers: Tier[], log: AccessEvent[], logFault?: string }} */
let listing = { users: [], count: 0, tiers: [], log: [] };
let search = "";
let loads = 0;
let isStale = true;

window.addEventListener("hashchange", () => {
  isStale = true;
  say("users", "");
});

/** @param {unknown} failure */
const tell = (failure) => say("users", failure instanceof Error ? failure.message : String(failure));

async function load() {
  const own = ++loads;
  isStale = false;
  try {
    const loaded = await ask("users", { search });
    if (own === loads) listing = loaded;
    change({});
  } catch (failure) {
    tell(failure);
  }
}

/** @param {string} call @param {object} question @param {(code: string) => string} done */
async function apply(call, question, done) {
  try {
    const { name, message, code } = await ask(call, question);
    say("users", name === "OK" ? `${done(code)} ${message}` : message.replace(`${name}: `, ""));
  } catch (failure) {
    tell(failure);
  }
  await load();
}

/** @param {string} user @param {object} news */
const put = (user, news) => apply("put-user", { user, ...news }, () => `${user} is saved.`);

/** @param {string} user */
const issueCode = (user) => apply("reset-code", { user }, (code) => `Reset code of ${user}, valid for one hour: ${code}`);

/** @param {SubmitEvent} event */
async function add(event) {
  const { user, role } = submitted(event);
  say("users", userFault(user));
  if (userFault(user) !== "") return;
  /** @type {HTMLFormElement} */ (event.target).reset();
  await apply("put-user", { user, role, isNew: true }, () => `${user} is added, and needs a reset code to set a password.`);
}

/** @param {SubmitEvent} event */
function find(event) {
  search = submitted(event).search;
  void load();
}

/** @param {number} millis */
const when = (millis) => (millis === 0 ? "–" : new Date(millis).toLocaleString("sv"));

/** @param {string} role */
const options = (role) => ROLES.map((each) => html`<option .selected=${each === role}>${each}</option>`);

/** A role is saved by a button: arrow keys change a select at each step. @param {User} entry */
function row({ user, role, isPremium, isDisabled, hasPassword, lastUsed }) {
  const isSelf = user === state.who?.user;
  const save = once((/** @type {SubmitEvent} */ event) => put(user, { role: submitted(event).role }));
  const [tier, access] = [isPremium ? "Make free" : "Make premium", isDisabled ? "Enable" : "Disable"];
  const status = hasPassword ? "active" : "no password";
  return [
    user,
    html`${role}${isSelf
      ? ""
      : html`<details>
          <summary aria-label="Change the role of ${user}">Change</summary>
          <form class="pair" @submit=${save}><select name="role" aria-label="Role of ${user}">${options(role)}</select>${submit("Save")}</form>
        </details>`}`,
    isPremium ? "premium" : "free",
    isDisabled ? html`<span class="fault">disabled</span>` : status,
    when(lastUsed),
    html`${action(tier, () => put(user, { isPremium: !isPremium }), { label: `${tier} ${user}` })}
    ${action(access, () => put(user, { isDisabled: !isDisabled }), { isOff: isSelf, label: `${access} ${user}` })}
    ${action("Reset code", () => issueCode(user), { label: `Reset code for ${user}` })}`,
  ];
}

/** @param {Tier} limits */
function tierForm({ tier, history, commandsPerSecond, burst, quotesPerMinute }) {
  const save = (/** @type {SubmitEvent} */ event) =>
    apply("set-tier", { ...submitted(event), isPremium: tier === "premium" }, () => `The ${tier} tier is saved.`);
  const field = (/** @type {string} */ label, /** @type {string} */ name, /** @type {string | number} */ value, none = "unlimited") =>
    html`<label>${label} <input name=${name} size="9" autocomplete="off" placeholder=${none} .value=${String(value || "")}></label>`;
  return html`<form name=${tier} class="fields" aria-label="The ${tier} tier" @submit=${once(save)}>
    ${field("History (30m, 90d)", "history", history, "all")} ${field("Commands a second", "commandsPerSecond", commandsPerSecond)}
    ${field("Burst", "burst", burst, "1 second's")} ${field("Quotes a minute", "quotesPerMinute", quotesPerMinute)} ${submit(`Set ${tier} tier`)}
  </form>`;
}

/** @param {AccessEvent} event */
const logRow = ({ time, kind, actor, user, count, detail }) => [
  html`${EVENTS.get(kind) ?? kind}${detail ? html`<small>${detail}</small>` : ""}`,
  when(time),
  actor || "–",
  user || "–",
  count || "–",
];

export function users() {
  if (state.who?.role !== "administrator") return html`<p class="empty">Only administrators manage users.</p>`;
  if (isStale) void load();
  const { users: shown, count, tiers, log, logFault } = listing;
  return html`<div class="trading">
    <section class="panel users" aria-labelledby="users">
      <h2 id="users">Users</h2>
      <div class="fields">
        <form class="pair" @submit=${find}><input name="search" aria-label="Part of a name" placeholder="Part of a name"><button>Search</button></form>
        <form name="user" class="fields" @submit=${once(add)}>
          <input name="user" aria-label="New user" placeholder="New user" autocomplete="off" spellcheck="false" required>
          <select name="role" aria-label="Role of the new user">${options("trader")}</select>${submit("Add user", "main")}
        </form>
      </div>
      <p class="outcome" role="status">${state.said.users ?? ""}</p>
      ${table(["User", "Role", "Tier", "Status", "Last seen", "#Actions"], shown, ({ user }) => user, row, "No users found.")}
      ${count > shown.length ? html`<p class="empty">${shown.length} of ${count} users. Search to see others.</p>` : ""}
    </section>
    <section class="panel users-tiers" aria-labelledby="tiers">
      <h2 id="tiers">Tiers</h2>
      ${tiers.map(tierForm)}
    </section>
    <section class="panel access-log" aria-labelledby="access-log">
      <h2 id="access-log">Access log</h2>
      ${table(["Event", "Time", "By", "User", "#Count"], [...log].reverse(), (event) => event, logRow, logFault ?? "Nothing yet.")}
    </section>
  </div>`;
}

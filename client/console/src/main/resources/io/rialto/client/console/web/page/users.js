// User management and the access log, for administrators.
import { html } from "./lit-html.js";
import { NAME_RULE, userFault } from "./account.js";
import { adminPage, advanced, apply, field, panel, select, when } from "./admin.js";
import { polled, refresh } from "./calls.js";
import { confirmed } from "./dialog.js";
import { age } from "./figures.js";
import { action, once, submit } from "./gesture.js";
import { invitations, seatsTaken } from "./invitations.js";
import { ask } from "./link.js";
import { isTrading, state, submitted } from "./state.js";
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

/** A node lists all of its users for each read. */
const POLL_MILLIS = 30_000;

const TIERS_NOTE = html`<p class="note">History is how far back a user can read, such as 30m or 90d.</p>`;

let search = "";

/** @returns {Promise<{ users: User[], count: number, tiers: Tier[], log: AccessEvent[], logFault?: string }>} */
const load = () => ask("users", { search });

/** @param {string} user */
const issueCode = (user) =>
  apply("reset-code", { user }, ({ code }) => `Reset code of ${user}, valid for one hour: ${code}`);

async function add() {
  const body = html`${field("Name", "user")} <small>${NAME_RULE}</small> ${select("Role", "role", ROLES, "trader")}`;
  const fields = await confirmed("Add a user", body, "Add", ({ user }) => {
    if (userFault(user) !== "") throw new Error(userFault(user));
  });
  if (fields === null) return;
  const { user, role } = fields;
  await apply(
    "put-user",
    { user, role, isNew: true },
    () => `${user} is added, and needs a reset code to set a password.`,
  );
}

/** Sends only what was changed: the row may be out of date. @param {User} entry */
async function edit({ user, role, isPremium, isDisabled }) {
  const before = { role, tier: isPremium ? "premium" : "free", login: isDisabled ? "disabled" : "enabled" };
  const tier = select("Tier", "tier", ["free", "premium"], before.tier);
  const all = html`${select("Role", "role", ROLES, role)} ${tier} ${select("Login", "login", ["enabled", "disabled"], before.login)}
    ${isTrading() ? html`<small>Disabling a user does not cancel their open orders.</small>` : ""}`;
  const after = { ...before, ...(await confirmed(`Edit ${user}`, user === state.who?.user ? tier : all, "Save")) };
  const changes = {
    ...(after.role !== role && { role: after.role }),
    ...(after.tier !== before.tier && { isPremium: !isPremium }),
    ...(after.login !== before.login && { isDisabled: !isDisabled }),
  };
  if (Object.keys(changes).length > 0) await apply("put-user", { user, ...changes }, () => `${user} is saved.`);
}

/** @param {SubmitEvent} event */
function find(event) {
  search = submitted(event).search;
  refresh();
}

/** @param {User} entry */
function row(entry) {
  const { user, role, isPremium, isDisabled, hasPassword, lastUsed } = entry;
  const seen =
    lastUsed === 0 ? "logged out" : `seen ${age((state.frames.at(-1)?.timeMillis ?? lastUsed) - lastUsed)} ago`;
  const status = hasPassword ? seen : "no password";
  return [
    isTrading() ? html`<a href="#trade/${encodeURIComponent(user)}">${user}</a>` : user,
    role,
    isPremium ? "premium" : "free",
    isDisabled ? html`<span class="fault">disabled</span>` : status,
    html`${action("Edit", () => edit(entry), { label: `Edit ${user}` })}
    ${action("Reset code", () => issueCode(user), { label: `Reset code for ${user}` })}`,
  ];
}

/** @param {Tier} limits */
function tierForm({ tier, history, commandsPerSecond, burst, quotesPerMinute }) {
  const save = (/** @type {SubmitEvent} */ event) =>
    apply("set-tier", { ...submitted(event), isPremium: tier === "premium" }, () => `The ${tier} tier is saved.`);
  const limit = (
    /** @type {string} */ label,
    /** @type {string} */ name,
    /** @type {string | number} */ value,
    placeholder = "unlimited",
  ) => field(label, name, { value: String(value || ""), placeholder, isRequired: false });
  return html`<h3>${tier === "premium" ? "Premium" : "Free"}</h3>
    <form name=${tier} class="form-row" aria-label="The ${tier} tier" @submit=${once(save)}>
      ${limit("History", "history", history)} ${limit("Commands/s", "commandsPerSecond", commandsPerSecond)}
      ${limit("Burst", "burst", burst, "default")} ${isTrading() ? limit("Quotes/min", "quotesPerMinute", quotesPerMinute) : ""} ${submit("Save")}
    </form>`;
}

/** @param {AccessEvent} event */
const logRow = ({ time, kind, actor, user, count, detail }) => [
  `${EVENTS.get(kind) ?? kind}${count ? ` (${count})` : ""}`,
  user,
  [detail, actor && actor !== user ? `by ${actor}` : ""].filter(Boolean).join(", "),
  when(time),
];

export function users() {
  const { value, fault } = polled("users", POLL_MILLIS, load, seatsTaken());
  if (value === null) return html`<p class="empty">${fault ? `Users cannot be listed: ${fault}.` : "Loading…"}</p>`;
  const { users: shown, count, tiers, log, logFault } = value;
  return adminPage(html`
    <div class="halves">
      ${panel(
        "users",
        "Users",
        html`<form name="users" class="form-row" @submit=${find}>
            ${field("Name contains", "search", { value: search, isRequired: false })}<button>Search</button>${action("Add user", add, { kind: "main" })}
          </form>
          ${table(["User", "Role", "Tier", "Status", "#Actions"], shown, ({ user }) => user, row, "No users found.")}
          ${count > shown.length ? html`<p class="empty">${shown.length} of ${count} users. Search to see others.</p>` : ""}`,
      )}
      <div class="stack">${invitations()} ${tiers.length === 0 ? "" : html`<div>${advanced(panel("tiers", "Tiers", [TIERS_NOTE, tiers.map(tierForm)]))}</div>`}</div>
    </div>
    ${panel(
      "access-log",
      "Access log",
      html`<div class="scrolling" tabindex="0">
        ${table(["Event", "User", "Detail", "#Time"], [...log].reverse(), (event) => event, logRow, logFault ?? "No entries.")}
      </div>`,
    )}
  `);
}

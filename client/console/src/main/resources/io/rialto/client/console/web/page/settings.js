// The form for the cluster's rules.
import { html } from "./lit-html.js";
import { ORIGIN, field, panel, select, tell } from "./admin.js";
import { cents, moneyOfCents, parseAmount } from "./amounts.js";
import { call, rules } from "./calls.js";
import { confirmed } from "./dialog.js";
import { once, submit } from "./gesture.js";
import { state, submitted } from "./state.js";

/**
 * @typedef {import("./calls.js").Rules} Rules
 * @typedef {{ write: (value: string) => string, read: (typed: string) => string, choices?: string[] }} Format `read` throws for bad input
 */

/** @type {Record<string, number>} */
const UNIT_MILLIS = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1_000, ms: 1 };

/** Cents, zero included. @type {Format} */
export const MONEY = {
  write: (value) => moneyOfCents(BigInt(value)),
  read(typed) {
    if (/^0+([.,]00?)?$/u.test(typed)) return "0";
    const { amount, fault } = parseAmount(typed);
    if (amount === "") throw new Error(fault || "Enter an amount.");
    return String(cents(amount));
  },
};

/** @type {Format} */
const DURATION = {
  write(value) {
    const [unit, millis] = Object.entries(UNIT_MILLIS).find(([, size]) => Number(value) % size === 0) ?? ["ms", 1];
    return `${Number(value) / millis}${unit}`;
  },
  read(typed) {
    const parts = /^(\d{1,12}) ?(ms|[smhd])$/u.exec(typed);
    if (!parts) throw new Error("Enter a time such as 30s, 15m, 2h or 5d.");
    return String(BigInt(parts[1]) * BigInt(UNIT_MILLIS[parts[2]]));
  },
};

/** @type {Format} */
const PERCENT = {
  write: String,
  read(typed) {
    if (!/^\d{1,9} ?%?$/u.test(typed)) throw new Error("Enter a whole number.");
    return String(Number.parseInt(typed, 10));
  },
};

/** @param {string[]} choices @returns {Format} */
const oneOf = (...choices) => ({ write: String, read: String, choices });

/** Its field, label, format and hint. @type {[keyof Rules, string, Format, string][]} */
const SETTINGS = [
  ["deposits", "Deposits", oneOf("anyone", "administrators"), "Who may deposit and withdraw"],
  ["startingCashCents", "Starting cash", MONEY, "For new and reset accounts"],
  ["fills", "Fills", oneOf("latest-price", "next-price"), "next-price: dated after the order"],
  ["ranking", "Ranking", oneOf("staff", "everyone"), "staff: every role but traders"],
  ["minimumPriceCents", "Minimum price", MONEY, "Nothing is bought below it"],
  ["haltOnMovePercent", "Halt on move, %", PERCENT, "0 never halts"],
  ["priceIntervalMillis", "Price interval", DURATION, "Between next-price fetches"],
  ["sourceDelayMillis", "Source delay", DURATION, "Longest that a cancel is pending"],
  ["marketOrderWaitMillis", "Market order wait", DURATION, "Longest wait for the next price"],
  ["clientIdRetentionMillis", "Client id retention", DURATION, "How long ended orders are kept"],
];

/** The name under which the audit log has a call for the whole cluster. */
export const actor = () => state.who?.user || "admin";

/** Sends only what differs, so that another administrator's change stays. @param {SubmitEvent} event @param {Rules} current */
async function save(event, current) {
  const typed = submitted(event);
  /** @type {Record<string, string>} */
  const request = {};
  const lines = [];
  for (const [name, label, { read, write }] of SETTINGS) {
    try {
      const [before, after] = [String(current[name]), read(typed[name])];
      if (after === before) continue;
      request[name] = after;
      lines.push(html`<div><dt>${label}</dt><dd>${write(before)} → <strong>${write(after)}</strong></dd></div>`);
    } catch (failure) {
      tell(`${label}: ${/** @type {Error} */ (failure).message}`);
      return;
    }
  }
  tell(lines.length === 0 ? "No rule has changed." : "");
  const body = html`<dl class="facts">${lines}</dl>
    ${request.fills === "next-price" ? html`<p class="caution">Open orders and armed triggers will be canceled.</p>` : ""}`;
  if (lines.length > 0 && (await confirmed("Change the rules?", body, "Change rules"))) {
    await call("SetRules", actor(), request, ORIGIN, () => "The rules are saved.");
  }
}

/** @param {string} fault why the cluster cannot be read; empty if it can */
export function settings(fault) {
  const current = rules();
  if (current === null) return panel("settings", "Rules", html`<p class="empty">${fault || "Loading…"}</p>`);
  const fields = SETTINGS.map(([name, label, { write, choices }, hint]) => {
    const value = write(String(current[name]));
    return html`<div>${choices ? select(label, name, choices, value) : field(label, name, { value })}<p class="note">${hint}</p></div>`;
  });
  const onSubmit = once((/** @type {SubmitEvent} */ event) => save(event, current));
  return panel(
    "settings",
    "Rules",
    html`<form name="rules" @submit=${onSubmit}><div class="form-grid">${fields}</div><p class="buttons">${submit("Save rules", "main")}</p></form>`,
  );
}

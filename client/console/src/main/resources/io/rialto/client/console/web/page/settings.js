// The form for the cluster's rules.
import { html } from "./lit-html.js";
import { ORIGIN, advanced, field, panel, select, tell, when } from "./admin.js";
import { cents, moneyOfCents, parseAmount } from "./amounts.js";
import { call, rules } from "./calls.js";
import { hasClosed } from "./contest.js";
import { confirmed } from "./dialog.js";
import { once, submit } from "./gesture.js";
import { state, submitted } from "./state.js";
import { parseTimeOfDay } from "./time-of-day.js";

/**
 * @typedef {import("./call-types.js").Rules} Rules
 * @typedef {{ write: (value: string) => string, read: (typed: string) => string, choices?: string[], type?: string,
 *   isRequired?: boolean, lengthMax?: number }} Format `read` throws for bad input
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

/** Not required, because a browser cannot point at an empty field that is folded away. @type {Format} */
const DURATION = {
  isRequired: false,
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

/** Empty for none. @type {Format} */
const ANY_DURATION = {
  isRequired: false,
  write: (value) => (value === "0" ? "" : DURATION.write(value)),
  read: (typed) => (["", "0", "off"].includes(typed) ? "0" : DURATION.read(typed)),
};

/** @type {Format} */
const PERCENT = {
  write: String,
  read(typed) {
    if (!/^\d{1,9} ?%?$/u.test(typed)) throw new Error("Enter a whole number.");
    return String(Number.parseInt(typed, 10));
  },
};

/** In the browser's time zone; empty for none. @type {Format} */
export const MOMENT = {
  type: "datetime-local",
  isRequired: false,
  write: (value) => (Number(value) > 0 ? when(Number(value)).replace(" ", "T") : ""),
  read(typed) {
    if (typed !== "" && !(Date.parse(typed) > 0)) throw new Error("Enter a date and a time.");
    return typed === "" ? "0" : String(Date.parse(typed));
  },
};

/** @type {Format} */
const TIME_OF_DAY = { isRequired: false, write: String, read: parseTimeOfDay };

/** @param {string[]} choices @returns {Format} */
const oneOf = (...choices) => ({ write: String, read: String, choices });

/** @type {Format} */
const NAME = { isRequired: false, lengthMax: 80, write: String, read: String };

/** Empty for none. @type {Format} */
const LIMIT = {
  isRequired: false,
  write: (value) => (value === "0" ? "" : value),
  read: (typed) => PERCENT.read(typed || "0"),
};

/** Its field, label, format and hint. @typedef {[keyof Rules, string, Format, string]} Setting */

const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** In the order in which an organizer needs them. @type {Setting[]} */
const CONTEST = [
  ["contestName", "Contest name", NAME, "Everybody sees it"],
  ["opensMillis", "Opens", MOMENT, `${ZONE} time; empty for no start`],
  ["closesMillis", "Closes", MOMENT, `${ZONE} time; empty for no end`],
  ["startingCashCents", "Starting cash", MONEY, "For new and reset accounts"],
  ["positionLimitPercent", "Limit for one stock, %", LIMIT, "Of the starting cash; empty for none"],
  ["deposits", "Deposits", oneOf("anyone", "administrators"), "Who may deposit and withdraw"],
  ["ranking", "Ranking", oneOf("staff", "everyone"), "staff: every role but traders"],
  ["fills", "Fills", oneOf("latest-price", "next-price"), "next-price: dated after the order"],
  ["minimumPriceCents", "Minimum price", MONEY, "Nothing is bought below it"],
  ["haltOnMovePercent", "Halt on move, %", PERCENT, "0 never halts"],
  ["dailyClosing", "Daily closing", TIME_OF_DAY, "Such as 4:30 PM in your time zone, 22:00Z, or off"],
];

/** @type {Setting[]} */
const ADVANCED = [
  ["priceIntervalMillis", "Price interval", DURATION, "Between next-price fetches"],
  ["sourceDelayMillis", "Source delay", DURATION, "Longest that a cancel is pending"],
  ["recentPriceMillis", "Recent price", ANY_DURATION, "Oldest price that fills under latest-price; empty for any"],
  ["marketOrderWaitMillis", "Market order wait", DURATION, "Longest wait for the next price"],
  ["clientIdRetentionMillis", "Client id retention", DURATION, "How long ended orders are kept"],
];

/** @param {Format} format @param {string} value */
const shown = (format, value) =>
  (format === MOMENT ? format.write(value).replace("T", " ") : format.write(value)) || "none";

/** The name under which the audit log has a call for the whole cluster. */
export const actor = () => state.who?.user || "admin";

/** Sends only what differs, so that another administrator's change stays. @param {SubmitEvent} event @param {Rules} current */
async function save(event, current) {
  const typed = submitted(event);
  /** @type {Record<string, string>} */
  const request = {};
  const lines = [];
  for (const [name, label, format] of [...CONTEST, ...ADVANCED]) {
    const { read, write } = format;
    try {
      const [before, after] = [String(current[name]), read(typed[name])];
      // A time is shown without its seconds, which must survive a change of another rule.
      if (after === before || typed[name] === write(before)) continue;
      request[name] = after;
      lines.push(
        html`<div><dt>${label}</dt><dd>${shown(format, before)} → <strong>${shown(format, after)}</strong></dd></div>`,
      );
    } catch (failure) {
      tell(`${label}: ${/** @type {Error} */ (failure).message}`);
      return;
    }
  }
  tell(lines.length === 0 ? "No rule has changed." : "");
  const body = html`<dl class="facts">${lines}</dl>
    ${request.closesMillis && hasClosed() ? html`<p class="caution">This reopens the contest, and withdraws its final ranking.</p>` : ""}
    ${request.dailyClosing?.includes(":") ? html`<p class="note">The daily closing keeps this offset from UTC when the clocks change.</p>` : ""}
    ${Number(request.positionLimitPercent) > 0 ? html`<p class="note">The limit stops new buys only. Nobody has to sell, and open orders stay.</p>` : ""}
    ${request.fills === "next-price" ? html`<p class="caution">Open orders and armed triggers will be canceled.</p>` : ""}`;
  if (lines.length > 0 && (await confirmed("Change the rules?", body, "Change rules"))) {
    await call("SetRules", actor(), request, ORIGIN, () => "The rules are saved.");
  }
}

/** @param {string} fault why the cluster cannot be read; empty if it can */
export function settings(fault) {
  const current = rules();
  if (current === null) return panel("settings", "Rules", html`<p class="empty">${fault || "Loading…"}</p>`);
  const input = (/** @type {Setting} */ [name, label, { write, choices, type, isRequired, lengthMax }, hint]) => {
    const value = write(String(current[name]));
    return html`<div>${choices ? select(label, name, choices, value) : field(label, name, { value, type, isRequired, lengthMax })}<p class="note">${hint}</p></div>`;
  };
  const onSubmit = once((/** @type {SubmitEvent} */ event) => save(event, current));
  return panel(
    "settings",
    "Rules",
    html`<form name="rules" @submit=${onSubmit}>
      <div class="form-grid">${CONTEST.map(input)}</div>
      ${advanced(html`<div class="form-grid">${ADVANCED.map(input)}</div>`)}
      <p class="buttons">${submit("Save rules", "main")}</p>
    </form>`,
  );
}

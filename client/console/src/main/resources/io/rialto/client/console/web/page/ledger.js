// Turns a user's audit events into transfers, orders, fills, rejections and splits.
import { cents, money, moneyOfCents } from "./amounts.js";
import { textCell } from "./csv.js";

/**
 * `shares` is 0 where the audit log does not tell them: for fills before storage format 6.
 *
 * @typedef {Record<string, string>} AuditEvent its fields, and its element's name as `tag`
 * @typedef {{ time: number, kind: string, symbol: string, shares: number, amount: string, detail: string,
 *   endsOrder?: boolean }} Entry
 */

/** A client id is the user's own text, and comes last. @param {AuditEvent | undefined} event @returns {Record<string, string>} */
const fieldsOf = (event) =>
  Object.fromEntries(new URLSearchParams(event?.debugMessage?.split(" clientId=")[0].replaceAll(" ", "&")));

/** @param {AuditEvent | undefined} event @param {string} name @returns {number} 0 unless it is a command's debugEvent with that figure */
const figure = (event, name) => (fieldsOf(event).status ? 0 : Number(fieldsOf(event)[name] ?? 0));

/** @param {AuditEvent} event @param {string} kind @param {Partial<Entry>} more @returns {Entry} */
const entry = ({ timestamp, stockSymbol = "", funds = "" }, kind, more = {}) => ({
  time: Number(timestamp),
  kind,
  symbol: stockSymbol,
  shares: 0,
  amount: funds,
  detail: "",
  ...more,
});

/** By an order's status, or a transfer's or an action's type. @type {Record<string, string>} */
const KINDS = {
  open: "Placed",
  canceled: "Canceled",
  expired: "Expired",
  rejected: "Rejected",
  deposit: "Deposit",
  withdrawal: "Withdrawal",
  "taken-back": "Deposit taken back",
  split: "Split",
  settlement: "Settled",
  reset: "Reset",
};

/** @param {string | undefined} price */
const at = (price) => (price ? ` at ${money(price)}` : "");

/** @param {AuditEvent} event a debugEvent @returns {Entry[]} of a transfer, or of a change of an order other than its fill */
function outcomeOf(event) {
  const {
    transfer,
    status,
    type,
    shares = "0",
    amount = "",
    reason = "",
    price,
    fills,
    cancelRequested,
  } = fieldsOf(event);
  const why = reason && `: ${reason.toLowerCase().replaceAll("_", " ")}`;
  if (transfer) return [entry(event, KINDS[status] ?? KINDS[type], { amount, detail: why && type + why })];
  // Its fill follows at once.
  if (status === "open" && type === "market" && fills !== "next-price") return [];
  const kind = status === "open" && cancelRequested ? "Cancel requested" : KINDS[status];
  const detail = `${type} ${event.command?.toLowerCase()}${at(price)}${why}`;
  return kind ? [entry(event, kind, { shares: Number(shares), detail, endsOrder: status !== "open" })] : [];
}

/** What a split, settlement or reset has added to the shares and the cash. @param {AuditEvent} event @param {AuditEvent} next */
function adjustmentOf(event, next) {
  const { type, ratio = "", price, sharesChange } = fieldsOf(event);
  const amount = next.tag === "accountTransaction" ? `${next.action === "add" ? "" : "-"}${next.funds}` : "";
  return entry(event, KINDS[type], { shares: Number(sharesChange), amount, detail: ratio || at(price).trim() });
}

/** @param {AuditEvent} event a command that was done @param {AuditEvent | undefined} before @param {string} side @returns {Entry[]} */
function triggerChangeOf(event, before, side) {
  const what = `limit ${side.toLowerCase()}`;
  if (event.command === `CANCEL_SET_${side}`) return [entry(event, "Canceled", { amount: "", detail: what })];
  const limit = event.command === `SET_${side}_TRIGGER` ? event.funds : fieldsOf(before).limit;
  return limit
    ? [entry(event, "Placed", { shares: figure(before, "shares"), amount: "", detail: what + at(limit) })]
    : [];
}

/** @param {AuditEvent[]} events of whole, consecutive log entries @returns {Entry[]} oldest first */
export function entriesOf(events) {
  /** Before format 6 a commit names no symbol, and takes the newest order. @type {Record<string, AuditEvent[]>} */
  const pending = { BUY: [], SELL: [] };
  return events.flatMap((event, i) => {
    const { tag, command = "" } = event;
    const side = command.includes("BUY") ? "BUY" : "SELL";
    const fill = side === "BUY" ? "Bought" : "Sold";
    const next = events[i + 1] ?? {};
    const shares = figure(next, "filled");
    if (tag === "systemEvent" && command === side) {
      pending[side] = pending[side].filter(({ transactionNum }) => transactionNum !== event.transactionNum);
      return entry(event, "Expired", { detail: `unconfirmed ${side.toLowerCase()}` });
    }
    if (tag === "systemEvent" && command === "ADD") return entry(event, "Deposit", { detail: "starting cash" });
    if (tag === "systemEvent" && command.startsWith("CANCEL_SET")) return triggerChangeOf(event, undefined, side);
    if (tag === "systemEvent") {
      const { status, type } = fieldsOf(events[i - 1]);
      return entry(event, fill, { shares, detail: `${status === "filled" ? type : "limit"} order`, endsOrder: true });
    }
    if (tag === "debugEvent") return fieldsOf(event).sharesChange ? adjustmentOf(event, next) : outcomeOf(event);
    if (tag !== "userCommand") return [];
    if (next.tag === "errorEvent") {
      const why = next.errorMessage.replace(/^[A-Z_]+: /u, "");
      return entry(event, "Rejected", { shares: figure(events[i - 1], "shares"), detail: `${command}: ${why}` });
    }
    if (command === "ADD") return entry(event, "Deposit");
    if (command.includes("SET_")) return triggerChangeOf(event, events[i - 1], side);
    if (command === side) pending[side].push(event);
    const ended = [`COMMIT_${side}`, `CANCEL_${side}`].includes(command) ? pending[side].pop() : undefined;
    if (command !== `COMMIT_${side}`) return [];
    const [order, cash] = shares > 0 ? [next, events[i + 2]] : [ended, next];
    return entry(event, fill, { symbol: order?.stockSymbol ?? "", shares, amount: cash.funds, detail: "market order" });
  });
}

/** @param {Entry} entry @returns {string} of a fill whose shares are known; else empty */
export const priceOf = ({ kind, shares, amount }) =>
  shares > 0 && (kind === "Bought" || kind === "Sold") ? moneyOfCents(BigInt(cents(amount)) / BigInt(shares)) : "";

/** @param {string} user @param {Entry[]} entries @param {string} notice why older ones are missing, or empty */
export function csv(user, entries, notice = "") {
  const lines = entries.map((entry) => {
    const { time, kind, symbol, shares, amount, detail } = entry;
    const figures = [shares || "", priceOf(entry).replaceAll(",", ""), amount];
    return [new Date(time).toISOString(), textCell(user), kind, textCell(symbol), ...figures, textCell(detail)].join(
      ",",
    );
  });
  if (notice) lines.unshift(`,${textCell(user)},Omitted,,,,,${textCell(notice)}`);
  return ["time,account,activity,symbol,shares,price,amount,detail", ...lines, ""].join("\r\n");
}

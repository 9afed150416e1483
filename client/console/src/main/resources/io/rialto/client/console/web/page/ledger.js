// Turns a user's audit events into transfers, fills and rejections.

/**
 * `shares` is 0 where the audit log does not tell them: for fills before storage format 6.
 *
 * @typedef {Record<string, string>} AuditEvent its fields, and its element's name as `tag`
 * @typedef {{ time: number, kind: string, symbol: string, shares: number, amount: string, detail: string }} Entry
 */

/** A client id is the user's own text, and comes last. @param {AuditEvent | undefined} event @returns {Record<string, string>} */
const fieldsOf = (event) => Object.fromEntries(new URLSearchParams(event?.debugMessage?.split(" clientId=")[0].replaceAll(" ", "&")));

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

/** @param {AuditEvent} event a debugEvent @returns {Entry[]} of a transfer, or of an order that was rejected or has expired */
function outcomeOf(event) {
  const { transfer, status, type, shares = "0", amount = "", reason = "" } = fieldsOf(event);
  const what = transfer ? type : `${type} ${event.command?.toLowerCase()}`;
  const figures = { shares: Number(shares), amount };
  if (status === "rejected") return [entry(event, "Rejected", { ...figures, detail: `${what}: ${reason.toLowerCase().replaceAll("_", " ")}` })];
  if (status === "expired") return [entry(event, "Expired", { ...figures, detail: what })];
  return transfer ? [entry(event, type === "deposit" ? "Deposit" : "Withdrawal", figures)] : [];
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
    if (tag === "systemEvent") {
      const { status, type } = fieldsOf(events[i - 1]);
      return entry(event, fill, { shares, detail: `${status === "filled" ? type : "limit"} order` });
    }
    if (tag === "debugEvent") return outcomeOf(event);
    if (tag !== "userCommand") return [];
    if (next.tag === "errorEvent") {
      const why = next.errorMessage.replace(/^[A-Z_]+: /u, "");
      return entry(event, "Rejected", { shares: figure(events[i - 1], "shares"), detail: `${command}: ${why}` });
    }
    if (command === "ADD") return entry(event, "Deposit");
    if (command === side) pending[side].push(event);
    const ended = [`COMMIT_${side}`, `CANCEL_${side}`].includes(command) ? pending[side].pop() : undefined;
    if (command !== `COMMIT_${side}`) return [];
    const [order, cash] = shares > 0 ? [next, events[i + 2]] : [ended, next];
    return entry(event, fill, { symbol: order?.stockSymbol ?? "", shares, amount: cash.funds, detail: "market order" });
  });
}

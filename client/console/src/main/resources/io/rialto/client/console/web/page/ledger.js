// Turns a user's audit events into deposits, fills and rejections, and collects the quotes among them.
import { cents } from "./amounts.js";
import { state } from "./state.js";

/**
 * `shares` is 0 where the audit log does not tell them: for an order that was given as an amount.
 *
 * @typedef {Record<string, string>} AuditEvent its fields, and its element's name as `tag`
 * @typedef {{ time: number, kind: string, symbol: string, shares: number, amount: string, detail: string }} Entry
 * @typedef {{ id: number, symbol: string, shares: number }} Order
 */

const PRICES_MAX = 300;

class Ledger {
  /** Oldest first. @type {Entry[]} */
  entries = [];
  /** Up to which log index it was read. */
  logIndex = 0;
  /** Why it cannot be read now. */
  trouble = "";
  /** An order's id is the place of its command among those of the account. */
  #commands = 0;
  /** @type {Record<string, Order[]>} */
  #pending = { BUY: [], SELL: [] };
  /** By side and symbol. @type {Map<string, { cents: number, shares: number }>} */
  #standing = new Map();
  /** @type {Map<string, Map<number, string>>} */
  #prices = new Map();

  /** @param {AuditEvent[]} events of whole log entries, following those read before */
  read(events) {
    events.forEach((event, i) => {
      if (event.tag === "quoteServer") this.notePrice(event.stockSymbol, Number(event.timestamp), event.price);
      if (event.tag === "systemEvent") this.#settled(event);
      if (event.tag !== "userCommand") return;
      const terms = new URLSearchParams(events[i - 1]?.tag === "debugEvent" ? events[i - 1].debugMessage.replaceAll(" ", "&") : "");
      const next = events[i + 1] ?? {};
      if (this.#commands > 0 || (event.command === "ADD" && next.tag !== "errorEvent")) this.#commands++;
      if (next.tag === "errorEvent") {
        const why = next.errorMessage.replace(/^[A-Z_]+: /u, "");
        this.#add(event, "Rejected", { shares: Number(terms.get("shares")), detail: `${event.command}: ${why}` });
      } else {
        this.#done(event, terms, next);
      }
    });
  }

  /** @param {AuditEvent} event @param {string} kind @param {Partial<Entry>} more */
  #add(event, kind, more = {}) {
    const { timestamp, stockSymbol = "", funds = "" } = event;
    this.entries.push({ time: Number(timestamp), kind, symbol: stockSymbol, shares: 0, amount: funds, detail: "", ...more });
  }

  /** @param {AuditEvent} event @param {URLSearchParams} terms @param {AuditEvent} next */
  #done(event, terms, next) {
    const { command, stockSymbol: symbol = "", funds = "0" } = event;
    const side = command.includes("BUY") ? "BUY" : "SELL";
    const shares = Number(terms.get("shares"));
    const key = `${side} ${symbol}`;
    if (command === "ADD") {
      this.#add(event, "Deposit");
    } else if (command === side) {
      this.#pending[side].push({ id: this.#commands, symbol, shares });
    } else if (command === `COMMIT_${side}` || command === `CANCEL_${side}`) {
      const orders = this.#pending[side];
      const place = terms.has("order") ? orders.findIndex(({ id }) => id === Number(terms.get("order"))) : orders.length - 1;
      const [order] = place < 0 ? [] : orders.splice(place, 1);
      const fill = { symbol: order?.symbol ?? "", shares: order?.shares ?? 0, amount: next.funds, detail: "market order" };
      if (command.startsWith("COMMIT")) this.#add(event, side === "BUY" ? "Bought" : "Sold", fill);
    } else if (command === `SET_${side}_AMOUNT`) {
      const limit = cents(terms.get("limit") ?? "0");
      const size = shares > 0 ? shares * limit : cents(funds);
      this.#standing.set(key, { cents: size, shares: side === "SELL" && limit > 0 ? Math.floor(size / limit) : shares });
    } else if (command === `SET_${side}_TRIGGER`) {
      const size = this.#standing.get(key)?.cents ?? 0;
      this.#standing.set(key, { cents: size, shares: side === "SELL" ? Math.floor(size / cents(funds)) : 0 });
    }
  }

  /** An expiry or a firing. @param {AuditEvent} event */
  #settled(event) {
    const side = event.command.includes("BUY") ? "BUY" : "SELL";
    if (event.command === side) {
      this.#add(event, "Expired", { shares: this.#pending[side].shift()?.shares ?? 0, detail: `unconfirmed ${side.toLowerCase()}` });
    } else {
      const shares = this.#standing.get(`${side} ${event.stockSymbol}`)?.shares ?? 0;
      this.#add(event, side === "BUY" ? "Bought" : "Sold", { shares, detail: "limit order" });
    }
  }

  /** @param {string} symbol @param {number} time @param {string} price */
  notePrice(symbol, time, price) {
    const prices = this.#prices.get(symbol) ?? new Map();
    this.#prices.set(symbol, prices.set(time, price));
    if (prices.size > PRICES_MAX) prices.delete(Math.min(...prices.keys()));
  }

  /** @param {string} symbol @returns {[number, string][]} oldest first */
  pricesOf(symbol) {
    return [...(this.#prices.get(symbol) ?? [])].sort(([one], [other]) => one - other);
  }
}

let current = { whose: "", ledger: new Ledger() };

/** That of the account that is shown. */
export function ledger() {
  const whose = `${state.life} ${state.person}`;
  if (current.whose !== whose) current = { whose, ledger: new Ledger() };
  return current.ledger;
}

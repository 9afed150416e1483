// What the order in the ticket would do, by the account and the last price.
import { logTime } from "./account.js";
import { cents, money, moneyOfCents, parseAmount } from "./amounts.js";
import { QUOTE_MILLIS, roomText } from "./buying-power.js";
import { rules } from "./calls.js";
import { hoursFault } from "./contest.js";
import { whole } from "./figures.js";
import { haltNotice, isNextPrice, isOldPrice } from "./prices.js";
import { dollars, period } from "./profit.js";
import { state } from "./state.js";
import { heldSpelling, quoteOf } from "./stocks.js";

/**
 * @typedef {import("./state.js").Ticket} Ticket
 * @typedef {import("./call-types.js").BuyingPower} BuyingPower
 * @typedef {Pick<Ticket, "type" | "side" | "symbol">} Terms
 * @typedef {{ fault: string, isComplete: boolean, limit: string, shares: number | null,
 *   total: bigint | null, basis: string, warnings: string[] }} Estimate
 */

const RESERVE_PERCENT = 105n;

/** @param {string} symbol in upper case @returns {string} why the cluster would refuse it; empty if it would not */
export function symbolFault(symbol) {
  if (state.frames.at(-1)?.symbols === "course") {
    return /^[A-Z]{0,3}$/u.test(symbol)
      ? ""
      : "A symbol has 1 to 3 letters, until an operator runs: rialto cluster symbols exchange";
  }
  return /^([A-Z0-9^][A-Z0-9.\-:/^&]{0,19})?$/u.test(symbol)
    ? ""
    : "A symbol has up to 20 letters, digits and . - : / ^ &";
}

/** @param {Ticket} ticket */
export function sellable(ticket) {
  const held = heldSpelling(ticket.symbol);
  return state.account?.holdings.find(({ symbol }) => symbol === held)?.available ?? 0;
}

/** @param {Ticket} ticket */
export const isInShares = (ticket) => ticket.unit === "shares";

/** @param {string} typed @returns {{ amount: string, fault: string }} */
function parseShares(typed) {
  const digits = /^\d{1,3}(,\d{3})+$/u.test(typed) ? typed.replaceAll(",", "") : typed;
  return /^([1-9]\d{0,11})?$/u.test(digits)
    ? { amount: digits, fault: "" }
    : { amount: "", fault: "Shares are a whole number from 1." };
}

/** A buy whose price has no upper limit reserves a margin. @param {Terms} terms @param {bigint} total cents */
export const reserveOf = ({ side, type, symbol }, total) =>
  side === "BUY" && (type === "stop" || (type === "market" && waitsForPrice(symbol)))
    ? (total * RESERVE_PERCENT + 99n) / 100n
    : total;

/** @param {string} symbol */
export const waitsForPrice = (symbol) => isNextPrice() || isOldPrice(symbol);

/** What a share is expected to cost. A buy stop that the market has passed fills at the market. @param {Terms} terms @param {string} limit */
export function basisCents({ side, type, symbol }, limit) {
  const quoted = cents(quoteOf(symbol)?.price ?? "0");
  if (type === "market") return quoted;
  const own = cents(limit || "0");
  return side === "BUY" && type === "stop" && own > 0 ? Math.max(own, quoted) : own;
}

/** @param {Ticket} ticket @param {BuyingPower | null} power @returns {Estimate} */
export function estimate(ticket, power = null) {
  const isLimit = ticket.type !== "market";
  const inShares = isInShares(ticket);
  const size = (inShares ? parseShares : parseAmount)(ticket.quantity.trim());
  const limit = parseAmount(isLimit ? ticket.limit : "");
  const quote = quoteOf(ticket.symbol);
  const price = basisCents(ticket, limit.amount);
  let shares = null;
  if (size.amount !== "" && inShares) shares = Number(size.amount);
  else if (size.amount !== "" && price > 0) shares = Math.floor(cents(size.amount) / price);
  const total = shares !== null && price > 0 ? BigInt(shares) * BigInt(price) : null;
  const isComplete = ticket.symbol !== "" && size.amount !== "" && (!isLimit || limit.amount !== "");
  // An expired quote is only a guess: the order fetches a new one.
  const isFirm = isLimit || logTime() - (quote?.fetchedAt ?? 0) < QUOTE_MILLIS;
  const firmTotal = isFirm ? total : null;
  const needed = inShares || size.amount === "" || firmTotal !== null ? firmTotal : BigInt(cents(size.amount));
  const lack = isComplete
    ? excess(ticket, firmTotal, power) || shortage(ticket, isFirm || inShares ? shares : null, needed, price)
    : "";
  const minimum = ticket.side === "BUY" ? Number(rules()?.minimumPriceCents ?? 0) : 0;
  const tooLow = isFirm && price > 0 && price < minimum ? `The rules allow no buys below ${dollars(minimum)}.` : "";
  const ruleFault = haltNotice(ticket.symbol) || tooLow;
  return {
    fault: hoursFault() || symbolFault(ticket.symbol) || size.fault || limit.fault || ruleFault || lack,
    isComplete,
    limit: limit.amount,
    shares,
    total,
    basis: isLimit || !quote ? "" : `at ${money(quote.price)}, ${period(logTime() - quote.time)} old`,
    warnings: isComplete && isLimit ? warnings(ticket, cents(limit.amount)) : [],
  };
}

/** Empty unless the limit for one stock is what rejects it. @param {Ticket} ticket @param {bigint | null} total cents @param {BuyingPower | null} power */
function excess(ticket, total, power) {
  if (total === null || power?.limitedBy !== "position_limit") return "";
  const [reserve, room] = [reserveOf(ticket, total), BigInt(power.positionRoomCents ?? 0)];
  const margin = total > room ? "" : ` This order reserves ${dollars(reserve)}, in case the price rises.`;
  return reserve > room ? "This order is too large. " + roomText(power, ticket.symbol) + margin : "";
}

/**
 * Why the order would certainly be rejected; empty if it might not be.
 *
 * @param {Ticket} ticket
 * @param {number | null} shares
 * @param {bigint | null} needed cents
 * @param {number} price cents
 */
function shortage(ticket, shares, needed, price) {
  const { account } = state;
  if (account === null) return "This account has no money yet.";
  if (shares === 0) return `One share of ${ticket.symbol} costs ${moneyOfCents(BigInt(price))}.`;
  if (ticket.side === "SELL") {
    return (shares ?? 1) > sellable(ticket) ? `You can sell ${whole(sellable(ticket))} ${ticket.symbol}.` : "";
  }
  const power = BigInt(cents(account.available));
  if (needed === null || reserveOf(ticket, needed) <= power) return "";
  const margin =
    needed > power ? "" : ` This order reserves ${dollars(reserveOf(ticket, needed))}, in case the price rises.`;
  return `Your buying power is ${moneyOfCents(power)}.${margin}`;
}

/** @param {Terms} ticket @param {number} limit cents */
export function warnings(ticket, limit) {
  const quote = quoteOf(ticket.symbol);
  const when = waitsForPrice(ticket.symbol) ? "at the next price" : "at once";
  const isLimit = ticket.type === "limit";
  if (quote === undefined) return [`${ticket.symbol} has no price yet, so this order may execute ${when}.`];
  if (logTime() - quote.fetchedAt >= QUOTE_MILLIS) {
    return [
      `The last price was fetched ${period(logTime() - quote.fetchedAt)} ago, so this order may execute ${when}.`,
    ];
  }
  const isReached = isLimit === (ticket.side === "BUY") ? cents(quote.price) <= limit : cents(quote.price) >= limit;
  return isReached
    ? [
        `The last price is ${money(quote.price)}, so this order would execute ${when}. It is not a ${isLimit ? "stop" : "limit"} order.`,
      ]
    : [];
}

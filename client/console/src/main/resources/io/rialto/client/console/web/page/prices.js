// What is known of a symbol's price: its past, and why it cannot fill an order.
import { html } from "./lit-html.js";
import { keepQuote, logTime } from "./account.js";
import { cents } from "./amounts.js";
import { halts, polled, query, rules } from "./calls.js";
import { shownPrice } from "./companies.js";
import { Refused } from "./link.js";
import { send } from "./orders.js";
import { DAY_MILLIS, OLD_PRICE_MILLIS, priceAge, recentMoment } from "./profit.js";
import { state } from "./state.js";
import { quoteOf, stockOf } from "./stocks.js";

const AGAIN_MILLIS = 30_000;
const MARKET_CLOSED_DAYS_MAX = 5;

export const isNextPrice = () => rules()?.fills === "next-price";

/** @param {string} symbol @param {string} origin the part of the page that shows a failure */
export async function fetchQuote(symbol, origin) {
  const answer = await send({ command: "QUOTE", user: state.person, symbol }, origin);
  // The account's feed may come from a node that has not applied it yet.
  if (answer?.price && answer.quoteTime)
    keepQuote({ symbol, price: answer.price, time: answer.quoteTime, sourceTime: answer.sourceTime ?? 0 });
  return answer;
}

/**
 * Also forgets a price that a split has made void, which the account's feed does not tell.
 *
 * @param {string} symbol
 * @returns {string} QuoteReply.unusable_reason
 */
export function unusableReason(symbol) {
  const last = quoteOf(symbol);
  if (!last) return "";
  const load = () =>
    query("GetQuote", { symbol }).catch((failure) => {
      if (failure instanceof Refused && failure.cause === "NO_QUOTE" && quoteOf(symbol) === last)
        state.quotes.delete(stockOf(symbol));
      throw failure;
    });
  return (
    polled(`quote ${symbol}`, AGAIN_MILLIS, load, `${last.fetchedAt} ${halts().length} ${state.account?.logIndex}`)
      .value?.unusableReason ?? ""
  );
}

/** The last quote, or else the Market's price if that is newer. @param {string} symbol @returns {import("./companies.js").ShownPrice | undefined} */
export function newestPrice(symbol) {
  const [quote, shown] = [quoteOf(symbol), shownPrice(symbol)];
  return quote && quote.fetchedAt >= (shown?.time ?? 0)
    ? { cents: cents(quote.price), time: quote.time, previousCents: shown?.previousCents }
    : shown;
}

/** Whether the source still gave this price long after its time. @param {string} symbol @param {number} millis the price's time */
export function isMarketClosed(symbol, millis) {
  const last = quoteOf(symbol);
  return (
    last?.time === millis &&
    last.fetchedAt - millis >= OLD_PRICE_MILLIS &&
    logTime() - millis < MARKET_CLOSED_DAYS_MAX * DAY_MILLIS
  );
}

/** A closed market is no warning. @param {string} symbol @param {number} millis the price's time */
export const priceTime = (symbol, millis) =>
  isMarketClosed(symbol, millis) ? `at ${recentMoment(millis, logTime())}` : priceAge(logTime() - millis);

/** Whether the source has answered, since the last price, that it has none. @param {string} symbol */
export const isDropped = (symbol) =>
  !["", "SYMBOL_HALTED", "NO_SOURCE_TIME", "SOURCE_TIME_AHEAD"].includes(unusableReason(symbol));

/** @param {string} symbol */
export function haltOf(symbol) {
  const stock = stockOf(symbol);
  return halts().find((halt) => halt.symbol === stock);
}

/** @param {string} symbol */
export function haltTag(symbol) {
  const halt = haltOf(symbol);
  return halt ? html`<span class="halt">${halt.reason === "delisted" ? "delisted" : "halted"}</span>` : "";
}

/** @param {string} symbol @returns {string} empty if it trades */
export function haltNotice(symbol) {
  switch (haltOf(symbol)?.reason) {
    case undefined:
      return "";
    case "delisted":
      return `${symbol} is delisted.`;
    case "split":
      return `${symbol} is halted while its split is carried out.`;
    case "move":
      return `${symbol} is halted after a large price move, until an administrator has checked it.`;
    default:
      return `${symbol} is halted by an administrator.`;
  }
}

/** Whether the latest quote is too old to fill under latest-price, so that an order waits. @param {string} symbol */
export function isOldPrice(symbol) {
  const [quote, recentMillis] = [quoteOf(symbol), Number(rules()?.recentPriceMillis ?? 0)];
  return quote !== undefined && !isNextPrice() && recentMillis > 0 && quote.fetchedAt - quote.time > recentMillis;
}

// How many shares a buy can have, as the cluster computes it.
import { html } from "./lit-html.js";
import { logTime } from "./account.js";
import { cents, parseAmount } from "./amounts.js";
import { polled, query, rules } from "./calls.js";
import { whole } from "./figures.js";
import { newestPrice } from "./prices.js";
import { dollars } from "./profit.js";
import { state } from "./state.js";
import { quoteOf } from "./stocks.js";

/**
 * @typedef {import("./state.js").Ticket} Ticket
 * @typedef {import("./call-types.js").BuyingPower} BuyingPower
 */

const POLL_MILLIS = 5_000;

/** How long a quote is valid. */
export const QUOTE_MILLIS = 60_000;

/** An order gets the valid quote, even if the chart has a newer price. @param {string} symbol @returns {number} 0 without any price */
function marketCents(symbol) {
  const quote = quoteOf(symbol);
  return quote && logTime() - quote.fetchedAt < QUOTE_MILLIS ? cents(quote.price) : (newestPrice(symbol)?.cents ?? 0);
}

/**
 * @param {Ticket} ticket
 * @param {string} symbol empty while it is not settled
 * @returns {BuyingPower | null} null for a sell, and while it is unknown
 */
export function buyingPower({ side, type, limit }, symbol) {
  if (side !== "BUY" || symbol === "" || state.account === null) return null;
  const isMarket = type === "market";
  const priceCents = isMarket ? marketCents(symbol) : cents(parseAmount(limit).amount || "0");
  if (!isMarket && priceCents === 0) return null;
  const user = state.person;
  const load = async () => ({ ...(await query("GetBuyingPower", { user, symbol, type, priceCents })), priceCents });
  const { value } = polled(
    `power ${state.life} ${user} ${symbol} ${type}`,
    POLL_MILLIS,
    load,
    `${state.account.logIndex} ${priceCents}`,
  );
  // The count for a price that was typed before would be wrong, but the room holds at any price.
  return value && (isMarket || value.priceCents === priceCents ? value : { ...value, shares: undefined });
}

/** @param {BuyingPower} power @param {string} symbol */
export function roomText({ positionRoomCents = "0" }, symbol) {
  const limitCents = (BigInt(rules()?.startingCashCents ?? 0) * BigInt(rules()?.positionLimitPercent ?? 0)) / 100n;
  return `The limit for one stock is ${dollars(limitCents)}, and ${dollars(positionRoomCents)} is left for ${symbol}.`;
}

/** A row of the ticket's figures. @param {BuyingPower | null} power @param {(shares: string) => void} use */
export function fitLine(power, use) {
  const shares = power?.shares;
  if (power === null || shares === undefined) return "";
  const count = `${whole(Number(shares))} ${shares === "1" ? "share" : "shares"}`;
  const cause = power.limitedBy === "cash" ? "by your cash" : "by the limit for one stock";
  return html`<div id="fit">
    <dt>Most that fit<small>${cause}</small></dt>
    <dd>${shares === "0" ? count : html`<button type="button" class="plain" aria-label="Enter ${count}" @click=${() => use(shares)}>${count}</button>`}</dd>
  </div>`;
}

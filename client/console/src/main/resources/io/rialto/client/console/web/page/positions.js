// What an account is worth: its totals and its positions, at the last known prices.
import { html } from "./lit-html.js";
import { logTime } from "./account.js";
import { cents, money, moneyOfCents } from "./amounts.js";
import { age, whole } from "./figures.js";
import { state } from "./state.js";
import { table } from "./table.js";
import { symbolButton } from "./watchlist.js";

/** @param {string} amount */
const exact = (amount) => BigInt(cents(amount));

/** @param {import("./state.js").Holding} holding */
function valued(holding) {
  const shares = holding.shares + holding.reserved;
  const quote = state.quotes.get(holding.symbol);
  const cost = holding.cost ? exact(holding.cost) : null;
  const value = quote ? BigInt(shares) * exact(quote.price) : null;
  return { ...holding, shares, quote, cost, value, gain: cost === null || value === null ? null : value - cost };
}

/** @param {bigint} gain cents */
function signed(gain) {
  if (gain === 0n) return "0.00";
  return gain > 0n ? html`<span class="gain">+${moneyOfCents(gain)}</span>` : html`<span class="loss">−${moneyOfCents(-gain)}</span>`;
}

/** @param {(bigint | null)[]} parts */
function sum(parts) {
  const known = parts.filter((part) => part !== null);
  const missing = parts.length - known.length;
  return {
    cents: known.reduce((all, part) => all + part, 0n),
    note: missing === 0 ? "" : html`<small>without ${missing} of ${parts.length} positions</small>`,
  };
}

export function totals() {
  const { cash = "0", reserved = "0", available = "0", holdings = [] } = state.account ?? {};
  const held = holdings.map(valued);
  const funds = exact(cash) + exact(reserved);
  const value = sum(held.map((position) => position.value));
  const gain = sum(held.map((position) => position.gain));
  return html`<dl class="totals">
    <div><dt>Total value, USD</dt><dd id="total">${moneyOfCents(funds + value.cents)}${value.note}</dd></div>
    <div><dt>Cash</dt><dd>${moneyOfCents(funds)}${cents(reserved) > 0 ? html`<small>${money(reserved)} reserved</small>` : ""}</dd></div>
    <div><dt>Buying power</dt><dd id="available">${money(available)}</dd></div>
    <div><dt>Unrealized P&amp;L</dt><dd id="gain">${signed(gain.cents)}${gain.note}</dd></div>
  </dl>`;
}

export function positions() {
  const held = (state.account?.holdings ?? []).map(valued);
  const row = (/** @type {ReturnType<typeof valued>} */ { symbol, shares, available, quote, cost, value, gain }) => [
    symbolButton(symbol),
    html`${whole(shares)}${available < shares ? html`<small>${whole(shares - available)} in orders</small>` : ""}`,
    cost === null ? "unknown" : moneyOfCents((2n * cost + BigInt(shares)) / (2n * BigInt(shares))),
    quote ? html`${money(quote.price)}<small>${age(logTime() - quote.time)} ago</small>` : "unknown",
    value === null ? "–" : moneyOfCents(value),
    gain === null ? "–" : signed(gain),
  ];
  return html`<section class="panel holdings" aria-labelledby="positions">
    <h2 id="positions">Positions</h2>
    ${table(["Symbol", "#Shares", "#Average cost", "#Last price", "#Value", "#P&L"], held, ({ symbol }) => symbol, row, "No positions yet.")}
  </section>`;
}

// What an account is worth: its totals and its positions.
import { html } from "./lit-html.js";
import { logTime, mayTrade } from "./account.js";
import { cents, money } from "./amounts.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { portfolio } from "./portfolio.js";
import { haltTag } from "./prices.js";
import { amountOf, divided, dollars, percentOf, priceAge, signed } from "./profit.js";
import { NEW_TICKET, state } from "./state.js";
import { table } from "./table.js";
import { showTicket, symbolButton } from "./watchlist.js";

/** @param {string} id @param {string} name @param {unknown} figure @param {unknown} note */
const total = (id, name, figure, note = "") =>
  html`<div><dt>${name}</dt><dd><span id=${id}>${figure ?? "–"}</span><small>${note}</small></dd></div>`;

/** @param {import("./portfolio.js").Portfolio} valued */
function valueNote({ positions, priceTimeMillis }) {
  const unpriced = positions.find(({ priceCents }) => priceCents === undefined);
  if (unpriced) return `${unpriced.symbol} has no price`;
  return positions.length === 0 ? "" : html`prices ${priceAge(logTime() - Number(priceTimeMillis))}`;
}

export function totals() {
  const { cash = "0", reserved = "0", available = "0" } = state.account ?? {};
  const valued = state.account && portfolio().value;
  return html`<dl class="figures">
    ${total("total", "Value, USD", valued && amountOf(valued.valueCents), valued && valueNote(valued))}
    ${total("return", "Return", valued && percentOf(valued.profitCents, valued.grossDepositsCents), valued?.profitCents && signed(valued.profitCents))}
    ${total("available", "Buying power", money(available), `cash ${dollars(cents(cash) + cents(reserved))}`)}
    ${total("deposits", "Net deposits", valued && amountOf(valued.netDepositsCents))}
    ${total("gain", "Unrealized P&L", valued && signed(valued.unrealizedCents))}
    ${total("realized", "Realized P&L", valued && signed(valued.realizedCents))}
  </dl>`;
}

/** @param {import("./portfolio.js").Position} position @param {number} available shares @param {number} accountCents 0 if unknown */
function row({ symbol, shares, costCents, priceCents, priceTimeMillis, valueCents, unrealizedCents }, available, accountCents) {
  const inOrders = Number(shares) - available;
  const sell = () => showTicket({ ...NEW_TICKET, side: "SELL", symbol, quantity: String(available || shares) });
  return [
    html`${symbolButton(symbol)} ${haltTag(symbol)}`,
    html`${whole(Number(shares))}${inOrders > 0 ? html`<small>${whole(inOrders)} in orders</small>` : ""}`,
    amountOf(costCents === undefined ? undefined : divided(BigInt(costCents), BigInt(shares))),
    html`${amountOf(priceCents)}${priceCents ? html`<small>${priceAge(logTime() - Number(priceTimeMillis))}</small>` : ""}`,
    html`${amountOf(valueCents)}${accountCents ? html`<small>${Math.round((100 * Number(valueCents)) / accountCents)}% of total</small>` : ""}`,
    unrealizedCents === undefined ? "–" : html`<span>${signed(unrealizedCents)}</span><small>${percentOf(unrealizedCents, costCents)}</small>`,
    mayTrade() ? action("Sell", sell, { isOff: state.review !== null, label: `Sell ${symbol}` }) : "",
  ];
}

export function positions() {
  const { value, fault } = portfolio();
  const available = new Map(state.account?.holdings.map((holding) => [holding.symbol, holding.available]));
  /** The summary still has shares and costs while there is no quorum. @type {import("./portfolio.js").Position[]} */
  const held =
    value?.positions ??
    (state.account?.holdings ?? []).map(({ symbol, shares, reserved, cost }) => ({
      symbol,
      shares: BigInt(shares + reserved),
      costCents: cost ? BigInt(cents(cost)) : undefined,
      priceTimeMillis: 0,
    }));
  return html`<section class="panel holdings" aria-labelledby="positions">
    <h2 id="positions">Positions ${fault ? html`<small class="old">not current: ${fault}</small>` : ""}</h2>
    ${table(
      ["Symbol", "#Shares", "#Avg. cost", "#Price", "#Value", "#P&L", "#Action"],
      held,
      ({ symbol }) => symbol,
      (position) => row(position, available.get(position.symbol) ?? Number(position.shares), Number(value?.valueCents ?? 0)),
      "No positions yet.",
    )}
  </section>`;
}

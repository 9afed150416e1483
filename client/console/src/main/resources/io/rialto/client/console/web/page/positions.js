// What an account is worth: its totals and its positions.
import { html } from "./lit-html.js";
import { mayTrade } from "./account.js";
import { cents, money } from "./amounts.js";
import { rules } from "./calls.js";
import { companyName } from "./companies.js";
import { hasClosed, isContest } from "./contest.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { simulatedTag } from "./price-source.js";
import { haltTag, isMarketClosed, priceTime } from "./prices.js";
import { OLD_PRICE_MILLIS, amountOf, divided, dollars, percentOf, signed } from "./profit.js";
import { shownPortfolio } from "./standings.js";
import { NEW_TICKET, state } from "./state.js";
import { table } from "./table.js";
import { showTicket, symbolButton } from "./watchlist.js";

/** @param {string} id @param {string} name @param {unknown} figure @param {unknown} note */
const total = (id, name, figure, note = "") =>
  html`<div><dt>${name}</dt><dd><span id=${id}>${figure ?? "–"}</span><small>${note}</small></dd></div>`;

/** @param {import("./call-types.js").Portfolio} valued */
function valueNote({ positions, priceTimeMillis }) {
  const unpriced = positions.find(({ priceCents }) => priceCents === undefined);
  if (unpriced) return `${unpriced.symbol} has no price`;
  const oldest = positions.find((position) => position.priceTimeMillis === priceTimeMillis) ?? positions[0];
  return oldest ? html`prices ${priceTime(oldest.symbol, Number(priceTimeMillis))}` : "";
}

export function totals() {
  const { cash = "0", reserved = "0", available = "0" } = state.account ?? {};
  const { value, isFinal } = shownPortfolio();
  const valued = state.account && value;
  const name = isFinal ? "Final value" : hasClosed() ? "Provisional value" : "Value";
  const hasOwnDeposits = !isContest() || (valued && valued.netDepositsCents !== rules()?.startingCashCents);
  const allCash = cents(cash) + cents(reserved);
  return html`<dl class="figures">
    ${total("total", `${name}, USD`, valued && amountOf(valued.valueCents), valued && !isFinal ? valueNote(valued) : "")}
    ${total("return", "Return", valued && percentOf(valued.profitCents, valued.grossDepositsCents), valued?.profitCents && signed(valued.profitCents))}
    ${
      hasClosed()
        ? total("cash", "Cash", valued && dollars(valued.cashCents))
        : total(
            "available",
            "Buying power",
            money(available),
            allCash === cents(available) ? "" : `cash ${dollars(allCash)}`,
          )
    }
    ${hasOwnDeposits ? total("deposits", "Net deposits", valued && amountOf(valued.netDepositsCents)) : ""}
    ${total("gain", "Unrealized P&L", valued && signed(valued.unrealizedCents))}
    ${total("realized", "Realized P&L", valued && signed(valued.realizedCents))}
  </dl>`;
}

/** @param {import("./call-types.js").Position} position @param {number} available shares @param {ReturnType<typeof shownPortfolio>} account */
function row(
  { symbol, shares, costCents, priceCents, priceTimeMillis, valueCents, unrealizedCents },
  available,
  { value, isFinal },
) {
  const inOrders = isFinal ? 0 : Number(shares) - available;
  const [accountCents, pricedAt] = [Number(value?.valueCents ?? 0), Number(priceTimeMillis)];
  const isDatedAbove =
    isFinal || (isMarketClosed(symbol, pricedAt) && pricedAt - Number(value?.priceTimeMillis) < OLD_PRICE_MILLIS);
  const sell = () => showTicket({ ...NEW_TICKET, side: "SELL", symbol, quantity: String(available || shares) });
  return [
    html`${hasClosed() ? symbol : html`${symbolButton(symbol)} ${haltTag(symbol)}`} ${companyName(symbol)}`,
    html`${whole(Number(shares))}${inOrders > 0 ? html`<small>${whole(inOrders)} in orders</small>` : ""}`,
    amountOf(costCents === undefined ? undefined : divided(BigInt(costCents), BigInt(shares))),
    html`${amountOf(priceCents)}${priceCents && !isDatedAbove ? html`<small>${priceTime(symbol, pricedAt)}</small>` : ""}`,
    html`${amountOf(valueCents)}${accountCents ? html`<small>${Math.round((100 * Number(valueCents)) / accountCents)}% of total</small>` : ""}`,
    unrealizedCents === undefined
      ? "–"
      : html`<span>${signed(unrealizedCents)}</span><small>${percentOf(unrealizedCents, costCents)}</small>`,
    mayTrade() ? action("Sell", sell, { isOff: state.review !== null, label: `Sell ${symbol}` }) : "",
  ];
}

export function positions() {
  const shown = shownPortfolio();
  const { value, fault, isFinal, lacksPositions } = shown;
  const columns = ["Symbol", "#Shares", "#Avg. cost", "#Price", "#Value", "#P&L", "#Action"].slice(
    0,
    lacksPositions ? 3 : hasClosed() ? -1 : undefined,
  );
  const available = new Map(state.account?.holdings.map((holding) => [holding.symbol, holding.available]));
  /** The summary still has shares and costs while there is no quorum. @type {import("./call-types.js").Position[]} */
  const held =
    (lacksPositions ? null : value?.positions) ??
    (state.account?.holdings ?? []).map(({ symbol, shares, reserved, cost }) => ({
      symbol,
      shares: String(shares + reserved),
      costCents: cost ? String(cents(cost)) : undefined,
      priceTimeMillis: "0",
      halted: false,
    }));
  return html`<section class="panel holdings" aria-labelledby="positions">
    <h2 id="positions">${isFinal && !lacksPositions ? "Final positions" : "Positions"} ${fault ? html`<small class="old">not current: ${fault}</small>` : ""} ${held.length > 0 ? simulatedTag() : ""}</h2>
    ${table(
      columns,
      held,
      ({ symbol }) => symbol,
      (position) =>
        row(position, available.get(position.symbol) ?? Number(position.shares), shown).slice(0, columns.length),
      hasClosed() ? "No positions." : "No positions yet.",
    )}
    ${lacksPositions && held.length > 0 ? html`<p class="note">These are the shares held now. The final ranking has not stored this account's positions.</p>` : ""}
  </section>`;
}

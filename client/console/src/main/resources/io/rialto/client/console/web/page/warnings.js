// The held stocks whose price in a ranking is in doubt.
import { html } from "./lit-html.js";
import { halts, polled, query } from "./calls.js";
import { hasClosed } from "./contest.js";
import { whole } from "./figures.js";
import { dollars } from "./profit.js";
import { isAdministrator, state } from "./state.js";
import { hasFormat8 } from "./stocks.js";

/** @typedef {{ symbol: string, reason: string, priceCents?: string, priceTimeMillis: string }} PriceWarning */

/** Seldom, because reading a ranking spends the price budget on every held stock. */
const DROPPED_MILLIS = 600_000;
const UNFOLDED_MAX = 12;

const REASONS = new Map([
  ["unpriced", "No price, so holders have no rank"],
  ["halted", "Halted, at the price before the halt"],
  ["dropped", "Dropped by the source, at the last price"],
  ["decided", "Priced by an administrator"],
  ["stale", "No recent price"],
]);

/** Of the latest current ranking. @type {PriceWarning[]} */
let latest = [];

/** @param {number} limit @returns {Promise<import("./ranking.js").RankingPage>} */
export async function readCurrentRanking(limit) {
  const page = await query("GetRanking", { limit });
  latest = page.warnings ?? [];
  return page;
}

/** @returns {PriceWarning[]} the held stocks that the source has dropped, if the viewer can settle them */
export function droppedStocks() {
  if (!isAdministrator() || !hasFormat8() || hasClosed()) return [];
  if (state.frames.at(-1)?.hasRealPrices) polled("dropped", DROPPED_MILLIS, () => readCurrentRanking(1));
  return latest.filter(({ symbol, reason }) => reason === "dropped" && !halts().some((halt) => halt.symbol === symbol));
}

/** @param {string} reason @param {PriceWarning[]} stocks */
function group(reason, stocks) {
  const title = REASONS.get(reason) ?? reason;
  const names = stocks.map(({ symbol, priceCents }) => (priceCents && reason !== "stale" ? `${symbol} (${dollars(priceCents)})` : symbol)).join(", ");
  return stocks.length > UNFOLDED_MAX
    ? html`<details><summary>${title}: ${whole(stocks.length)} stocks</summary>${names}</details>`
    : html`<p>${title}: ${names}</p>`;
}

/** @param {import("./ranking.js").RankingPage} page */
export function priceWarnings({ warnings = [], warningsTotal, closing }) {
  if (warnings.length === 0) return "";
  const total = Number(warningsTotal);
  const lack = closing ? "had no market price at the close" : `${total === 1 ? "has" : "have"} no current price`;
  const reasons = [...new Set(warnings.map(({ reason }) => reason))];
  return html`<div id="warnings" class="caution">
    <strong>${whole(total)} held ${total === 1 ? "stock" : "stocks"} ${lack}.</strong>
    ${reasons.map((reason) => group(reason, warnings.filter((warning) => warning.reason === reason)))}
    ${total > warnings.length ? html`<p>The first ${whole(warnings.length)} are named.</p>` : ""}
  </div>`;
}

// The held stocks whose price in a ranking is in doubt.
import { html } from "./lit-html.js";
import { halts, polled, query } from "./calls.js";
import { hasClosed } from "./contest.js";
import { whole } from "./figures.js";
import { dollars, moment } from "./profit.js";
import { isAdministrator, state } from "./state.js";

/** @typedef {import("./call-types.js").PriceWarning} PriceWarning */

/** Seldom, because reading a ranking spends the price budget on every held stock. */
const DROPPED_MILLIS = 600_000;
const UNFOLDED_MAX = 12;

const REASONS = new Map([
  ["unpriced", "No price, so holders have no rank"],
  ["halted", "Halted, at the price before the halt"],
  ["dropped", "Dropped by the source, at the last price"],
  ["decided", "Priced by an administrator"],
  ["stale", "No recent price"],
  ["unconfirmed", "May not be the last price, because fetching stopped before the delayed feed had reached the close"],
  ["split", "Dated before the stock's split was entered, so check that it is the price of a new share"],
]);

/** Of the latest current ranking. @type {PriceWarning[]} */
let latest = [];

/** @param {number} limit @returns {Promise<import("./call-types.js").RankingPage>} */
export async function readCurrentRanking(limit) {
  const page = await query("GetRanking", { limit });
  latest = page.warnings ?? [];
  return page;
}

/** @returns {PriceWarning[]} the held stocks that the source has dropped, if the viewer can settle them */
export function droppedStocks() {
  if (!isAdministrator() || hasClosed()) return [];
  if (state.frames.at(-1)?.hasRealPrices) polled("dropped", DROPPED_MILLIS, () => readCurrentRanking(1));
  return latest.filter(({ symbol, reason }) => reason === "dropped" && !halts().some((halt) => halt.symbol === symbol));
}

/** @param {string} reason @param {PriceWarning[]} stocks */
function group(reason, stocks) {
  const title = REASONS.get(reason) ?? reason;
  const dated = (/** @type {string} */ millis) =>
    ["stale", "unconfirmed"].includes(reason) ? ` on ${moment(millis)}` : "";
  const names = stocks
    .map(({ symbol, priceCents, priceTimeMillis }) =>
      priceCents ? `${symbol} (${dollars(priceCents)}${dated(priceTimeMillis)})` : symbol,
    )
    .join(", ");
  return stocks.length > UNFOLDED_MAX
    ? html`<details><summary>${title}: ${whole(stocks.length)} stocks</summary>${names}</details>`
    : html`<p>${title}: ${names}</p>`;
}

/** @param {import("./call-types.js").RankingPage} page */
export function priceWarnings({ warnings: all = [], warningsTotal, closing }) {
  const warnings = all.filter(({ marketClosed }) => !marketClosed);
  if (warnings.length === 0) return "";
  const total = Number(warningsTotal) - (all.length - warnings.length);
  const reasons = [...new Set(warnings.map(({ reason }) => reason))];
  const doubted = total - warnings.filter(({ reason }) => reason === "decided").length;
  const count = doubted || total;
  const headline = closing
    ? `final ${count === 1 ? "price is" : "prices are"} ${doubted ? "in doubt" : "set by an administrator"}`
    : `held ${count === 1 ? "stock has" : "stocks have"} no current price`;
  return html`<details id="warnings" class=${doubted ? "caution" : "next"} ?open=${isAdministrator()}>
    <summary>${whole(count)} ${headline}</summary>
    ${reasons.map((reason) =>
      group(
        reason,
        warnings.filter((warning) => warning.reason === reason),
      ),
    )}
    ${total > warnings.length ? html`<p>The first ${whole(warnings.length)} are named.</p>` : ""}
  </details>`;
}

// The dialog in which an administrator corrects the stored final ranking.
import { html } from "./lit-html.js";
import { ORIGIN, tell } from "./admin.js";
import { call, query } from "./calls.js";
import { confirmed } from "./dialog.js";
import { whole } from "./figures.js";
import { amountOf, moment } from "./profit.js";
import { MONEY, actor } from "./settings.js";
import { SHOWN_MAX } from "./standings.js";

/**
 * @typedef {import("./call-types.js").ClosingPrice & { warning: string }} Stock
 * @typedef {import("./call-types.js").RankingPage} RankingPage
 */

const ITEMS_MAX = 100;

/** @param {Stock} stock */
const priceField = ({ symbol, priceCents, priceTimeMillis, warning }) =>
  html`<label>
    <span><strong>${symbol}</strong> ${warning && html`<span class="halt">${warning}</span>`}</span>
    <span class="number">${amountOf(priceCents)} <small>${moment(priceTimeMillis)}</small></span>
    <input name="price ${symbol}" aria-label="New price of ${symbol}" placeholder="New price" inputmode="decimal" autocomplete="off" maxlength="64">
  </label>`;

/** @param {string} legend @param {unknown[]} fields */
const group = (legend, fields) =>
  fields.length === 0 ? "" : html`<fieldset><legend>${legend}</legend><div>${fields}</div></fieldset>`;

/** @param {string} verb @param {string[]} users */
const userFields = (verb, users) =>
  group(
    verb,
    users.map(
      (user) => html`<label><input type="checkbox" name="${verb} ${user}" aria-label="${verb} ${user}">${user}</label>`,
    ),
  );

/** @param {Stock[]} stocks @param {RankingPage} ranking */
const fields = (stocks, { accounts, leftOut }) =>
  html`<p>Everything here applies as one change. It is audited, and everybody sees that the ranking was corrected.</p>
    <div class="correction">
      <div class="final-prices">
        ${group("Final prices", stocks.map(priceField))}
        <p class="note">An empty field keeps its price. If a stock has split, give the price of a share as it was held when the ranking was stored.</p>
      </div>
      <div>${userFields(
        "Leave out",
        accounts.map(({ portfolio }) => portfolio.user),
      )} ${userFields("Put back", leftOut)}</div>
    </div>
    ${
      Math.max(stocks.length, accounts.length, leftOut.length) < SHOWN_MAX
        ? ""
        : html`<p class="note">Each list has the first ${whole(SHOWN_MAX)}. For others, use <code>./rialto ranking --final</code>.</p>`
    }`;

/** Throws for bad input. @param {Record<string, string>} typed */
function requestOf(typed) {
  const named = (/** @type {string} */ prefix) =>
    Object.keys(typed)
      .filter((name) => name.startsWith(prefix) && typed[name] !== "")
      .map((name) => name.slice(prefix.length));
  const prices = named("price ").map((symbol) => {
    try {
      return { symbol, priceCents: MONEY.read(typed[`price ${symbol}`]) };
    } catch (failure) {
      throw new Error(`${symbol}: ${/** @type {Error} */ (failure).message}`);
    }
  });
  const request = { prices, leaveOut: named("Leave out "), putBack: named("Put back ") };
  const longest = Math.max(...Object.values(request).map((list) => list.length));
  if (longest === 0) throw new Error("Enter a new price, or choose a user.");
  if (longest > ITEMS_MAX)
    throw new Error(`One correction has at most ${ITEMS_MAX} prices, and ${ITEMS_MAX} users of each kind.`);
  return request;
}

/** @param {RankingPage} ranking @returns {Promise<Stock[]>} those with a warning first */
async function readStocks({ closing, warnings = [] }) {
  const { prices } = await query("GetClosing", { number: closing?.number, limit: SHOWN_MAX });
  const reasons = new Map(warnings.map(({ symbol, reason }) => [symbol, reason]));
  return prices
    .map((price) => ({ ...price, warning: reasons.get(price.symbol) ?? "" }))
    .sort((one, other) => Number(!one.warning) - Number(!other.warning));
}

export async function correctRanking() {
  tell("");
  try {
    /** @type {RankingPage} */
    const ranking = await query("GetRanking", { final: true, limit: SHOWN_MAX });
    const typed = await confirmed(
      "Correct the final ranking",
      fields(await readStocks(ranking), ranking),
      "Apply correction",
      requestOf,
    );
    if (typed === null) return;
    await call("CorrectRanking", actor(), requestOf(typed), ORIGIN, ({ corrections }) =>
      corrections === ranking.closing?.corrections
        ? "That changes nothing in the final ranking."
        : "The final ranking is corrected.",
    );
  } catch (failure) {
    tell(failure);
  }
}

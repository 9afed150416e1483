// The final closing while it runs: its progress, and the prices that an administrator has to decide.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { field } from "./admin.js";
import { call, polled, query, rules } from "./calls.js";
import { confirmed } from "./dialog.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { dollars, moment } from "./profit.js";
import { MONEY, actor } from "./settings.js";
import { isAdministrator, say, state } from "./state.js";

/**
 * @typedef {{ number: string, final: boolean, status: string, waitsUntilMillis: string, symbols: string, waitingSymbols: string,
 *   accounts: string }} Closing
 * @typedef {{ symbol: string, priceCents?: string, problem: string }} ClosingPrice
 * @typedef {{ closing: Closing, prices: ClosingPrice[], timeMillis: string }} ClosingPage
 */

const CLOSING_MILLIS = 3_000;
const LISTED_MAX = 10;

/** Any other problem is the source's answer that it has no price. */
const PROBLEMS = new Map([
  ["", "has not been fetched yet"],
  ["SYMBOL_HALTED", "is halted"],
  ["SPLIT", "has had no price since its split"],
  ["STALE_PRICE", "has only outdated prices"],
]);

/** Only after the close. @returns {{ value: ClosingPage | null, fault: string }} the newest closing, with what it waits for */
export const newestClosing = () =>
  polled(`closing ${state.life} ${rules()?.closesMillis}`, CLOSING_MILLIS, () => query("GetClosing", { waiting: true, limit: 1000 }));

/** @param {ClosingPrice} stock */
async function decide({ symbol, priceCents: best }) {
  say("ranking", "");
  const body = html`<p>Every share counts at this price in the final ranking. ${best ? `The best known price is ${dollars(best)}.` : ""}</p>
    ${field("Price per share, 0 if worthless", "price")}
    <p class="caution">Once the final ranking is stored, the price cannot be changed.</p>`;
  const typed = await confirmed(`Decide the price of ${symbol}`, body, "Set price");
  if (typed === null) return;
  try {
    const priceCents = MONEY.read(typed.price);
    await call("SetClosingPrice", actor(), { symbol, priceCents }, "ranking", () => `${symbol} counts at ${dollars(priceCents)}.`);
  } catch (failure) {
    say("ranking", `${symbol} still has no price. ${/** @type {Error} */ (failure).message}`);
  }
}

/** @param {ClosingPrice} stock */
function waitingStock(stock) {
  const { symbol, problem } = stock;
  const remedy = isAdministrator() ? action("Decide price", () => decide(stock), { label: `Decide price of ${symbol}` }) : "";
  return html`<li><span><strong>${symbol}</strong> ${PROBLEMS.get(problem) ?? "has been dropped by the source"}.</span>${remedy}</li>`;
}

/** @param {ClosingPage} page */
function pricing({ closing, prices, timeMillis }) {
  const [all, waiting] = [Number(closing.symbols), Number(closing.waitingSymbols)];
  const isDelayOver = Number(timeMillis) > Number(closing.waitsUntilMillis);
  const troubled = prices.filter(({ problem }) => problem !== "");
  const listed = [...troubled, ...(isDelayOver && isAdministrator() ? prices.filter(({ problem }) => problem === "") : [])];
  return html`<p>
      ${whole(all - waiting)} of ${whole(all)} stocks have their closing price.
      ${isDelayOver ? "" : `Prices arrive late, so it waits at least until ${moment(closing.waitsUntilMillis)}.`}
    </p>
    <progress max=${all || 1} value=${all - waiting} aria-label="Stocks priced"></progress>
    <ul class="holders">${repeat(listed.slice(0, LISTED_MAX), ({ symbol }) => symbol, waitingStock)}</ul>
    ${listed.length > LISTED_MAX ? html`<p>${whole(listed.length - LISTED_MAX)} more follow.</p>` : ""}
    ${troubled.length > 0 && !isAdministrator() ? html`<p>An administrator decides the prices that cannot be fetched.</p>` : ""}`;
}

/** @param {ClosingPage | null} page of the final closing; null until it has begun */
export const closingProgress = (page) =>
  html`<div id="closing" class="next">
    <strong>The final ranking is being worked out. The one below can still change.</strong>
    ${page && (page.closing.status === "pricing" ? pricing(page) : html`<p>${whole(Number(page.closing.accounts))} accounts are valued so far.</p>`)}
  </div>`;

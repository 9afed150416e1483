// The final closing while it runs: its progress, and the prices that an administrator has to decide.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { ORIGIN, field, tell } from "./admin.js";
import { call } from "./calls.js";
import { confirmed } from "./dialog.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { isSending } from "./orders.js";
import { haltOf } from "./prices.js";
import { dollars, moment } from "./profit.js";
import { haltTable } from "./rules.js";
import { MONEY, actor } from "./settings.js";
import { isAdministrator } from "./state.js";
import { table } from "./table.js";

/**
 * @typedef {import("./call-types.js").ClosingPrice} ClosingPrice
 * @typedef {import("./call-types.js").ClosingPage} ClosingPage
 */

const LISTED_MAX = 10;

/** Any other problem is the source's answer that it has no price. */
const PROBLEMS = new Map([
  ["", "has not been fetched yet"],
  ["SYMBOL_HALTED", "is halted"],
  ["SPLIT", "has had no price since its split"],
  ["STALE_PRICE", "has only outdated prices"],
  ["AFTER_CLOSE", "has only a price from after the close"],
  ["IN_DOUBT", "has a price that may not be the one at the close"],
  ["OLDER_THAN_FILL", "has filled an order at a newer price than the closing could fetch"],
]);

/** A price from under a halt may be that of a new share, so it is never suggested. @param {ClosingPrice} stock */
function evidence({ symbol, priceCents, priceTimeMillis, problem }) {
  const halt = haltOf(symbol);
  if (problem !== "SYMBOL_HALTED" && halt?.reason !== "move") {
    return priceCents
      ? html`<p>The closing has fetched ${dollars(priceCents)}, dated ${moment(priceTimeMillis)}.</p>`
      : "";
  }
  const move =
    halt?.reason === "move"
      ? ` after a move from ${dollars(halt.fromPriceCents)} to ${dollars(halt.toPriceCents)}`
      : "";
  return html`<p class="caution">${symbol} is halted${move}. If it has split, cancel and enter the split instead: accounts still hold the old shares.</p>`;
}

/** @param {ClosingPrice} stock */
async function decide(stock) {
  const { symbol, previousPriceCents } = stock;
  tell("");
  const body = html`<p>Every share counts at this price in the final ranking.</p>
    ${evidence(stock)} ${previousPriceCents ? html`<p>The previous closing had ${dollars(previousPriceCents)}.</p>` : ""}
    ${field("Price per share, 0 if worthless", "price")}`;
  const typed = await confirmed(`Decide the price of ${symbol}`, body, "Set price", ({ price }) => MONEY.read(price));
  if (typed === null) return;
  const priceCents = MONEY.read(typed.price);
  await call(
    "SetClosingPrice",
    actor(),
    { symbol, priceCents },
    ORIGIN,
    () => `${symbol} counts at ${dollars(priceCents)}.`,
  );
}

/** @param {ClosingPrice | undefined} stock */
const decideButton = (stock) =>
  stock && action("Decide price", () => decide(stock), { label: `Decide price of ${stock.symbol}` });

/** @param {string} accept as in CorrectRankingRequest @param {boolean} isEmpty */
function acceptButton(accept, isEmpty) {
  const send = () => {
    tell("");
    return call("CorrectRanking", actor(), { accept }, ORIGIN, () => `The ${accept} prices are accepted.`);
  };
  return action(`Accept ${accept} prices`, send, { kind: "main", isOff: isEmpty || isSending(ORIGIN) });
}

/** @param {string | undefined} cents @param {string} millis */
const datedPrice = (cents, millis) =>
  cents === undefined ? "none" : html`${dollars(cents)} <small>${moment(millis)}</small>`;

/** @param {ClosingPrice[]} stocks those that have only a price from after the close */
function priceSets(stocks) {
  if (stocks.length === 0) return "";
  const lacking = stocks.filter(({ previousPriceCents }) => previousPriceCents === undefined).length;
  const row = (/** @type {ClosingPrice} */ stock) => [
    stock.symbol,
    datedPrice(stock.previousPriceCents, stock.previousPriceTimeMillis),
    datedPrice(stock.priceCents, stock.priceTimeMillis),
    decideButton(stock),
  ];
  return html`<div class="price-sets">
    <h3>${whole(stocks.length)} ${stocks.length === 1 ? "stock has" : "stocks have"} only a price from after the close</h3>
    <p class="note">The previous closing's prices are converted for splits. They are right if the market stayed closed from then until the contest ended.</p>
    <div class="scrolling">${table(["Symbol", "#Previous", "#Later", "#Action"], stocks, ({ symbol }) => symbol, row, "")}</div>
    <p class="buttons">
      ${acceptButton("previous", lacking === stocks.length)} ${acceptButton("later", false)}
      ${lacking > 0 ? html`<span class="note">The previous prices leave ${whole(lacking)} to decide.</span>` : ""}
    </p>
  </div>`;
}

/** @param {ClosingPrice} stock */
const fetchedPrice = ({ problem, priceCents, priceTimeMillis }) =>
  problem === "IN_DOUBT" && priceCents ? `: ${dollars(priceCents)}, dated ${moment(priceTimeMillis)}` : "";

/** @param {ClosingPrice[]} stocks */
function waitingStocks(stocks) {
  const item = (/** @type {ClosingPrice} */ stock) =>
    html`<li>
      <span><strong>${stock.symbol}</strong> ${PROBLEMS.get(stock.problem) ?? "has been dropped by the source"}${fetchedPrice(stock)}.</span>
      ${isAdministrator() ? decideButton(stock) : ""}
    </li>`;
  return html`<ul class="holders">${repeat(stocks.slice(0, LISTED_MAX), ({ symbol }) => symbol, item)}</ul>
    ${stocks.length > LISTED_MAX ? html`<p>${whole(stocks.length - LISTED_MAX)} more follow.</p>` : ""}`;
}

/** @param {ClosingPrice[]} stocks */
function decisions(stocks) {
  const single = stocks.filter(({ problem }) => problem !== "AFTER_CLOSE");
  const halted = single.flatMap(({ symbol }) => haltOf(symbol) ?? []);
  return html`<div class="admin">
    ${priceSets(stocks.filter(({ problem }) => problem === "AFTER_CLOSE"))}
    <div ?hidden=${single.length === 0}>
      <h3>Decide these one by one</h3>
      ${
        halted.length === 0
          ? ""
          : html`<p class="note">For a halted stock, enter its split. If it has not split, resume it.</p>
            ${haltTable(halted, (symbol) => decideButton(single.find((stock) => stock.symbol === symbol)))}`
      }
      ${waitingStocks(single.filter(({ symbol }) => !haltOf(symbol)))}
      ${single.some(({ problem }) => problem === "IN_DOUBT") ? html`<p class="buttons">${acceptButton("fetched", false)}</p>` : ""}
    </div>
  </div>`;
}

/** Folded, so that a phone still shows the ranking. @param {ClosingPrice[]} stocks */
const undecided = (stocks) =>
  stocks.length === 0
    ? ""
    : html`<details><summary>An administrator decides ${whole(stocks.length)} of the prices</summary>${waitingStocks(stocks)}</details>`;

/** @param {import("./call-types.js").Closing} closing @param {ClosingPage} page */
function pricing(closing, { prices, timeMillis }) {
  const [all, waiting] = [Number(closing.symbols), Number(closing.waitingSymbols)];
  const isDelayOver = Number(timeMillis) > Number(closing.waitsUntilMillis);
  const troubled = prices.filter(({ problem }) => problem !== "");
  return html`<p>
      ${whole(all - waiting)} of ${whole(all)} stocks have their closing price.
      ${isDelayOver ? "" : `Prices arrive late, so it waits at least until ${moment(closing.waitsUntilMillis)}.`}
    </p>
    <progress max=${all || 1} value=${all - waiting} aria-label="Stocks priced"></progress>
    ${isAdministrator() ? decisions([...troubled, ...prices.filter(({ problem }) => isDelayOver && problem === "")]) : undecided(troubled)}`;
}

/** @param {ClosingPage | null} page of the final closing; null until it has begun */
export const closingProgress = (page) =>
  html`<section id="closing" class="panel" aria-label="Final closing">
    <h2>The final ranking is being worked out</h2>
    ${page?.closing && (page.closing.status === "pricing" ? pricing(page.closing, page) : html`<p>${whole(Number(page.closing.accounts))} accounts are valued so far.</p>`)}
  </section>`;

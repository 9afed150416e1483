// Where prices come from, and how much of the request budget is left.
import { html } from "./lit-html.js";
import { rules } from "./calls.js";
import { isContest } from "./contest.js";
import { age, whole } from "./figures.js";
import { state } from "./state.js";

/** @typedef {import("./state.js").Frame} Frame */

const NAMES = new Map([
  ["finnhub", "Finnhub"],
  ["twelvedata", "Twelve Data"],
  ["http", "HTTP feed"],
  ["quote-server", "Quote server"],
  ["simulated", "Simulated"],
]);

/** What the legacy quote server charges for a request. */
const REQUEST_CENTS = 5;

/** Prices stay on the page during an outage, so their source does too. */
let lastSource = "";
let lastModel = "";

/** Only the leader's status names them, but any node's prices do. @param {string} name @param {string} priceModel */
export function learnSource(name, priceModel) {
  if (lastSource === "" && name) [lastSource, lastModel] = [name, priceModel];
}

function source() {
  lastSource = state.frames.at(-1)?.prices?.source || lastSource;
  return NAMES.get(lastSource) ?? lastSource;
}

export function sourceName() {
  if (source() === "") return "Price source unknown";
  return lastSource === "simulated" ? "Simulated prices" : `Prices: ${source()}`;
}

/** @returns {string} PriceHealth.price_model */
function model() {
  const prices = state.frames.at(-1)?.prices;
  if (prices?.source) lastModel = prices.model ?? "";
  return lastModel;
}

export const isMarketModel = () => model() === "market";

/** @returns {string} empty for any other source */
export const legacyNote = () =>
  model() === "legacy"
    ? "These prices imitate the legacy quote server, and jump by about a third each minute. A cluster from “./rialto cluster up --prices market” has calm ones."
    : "";

/** The legacy quote server makes its prices up too, and a deployment runs the simulator in its place. */
export const isSimulated = () => source() !== "" && ["simulated", "quote-server"].includes(lastSource);

/** For wherever a price stands beside a company's name. */
export const simulatedTag = () => (isSimulated() ? html`<span class="simulated">Simulated prices</span>` : "");

/** @param {Frame} frame @returns {string} empty if there is none */
function problem({ prices, hasPrices }) {
  if (prices?.keyRejected) return "API key rejected";
  if (prices?.proxyAnswers === false) return "proxy unreachable";
  if (prices?.pausedMillis) return `paused for ${age(prices.pausedMillis)}`;
  if (prices?.uncheckedReason) return "orders not checked";
  return hasPrices ? "" : "no prices";
}

/** @param {string} name @param {number | null} [left] @param {number | null} [limit] */
const budget = (name, left, limit) =>
  limit
    ? html`<div><dt>${name}</dt><dd>${whole(left ?? 0)} <span class="faint">of ${whole(limit)}</span></dd></div>`
    : "";

/** @param {Frame} frame */
export function priceSource(frame) {
  const { prices, service, verdict } = frame;
  const fault = problem(frame);
  const status = fault ? html`<span class="fault">${fault}</span>` : "OK";
  // Without a login the rules are unknown, and may be a contest's.
  const hasCost = !frame.hasRealPrices && !isMarketModel() && !isContest() && rules() !== null;
  const cost = ((service.pricesFetched * REQUEST_CENTS) / 100).toFixed(2);
  return html`<section class="panel price-source" aria-labelledby="price-source">
    <h2 id="price-source">Prices</h2>
    <dl class="facts">
      <div><dt>Source</dt><dd>${source() || "unknown"}</dd></div>
      <div><dt>Status</dt><dd id="proxy">${verdict.level === "trouble" ? "unknown" : status}</dd></div>
      <div><dt>Prices fetched</dt><dd id="fetched">${whole(service.pricesFetched)}</dd></div>
      ${hasCost && service.pricesFetched > 0 ? html`<div><dt>Cost at ${REQUEST_CENTS} cents each</dt><dd>${cost}</dd></div>` : ""}
      ${budget("Budget left this minute", prices?.minuteLeft, prices?.perMinute)} ${budget("Budget left today", prices?.dayLeft, prices?.perDay)}
    </dl>
    ${legacyNote() && html`<p class="note">${legacyNote()}</p>`}
  </section>`;
}

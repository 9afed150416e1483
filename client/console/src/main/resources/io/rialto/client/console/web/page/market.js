// The Market tab: the companies by sector, or one company beside the others of its sector.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { awaitsRules } from "./calls.js";
import { companyOf, directory, pollPrices, shownPrice } from "./companies.js";
import { companyAddress, companyPage, symbolInAddress } from "./company.js";
import { CompanySearch } from "./company-search.js";
import { now } from "./contest.js";
import { symbolFault } from "./estimate.js";
import { isMarketModel, legacyNote, simulatedTag } from "./price-source.js";
import { haltTag } from "./prices.js";
import { OLD_PRICE_MILLIS, dollars, recentMoment } from "./profit.js";
import { isNarrow } from "./screen.js";
import { dayPercent, daySpan } from "./series-chart.js";
import { change, state } from "./state.js";
import { stockOf } from "./stocks.js";

/** @typedef {import("./call-types.js").Company} Company */

const search = new CompanySearch("market-search", (symbol) => {
  search.hold("");
  location.hash = companyAddress(symbol);
});

/** Where the list was scrolled to when a company was opened from it. */
let listScroll = 0;

addEventListener("hashchange", ({ oldURL, newURL }) => {
  const [from, to] = [oldURL, newURL].map((address) => new URL(address).hash);
  if (from === "#market") listScroll = scrollY;
  if (!to.startsWith("#market")) return;
  // The page is rendered first.
  change({});
  requestAnimationFrame(() => {
    scrollTo(0, to === "#market" && from.startsWith("#market/") ? listScroll : 0);
    if (!document.activeElement?.closest(".peers li"))
      document.getElementById("company")?.focus({ preventScroll: true });
  });
});

export function market() {
  // A contest that has closed shows no prices.
  if (state.who === null || state.frames.length === 0 || awaitsRules()) return html`<p class="empty">Connecting…</p>`;
  const symbol = symbolInAddress();
  return symbol === ""
    ? overview()
    : html`<div class="trading exchange with-company">${companyPage(symbol)} ${isNarrow() ? "" : peers(symbol)}</div>`;
}

/** A cluster may accept only short symbols. */
const listed = () => (directory().value ?? []).filter(({ symbol }) => symbolFault(symbol) === "");

const searchField = () =>
  html`<form role="search" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>${search.field("Search companies", "Search by name or ticker")}</form>`;

function overview() {
  const all = listed();
  const sectors = [...new Set(all.map(({ sector }) => sector))];
  const shown = sectors.includes(state.sector) ? [state.sector] : sectors;
  const within = (/** @type {string} */ sector) => all.filter((company) => company.sector === sector);
  const prices =
    all.length > 0 ? pollPrices(shown.length === 1 ? within(shown[0]).map(({ symbol }) => symbol) : []) : null;
  const fault =
    directory().fault || prices?.fault || (prices?.value?.isIncomplete && "the price source does not answer");
  return html`<div class="trading exchange">
    <div class="market-head"><h2>Market ${simulatedTag()}</h2> ${searchField()}</div>
    <div class="chips" role="group" aria-label="Sector">
      ${["", ...sectors].map((sector) => html`<button aria-pressed=${state.sector === sector} @click=${() => change({ sector })}>${sector || "All"}</button>`)}
    </div>
    <p class=${legacyNote() ? "next" : "note"}>${legacyNote()} ${explanation()} ${fault ? html`<span class="old">Not current: ${fault}.</span>` : ""}</p>
    ${all.length === 0 && !fault ? html`<p class="empty">Reading the companies…</p>` : ""}
    <div class="sectors ${shown.length === 1 ? "one" : ""}">
      ${repeat(
        shown,
        (sector) => sector,
        (sector) => html`<section class="panel"><h3>${sector}</h3> ${rows(within(sector), "")}</section>`,
      )}
    </div>
  </div>`;
}

const explanation = () =>
  isMarketModel()
    ? `The names are real, and the prices are not. Each percentage is the change ${daySpan()}.`
    : `A company has a price here once a quote or an order has fetched one. Each percentage is the change ${daySpan()}.`;

/** @param {string} symbol */
function peers(symbol) {
  const company = companyOf(symbol);
  const all = listed();
  const sector = company?.sector || all[0]?.sector;
  const others = company ? all.filter((other) => other.sector === sector) : [];
  if (others.length > 0) pollPrices(others.map((other) => other.symbol));
  return html`<section class="panel peers" aria-label="Other companies">
    ${searchField()}
    <h3>${company && sector} ${simulatedTag()}</h3>
    ${rows(others, stockOf(symbol))}
  </section>`;
}

/** @param {Company[]} companies @param {string} current */
const rows = (companies, current) =>
  html`<ul class="companies">${repeat(
    companies,
    ({ symbol }) => symbol,
    (company) => row(company, current),
  )}</ul>`;

/** @param {Company} company @param {string} current */
function row({ symbol, name }, current) {
  const price = shownPrice(symbol);
  const date =
    price && now() - price.time >= OLD_PRICE_MILLIS ? html`<small>${recentMoment(price.time, now())}</small>` : "";
  return html`<li>
    <a href=${companyAddress(symbol)} aria-current=${symbol === current ? "page" : "false"}>
      <b class="ticker">${symbol}</b> <span class="name" title=${name}>${haltTag(symbol)} ${name}</span>
      <span class="number">${price ? dollars(price.cents) : html`<span class="faint">–</span>`}${date}</span> <span class="change">${dayPercent(price)}</span>
    </a>
  </li>`;
}

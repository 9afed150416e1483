// Companies' names and the prices that are shown beside them. These reads fetch no quote, and any node answers them, also without a leader.
import { html } from "./lit-html.js";
import { mayQuery, polled, query } from "./calls.js";
import { learnSource } from "./price-source.js";
import { afterRendering, change } from "./state.js";
import { stockOf } from "./stocks.js";

/**
 * @typedef {import("./call-types.js").Company} Company
 * @typedef {import("./call-types.js").Queries} Queries
 * @typedef {import("./call-types.js").PriceSeries} PriceSeries
 */

/** For display: no order fills at it. @typedef {{ cents: number, time: number, previousCents?: number }} ShownPrice */

const AGAIN_MILLIS = 30_000;
const DIRECTORY_MILLIS = 600_000;
const MATCHES_MAX = 6;
const REMEMBERED_MAX = 2_000;

/** So many symbols of 20 characters fit into a request. */
const BATCH_MAX = 80;

const SYMBOL = /^[A-Z0-9^][A-Z0-9.\-:/^&]{0,19}$/u;

/** By stock, the oldest first. @type {Map<string, Company>} */
const companies = new Map();

/** @type {Map<string, ShownPrice | undefined>} */
const prices = new Map();

/** @template T @param {Map<string, T>} map @param {string} symbol @param {T} value */
function remember(map, symbol, value) {
  map.set(stockOf(symbol), value);
  if (map.size > REMEMBERED_MAX) map.delete([...map.keys()][0]);
}

/**
 * @template {"ListCompanies" | "SearchCompanies" | "GetPriceSeries"} M
 * @param {M} method
 * @param {Queries[M]["request"]} request
 */
async function read(method, request) {
  const reply = await query(method, request, "stale");
  learnSource(reply.source, reply.priceModel);
  return reply;
}

/** @template {"ListCompanies" | "SearchCompanies"} M @param {M} method @param {Queries[M]["request"]} request */
async function readCompanies(method, request) {
  const reply = await read(method, request);
  for (const company of reply.companies) remember(companies, company.symbol, company);
  return reply;
}

/** @param {string} text @returns {Promise<Company[]>} the best match first */
export const searchCompanies = async (text) =>
  (await readCompanies("SearchCompanies", { text, limit: MATCHES_MAX })).companies;

/** The shipped list, by sector and name. */
export const directory = () =>
  polled(
    "directory",
    DIRECTORY_MILLIS,
    async () => (await readCompanies("ListCompanies", { withoutPrices: true })).companies,
  );

/** Stocks that were shown without a name. @type {Set<string>} */
const wanted = new Set();
let isReadingNames = false;

async function readNames() {
  if (isReadingNames) return;
  isReadingNames = true;
  const symbols = [...wanted].slice(0, BATCH_MAX);
  wanted.clear();
  try {
    await readCompanies("ListCompanies", { symbols, withoutPrices: true });
    for (const symbol of symbols)
      if (!companies.has(symbol)) remember(companies, symbol, { symbol, name: "", sector: "", fromPath: false });
    isReadingNames = false;
  } catch {
    // Symbols stand alone until then.
    setTimeout(() => (isReadingNames = false), AGAIN_MILLIS);
  }
  change({});
}

/** What an earlier reply has told, without asking. @param {string} symbol */
export const remembered = (symbol) => companies.get(stockOf(symbol));

/**
 * All that one rendering lacks are read together.
 *
 * @param {string} symbol
 * @returns {Company | undefined} undefined until a node has told; its name is empty if no list has it
 */
export function companyOf(symbol) {
  const stock = stockOf(symbol);
  if (companies.has(stock) || !SYMBOL.test(stock) || !mayQuery()) return companies.get(stock);
  if (wanted.size < BATCH_MAX) wanted.add(stock);
  afterRendering(readNames);
  return undefined;
}

/** On one line, which a long name does not widen. @param {string} symbol */
export function companyName(symbol) {
  const name = companyOf(symbol)?.name;
  return name ? html`<small class="name" title=${name}>${name}</small>` : "";
}

/** @param {string} symbol @param {string | undefined} cents @param {string | undefined} time @param {string | undefined} previous */
function keepPrice(symbol, cents, time, previous) {
  const previousCents = previous === undefined ? undefined : Number(previous);
  remember(
    prices,
    symbol,
    cents === undefined ? undefined : { cents: Number(cents), time: Number(time), previousCents },
  );
}

/** From the latest list or series that had the symbol, so that all parts of the page agree. @param {string} symbol */
export const shownPrice = (symbol) => prices.get(stockOf(symbol));

/**
 * Keeps `shownPrice` current for as long as it is called.
 *
 * @param {string[]} symbols none for the whole shipped list
 */
export const pollPrices = (symbols) =>
  polled(`shown prices ${symbols.join(" ")}`, AGAIN_MILLIS, async () => {
    const list = await readCompanies("ListCompanies", { symbols });
    for (const company of list.companies)
      keepPrice(company.symbol, company.priceCents, company.priceTimeMillis, company.previousCloseCents);
    return { isIncomplete: list.incomplete };
  });

/**
 * @param {string} symbol
 * @param {string} range
 * @param {number} [version] another one reads it at once
 * @returns {{ value: PriceSeries | null, fault: string }}
 */
export function priceSeries(symbol, range, version) {
  const load = async () => {
    const series = await read("GetPriceSeries", { symbol, range });
    const ends = [series.logged, series.simulated, series.beforeStart].flatMap((points) => points.slice(-1));
    const [last] = ends.sort((one, other) => Number(other.timeMillis) - Number(one.timeMillis));
    // The newest price may be older than the range.
    if (last) keepPrice(symbol, last.priceCents, last.timeMillis, series.previousCloseCents);
    return series;
  };
  return polled(`series ${symbol} ${range}`, AGAIN_MILLIS, load, version);
}

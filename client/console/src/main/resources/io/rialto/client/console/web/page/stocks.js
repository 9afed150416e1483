// Which symbols name the same stock, and the price that they share from storage format 8 on.
import { state } from "./state.js";

const EXCHANGES = "(?:US|NASDAQ|NYSE|AMEX|ARCA|NYSEARCA|BATS|CBOE|IEX|OTC|XNAS|XNGS|XNMS|XNCM|XNYS|XASE|ARCX|IEXG)";
const PREFIX = new RegExp(`^${EXCHANGES}[.]`, "u");
const SUFFIX = new RegExp(`(?:[.]${EXCHANGES})*[.]?$`, "u");
const NAMED_LIKE_AN_EXCHANGE = new RegExp(`^(?!CBOE|IEX)${EXCHANGES}[.](CBOE|IEX)${SUFFIX.source}`, "u");

/** As SymbolSpelling.canonical, which a test compares it with. @param {string} symbol @returns {string} */
export function stockOf(symbol) {
  const dotted = symbol.toUpperCase().replace(/[.:/-]+/gu, ".");
  const bare = NAMED_LIKE_AN_EXCHANGE.exec(dotted)?.[1] ?? dotted.replace(SUFFIX, "").replace(PREFIX, "");
  return bare === dotted ? bare : stockOf(bare);
}

/** Closings, firm market orders, and one price for a stock. */
export const hasFormat8 = () => state.frames.some(({ storageFormat }) => storageFormat >= 8);

/** Corrections of the final ranking. */
export const hasFormat9 = () => state.frames.some(({ storageFormat }) => storageFormat >= 9);

export const hasFormat10 = () => state.frames.some(({ storageFormat }) => storageFormat >= 10);

/** People also write a ticker as $aapl. @param {string} typed */
export const typedSymbol = (typed) => typed.trim().replace(/^\$/u, "").toUpperCase();

/** A quote is kept under both, because it can arrive before the storage format is known. @param {string} symbol */
export const quoteKeys = (symbol) => [symbol, `stock ${stockOf(symbol)}`];

/** @param {string} symbol */
export const quoteOf = (symbol) => state.quotes.get(quoteKeys(symbol)[hasFormat8() ? 1 : 0]);

/** @param {string} symbol @returns {string} the spelling of the account's shares, which an order for it means */
export function heldSpelling(symbol) {
  const held = hasFormat8() ? (state.account?.holdings ?? []).map((holding) => holding.symbol) : [];
  return held.includes(symbol) ? symbol : (held.find((other) => stockOf(other) === stockOf(symbol)) ?? symbol);
}

// Past prices for the chart: those in the log, read again when a new one arrives.
import { ask } from "./link.js";
import { change, state } from "./state.js";

const PRICES_MAX = 300;

/** By cluster incarnation and symbol, then by time. @type {Map<string, Map<number, string>>} */
const known = new Map();

/** @param {string} symbol @param {Map<number, string>} prices */
async function load(symbol, prices) {
  try {
    for (const [time, price] of await ask("prices", { symbol })) prices.set(time, price);
    change({});
  } catch {
    // Nodes of earlier releases keep no history: the chart has the prices that arrive.
  }
}

/** @param {string} symbol @returns {[number, string][]} time and price, oldest first */
export function pricesOf(symbol) {
  const last = state.quotes.get(symbol);
  if (!last) return [];
  const key = `${state.life} ${symbol}`;
  const prices = known.get(key) ?? new Map();
  // A price that arrived while another symbol was shown is only in the log.
  if (!prices.has(last.fetchedAt)) void load(symbol, prices);
  known.set(key, prices.set(last.fetchedAt, last.price));
  while (prices.size > PRICES_MAX) prices.delete(Math.min(...prices.keys()));
  return [...prices].sort(([one], [other]) => one - other);
}

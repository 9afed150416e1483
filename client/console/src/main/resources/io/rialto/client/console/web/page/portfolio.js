// The shown account's value and open orders, as the cluster reports them.
import { cents } from "./amounts.js";
import { hasTypedCalls, isBeforeTypedCalls, polled, query } from "./calls.js";
import { state } from "./state.js";

/**
 * As in calls.proto; an absent figure is unknown.
 *
 * @typedef {string | bigint} Int64
 * @typedef {{ symbol: string, shares: Int64, costCents?: Int64, priceCents?: Int64, priceTimeMillis: string | number,
 *   valueCents?: Int64, unrealizedCents?: Int64 }} Position
 * @typedef {{ user: string, cashCents: Int64, valueCents?: Int64, priceTimeMillis: string | number, grossDepositsCents?: Int64,
 *   netDepositsCents?: Int64, realizedCents?: Int64, unrealizedCents?: Int64, profitCents?: Int64, returnPpm?: Int64,
 *   resets?: Int64, positions: Position[] }} Portfolio
 * @typedef {{ id: string, symbol: string, side: string, shares: string, type: string, priceCents: string, expiresMillis: string,
 *   status: string, createdMillis: string, fillPriceCents: string, reservedCents: string, nextPrice: boolean,
 *   fillsUntilMillis: string, cancelRequestedMillis: string }} Order
 */

const PORTFOLIO_MILLIS = 2_000;
const ORDERS_MILLIS = 5_000;

/** @template T @param {string} name @param {number} everyMillis @param {(user: string) => Promise<T>} load */
const ofAccount = (name, everyMillis, load) =>
  polled(`${name} ${state.life} ${state.person}`, everyMillis, () => load(state.person), state.account?.logIndex);

/**
 * Halts and splits decide which price counts, so only the cluster can value an account. Reading it refreshes the held symbols.
 *
 * @returns {{ value: Portfolio | null, fault: string }}
 */
export function portfolio() {
  if (state.account === null || isBeforeTypedCalls()) return { value: valuedAtQuotes(), fault: "" };
  return hasTypedCalls() ? ofAccount("portfolio", PORTFOLIO_MILLIS, (user) => query("GetPortfolio", { user })) : { value: null, fault: "" };
}

/** @returns {{ value: Order[] | null, fault: string }} those with a client id, newest first */
export const placedOrders = () =>
  hasTypedCalls() && state.account !== null ? ofAccount("orders", ORDERS_MILLIS, readOpenOrders) : { value: [], fault: "" };

/** @param {string} user @returns {Promise<Order[]>} */
async function readOpenOrders(user) {
  const orders = [];
  let after = "";
  do {
    const page = await query("ListOrders", { user, status: "open", limit: 1000, after });
    orders.push(...page.orders);
    after = page.next;
  } while (after !== "");
  return orders;
}

/** @param {string} amount */
const exact = (amount) => BigInt(cents(amount));

/** @param {(bigint | undefined)[]} parts */
const sum = (parts) => parts.reduce((all, part) => (all === undefined || part === undefined ? undefined : all + part), 0n);

/** Before storage format 7 there are neither halts nor splits. @returns {Portfolio} */
function valuedAtQuotes() {
  const { cash = "0", reserved = "0", holdings = [] } = state.account ?? {};
  const positions = holdings.map((holding) => {
    const quote = state.quotes.get(holding.symbol);
    const shares = BigInt(holding.shares + holding.reserved);
    const costCents = holding.cost ? exact(holding.cost) : undefined;
    const priceCents = quote && exact(quote.price);
    const valueCents = priceCents && shares * priceCents;
    const unrealizedCents = sum([valueCents, costCents && -costCents]);
    return { symbol: holding.symbol, shares, costCents, priceCents, priceTimeMillis: quote?.time ?? 0, valueCents, unrealizedCents };
  });
  const cashCents = exact(cash) + exact(reserved);
  return {
    user: state.person,
    cashCents,
    valueCents: sum([cashCents, ...positions.map((position) => position.valueCents)]),
    unrealizedCents: sum(positions.map((position) => position.unrealizedCents)),
    priceTimeMillis: positions.length === 0 ? 0 : Math.min(...positions.map((position) => position.priceTimeMillis)),
    positions,
  };
}

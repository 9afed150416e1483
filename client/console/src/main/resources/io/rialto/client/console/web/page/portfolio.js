// The shown account's value and open orders, as the cluster reports them.
import { polled, query } from "./calls.js";
import { state } from "./state.js";

/**
 * @typedef {import("./call-types.js").Portfolio} Portfolio
 * @typedef {import("./call-types.js").Order} Order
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
  if (state.account === null) return { value: emptyPortfolio(), fault: "" };
  return ofAccount("portfolio", PORTFOLIO_MILLIS, (user) => query("GetPortfolio", { user }));
}

/** @returns {{ value: Order[] | null, fault: string }} those with a client id, newest first */
export const placedOrders = () =>
  state.account === null ? { value: [], fault: "" } : ofAccount("orders", ORDERS_MILLIS, readOpenOrders);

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

/** Of a name that has no account yet. @returns {Portfolio} */
const emptyPortfolio = () => ({
  user: state.person,
  cashCents: "0",
  valueCents: "0",
  unrealizedCents: "0",
  priceTimeMillis: "0",
  priceSource: "",
  resets: "0",
  positions: [],
});

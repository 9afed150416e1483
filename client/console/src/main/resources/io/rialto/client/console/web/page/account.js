// Follows one account and the latest prices. Nothing older than what was shown is ever shown.
import { follow } from "./link.js";
import { NEW_TICKET, change, isTrading, state } from "./state.js";
import { quoteOf, stockOf } from "./stocks.js";

/** The cluster tells its time each second: while it does not, its clock stands still. */
const HEARTBEAT_MILLIS = 1_500;

const AFTER_REFUSAL_MILLIS = 5_000;

/** A node that replays its log can refuse a valid login, but not for so many attempts. */
const REFUSALS_DOUBTED = 3;

let unfollow = () => {};
let whenRefused = () => {};
let refusals = 0;

/** @param {() => void} listener told when a node refuses the account: the login may have ended */
export function onRefusal(listener) {
  whenRefused = listener;
}

export const NAME_RULE =
  "Use up to 64 letters, digits and signs of an English keyboard, without a space, comma or accent.";

/** @param {string} name @returns {string} why it is no user id, with a similar one that is; empty if it is one */
export function userFault(name) {
  if (/^[!-+\--~]{0,64}$/u.test(name)) return "";
  const words = name
    .normalize("NFKD")
    .replace(/[‘’]/gu, "'")
    .replace(/[^\s!-~]/gu, "")
    .match(/[^\s,]+/gu);
  return words ? `${NAME_RULE} Try ${words.join("_").slice(0, 64)}` : NAME_RULE;
}

/** Shows an account from now on. @param {string} person empty for none */
export function open(person) {
  unfollow();
  unfollow = () => {};
  refusals = 0;
  // An order that was begun in the Market waits for its account.
  const ticket = state.person === "" ? state.ticket : NEW_TICKET;
  change({ person, said: { ...state.said, add: "", quote: "" }, refusal: userFault(person), ...blank(""), ticket });
  if (person !== "" && state.refusal === "" && isTrading()) listen();
}

/** @param {string} life */
const blank = (life) => ({
  life,
  account: null,
  isAccountThere: false,
  logIndex: 0,
  quotes: new Map(),
  ticket: NEW_TICKET,
  review: null,
});

function listen() {
  unfollow = follow("account", { user: state.person }, heard, () => {});
}

/** @param {string} refusal */
function refused(refusal) {
  unfollow();
  const timer = setTimeout(listen, AFTER_REFUSAL_MILLIS);
  unfollow = () => clearTimeout(timer);
  if (!state.isAccountThere || ++refusals > REFUSALS_DOUBTED) change({ refusal });
  whenRefused();
}

/** @param {any} news */
function heard(news) {
  if (news.refused) {
    refused(news.refused);
    return;
  }
  refusals = 0;
  // Log indexes compare only within a cluster incarnation. A node that has replayed nothing knows none.
  const life = news.life === "0" ? state.life : news.life;
  if (life !== state.life) change(state.life === "" ? { life } : blank(life));
  news.quotes.forEach(keepQuote);
  if (news.logIndex < state.logIndex) return;
  change({
    account: news.accounts[0] ?? state.account,
    isAccountThere: true,
    refusal: "",
    logIndex: news.logIndex,
    logTime: news.logTime,
    heardAt: news.logTime === state.logTime ? state.heardAt : performance.now(),
  });
}

/** @param {{ symbol: string, price: string, time: number, sourceTime: number }} quote */
export function keepQuote({ symbol, price, time, sourceTime }) {
  // The source's own time says how old a price is: Friday's close is fetched again all weekend.
  const quote = { price, time: Math.min(sourceTime || time, time), fetchedAt: time, sourceTime };
  if (time > (quoteOf(symbol)?.fetchedAt ?? 0)) state.quotes.set(stockOf(symbol), quote);
}

/** The cluster's own time, by which a pending order expires. */
export function logTime() {
  return state.logTime + Math.min(HEARTBEAT_MILLIS, performance.now() - state.heardAt);
}

/** @param {{ expiresAt: number }} order @returns {number} seconds, 0 if it has expired */
export const secondsLeft = (order) => Math.min(60, Math.max(0, Math.ceil((order.expiresAt - logTime()) / 1000)));

/** @param {string} side */
export const pendingOf = (side) => (side === "BUY" ? state.account?.pendingBuys : state.account?.pendingSells) ?? [];

/** @param {string} side */
export const standingOf = (side) => (side === "BUY" ? state.account?.buyTriggers : state.account?.sellTriggers) ?? [];

/** Whether something on the page counts down. */
export const isCounting = () => pendingOf("BUY").length + pendingOf("SELL").length > 0;

/** Viewers can look at other accounts, but not act for them. */
export const mayTrade = () => state.who?.role === "administrator" || state.who?.user === state.person;

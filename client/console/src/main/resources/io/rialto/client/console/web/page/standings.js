// Reads the ranking that the contest's phase calls for, and an account's place and result in it.
import { polled, query, rules } from "./calls.js";
import { hasClosed } from "./contest.js";
import { portfolio } from "./portfolio.js";
import { change, state } from "./state.js";
import { readCurrentRanking } from "./warnings.js";

/**
 * @typedef {import("./call-types.js").Portfolio} Portfolio
 * @typedef {import("./call-types.js").RankingPage} RankingPage
 * @typedef {import("./call-types.js").ClosingValue} ClosingValue
 */

const CLOSING_MILLIS = 3_000;
const VALUES_MILLIS = 30_000;

/** Reading a current ranking spends the price budget on every held stock. */
const SELDOM_MILLIS = 60_000;
const PAGE_ACCOUNTS = 100;
export const SHOWN_MAX = 1_000;

let limit = PAGE_ACCOUNTS;

export function showMore() {
  limit = Math.min(SHOWN_MAX, limit + PAGE_ACCOUNTS);
  change({});
}

export const seesRanking = () =>
  ["viewer", "administrator"].includes(state.who?.role ?? "") || rules()?.ranking === "everyone";

/** @returns {{ page: import("./call-types.js").ClosingPage | null, isLoading: boolean }} with what it waits for; no page until it has begun */
export function finalClosing() {
  if (!hasClosed() || !seesRanking()) return { page: null, isLoading: false };
  const read = () => query("GetClosing", { waiting: true, limit: SHOWN_MAX });
  const { value, fault } = polled(`closing ${state.life} ${rules()?.closesMillis}`, CLOSING_MILLIS, read);
  return { page: value?.closing?.final ? value : null, isLoading: value === null && fault === "" };
}

export function storedClosing() {
  const closing = finalClosing().page?.closing;
  return closing?.status === "stored" ? closing : null;
}

/** @param {string} name @param {number} count @param {number} everyMillis @returns {{ value: RankingPage | null, fault: string }} */
function pollRanking(name, count, everyMillis) {
  if (!seesRanking() || finalClosing().isLoading) return { value: null, fault: "" };
  const stored = storedClosing();
  if (!stored) return polled(name, everyMillis, () => readCurrentRanking(count), `${count} ${everyMillis}`);
  const read = () => query("GetRanking", { limit: count, final: true });
  return polled(`${name} ${state.life} ${stored.number}`, SELDOM_MILLIS, read, `${count} ${stored.corrections}`);
}

/** The final one once it is stored, else the current one. */
export const shownRanking = (everyMillis = SELDOM_MILLIS) => pollRanking("ranking", limit, everyMillis);

/** Looks among the first 1,000. @param {string} user @param {RankingPage} page */
export function standingIn(user, page) {
  const find = (/** @type {RankingPage | null} */ within) =>
    within?.accounts.find((account) => account.portfolio.user === user);
  const hasMore = user !== "" && page.accounts.length < Number(page.total);
  return find(page) ?? (hasMore ? find(pollRanking("long ranking", SHOWN_MAX, SELDOM_MILLIS).value) : undefined);
}

/** Of the shown account. @returns {{ value: { values: ClosingValue[], finalPortfolio?: Portfolio } | null, fault: string }} */
export function valueHistory() {
  if (state.account === null) return { value: { values: [] }, fault: "" };
  const [user, stored] = [state.person, storedClosing()];
  const key = `values ${state.life} ${user} ${rules()?.closesMillis} ${stored?.number}`;
  return polled(key, VALUES_MILLIS, () => query("ListValues", { user }), stored?.corrections);
}

/**
 * The shown account as the ranking values it. A final ranking from storage format 8 has only its totals.
 *
 * @returns {{ value: Portfolio | null, fault: string, isFinal?: boolean, lacksPositions?: boolean }}
 */
export function shownPortfolio() {
  if (!hasClosed()) return portfolio();
  const { value: history, fault } = valueHistory();
  const value = history?.finalPortfolio ?? history?.values.find(({ final }) => final)?.portfolio ?? null;
  if (value || storedClosing()) return { value, fault, isFinal: true, lacksPositions: !history?.finalPortfolio };
  return history === null || finalClosing().isLoading ? { value, fault } : portfolio();
}

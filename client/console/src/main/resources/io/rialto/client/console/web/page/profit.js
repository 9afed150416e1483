// Values, profits, returns and times as Trade and Ranking show them.
import { html } from "./lit-html.js";
import { moneyOfCents } from "./amounts.js";
import { age } from "./figures.js";

/** @typedef {string | bigint | undefined} Figure undefined if it is unknown */

/** A feed that is delayed by the usual 15 minutes stays below it. */
export const OLD_PRICE_MILLIS = 20 * 60_000;
export const DAY_MILLIS = 86_400_000;

const UNKNOWN = html`<span class="unknown">unknown</span>`;

/** @param {string | bigint | number} cents */
export const dollars = (cents) =>
  BigInt(cents) < 0n ? `−${moneyOfCents(-BigInt(cents))}` : moneyOfCents(BigInt(cents));

/** @param {Figure} cents */
export const amountOf = (cents) => (cents === undefined ? UNKNOWN : dollars(cents));

/** @param {Figure} hundredths */
export function signed(hundredths, unit = "") {
  if (hundredths === undefined) return UNKNOWN;
  const size = BigInt(hundredths);
  if (size === 0n) return `0.00${unit}`;
  return html`<span class=${size > 0n ? "gain" : "loss"}>${size > 0n ? "+" : ""}${dollars(size)}${unit}</span>`;
}

/** Rounds half away from zero. @param {bigint} dividend @param {bigint} divisor above 0 */
export const divided = (dividend, divisor) => (2n * dividend + (dividend < 0n ? -divisor : divisor)) / (2n * divisor);

/** @param {Figure} profit @param {Figure} base */
export const percentOf = (profit, base) =>
  profit === undefined || base === undefined || BigInt(base) === 0n
    ? UNKNOWN
    : signed(divided(10_000n * BigInt(profit), BigInt(base)), "%");

/** @param {number} millis */
export const period = (millis) => (millis < 3 * DAY_MILLIS ? age(millis) : `${Math.round(millis / DAY_MILLIS)} days`);

/** @param {number} millis since the price's time */
export const priceAge = (millis) =>
  html`<span class=${millis < OLD_PRICE_MILLIS ? "" : "old"}>${period(millis)} old</span>`;

const MOMENT = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });

/** @param {string | number} millis since 1970 */
export const moment = (millis) => MOMENT.format(Number(millis));

const WEEKDAY = new Intl.DateTimeFormat("en-GB", { weekday: "short", hour: "2-digit", minute: "2-digit" });

/** "Thu 16:00", while that can mean only one day. @param {string | number} millis @param {number} nowMillis */
export const recentMoment = (millis, nowMillis) =>
  (nowMillis - Number(millis) < 6 * DAY_MILLIS ? WEEKDAY : MOMENT).format(Number(millis));

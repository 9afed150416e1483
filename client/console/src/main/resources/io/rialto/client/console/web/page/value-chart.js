// The shown account's value at each closing, and now.
import { html } from "./lit-html.js";
import { logTime } from "./account.js";
import { polled, query, rules } from "./calls.js";
import { hasClosed } from "./contest.js";
import { portfolio } from "./portfolio.js";
import { extremes, plot } from "./price-chart.js";
import { amountOf, signed } from "./profit.js";
import { state } from "./state.js";
import { hasFormat8 } from "./stocks.js";

/** @typedef {{ timeMillis: string, final: boolean, portfolio: import("./portfolio.js").Portfolio }} ClosingValue */

const VALUES_MILLIS = 30_000;
const WIDE = 640;
const wideScreen = matchMedia("(min-width: 36rem)");

/** @returns {ClosingValue[]} those with a known value, oldest first */
function closingValues() {
  if (!hasFormat8() || state.account === null) return [];
  const user = state.person;
  /** @type {ClosingValue[]} */
  const values = polled(`values ${state.life} ${user}`, VALUES_MILLIS, () => query("ListValues", { user }), rules()?.closesMillis).value?.values ?? [];
  return values.filter((value) => value.portfolio.valueCents !== undefined);
}

/** A deposit is no gain, so the change is that of the profit. @param {ClosingValue} last @param {ClosingValue["portfolio"] | null} now */
function headline(last, now) {
  if (last.final) return html`final value ${amountOf(last.portfolio.valueCents)}`;
  const [before, after] = [last.portfolio.profitCents, now?.profitCents];
  return before === undefined || after === undefined ? "" : html`${signed(BigInt(after) - BigInt(before))} since the last closing`;
}

export function valueChart() {
  const values = closingValues();
  const last = values.at(-1);
  if (!last) return "";
  const now = hasClosed() ? null : portfolio().value;
  /** @type {[number, number][]} */
  const points = values.map((value) => [Number(value.timeMillis), Number(value.portfolio.valueCents)]);
  if (now?.valueCents !== undefined && logTime() > Number(last.timeMillis)) points.push([logTime(), Number(now.valueCents)]);
  const deposits = (now ?? last.portfolio).netDepositsCents;
  const baseline = deposits === undefined ? undefined : Number(deposits);
  const count = `${values.length} ${values.length === 1 ? "closing" : "closings"}${points.length > values.length ? " and now" : ""}`;
  const caption = `${count}, ${extremes(points)}.${baseline === undefined ? "" : " The dotted line is net deposits."}`;
  return html`<section class="panel value-chart" aria-labelledby="value-chart">
    <h2 id="value-chart">Value over time <small>${headline(last, now)}</small></h2>
    ${plot(points, caption, { width: wideScreen.matches ? WIDE : undefined, baseline })}
  </section>`;
}

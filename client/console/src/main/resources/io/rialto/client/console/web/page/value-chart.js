// The shown account's value at each closing since its last reset, and now.
import { html } from "./lit-html.js";
import { logTime } from "./account.js";
import { hasClosed, isContest } from "./contest.js";
import { extremes, plot } from "./plot.js";
import { portfolio } from "./portfolio.js";
import { amountOf, recentMoment, signed } from "./profit.js";
import { shownRanking, valueHistory } from "./standings.js";

/**
 * @typedef {import("./call-types.js").ClosingValue} ClosingValue
 * @typedef {import("./call-types.js").Portfolio} Portfolio
 */

/**
 * The last closing with older prices, so that an evening shows the day's change. It is the ranking's, if the page reads one.
 *
 * @param {ClosingValue[]} values
 * @param {Portfolio} now
 */
function comparedClosing(values, now) {
  const ofRanking = isContest() ? shownRanking().value?.baselineClosingMillis : undefined;
  const isOlder = (/** @type {Portfolio} */ then) =>
    Number(now.priceTimeMillis) === 0 ||
    (Number(then.priceTimeMillis) < Number(now.priceTimeMillis) && then.profitCents !== now.profitCents);
  return (
    values.find(({ timeMillis }) => timeMillis === ofRanking) ??
    values.filter((value) => isOlder(value.portfolio)).at(-1)
  );
}

/** A deposit is no gain, so the change is that of the profit. @param {ClosingValue[]} values @param {Portfolio | null} now */
function headline(values, now) {
  const last = values[values.length - 1];
  if (last.final) return html`final value ${amountOf(last.portfolio.valueCents)}`;
  const since = now && comparedClosing(values, now);
  if (since?.portfolio.profitCents === undefined || now?.profitCents === undefined) return "";
  return html`${signed(BigInt(now.profitCents) - BigInt(since.portfolio.profitCents))} since ${recentMoment(since.timeMillis, logTime())}`;
}

export function valueChart() {
  const now = hasClosed() ? null : portfolio().value;
  // The history is read less often than the portfolio, so it can be from before a reset.
  const isShown = (/** @type {Portfolio} */ then) =>
    then.valueCents !== undefined && (!now || then.resets === now.resets);
  const values = (valueHistory().value?.values ?? []).filter((value) => isShown(value.portfolio));
  const last = values.at(-1);
  if (!last) return "";
  /** @type {[number, number][]} */
  const points = values.map((value) => [Number(value.timeMillis), Number(value.portfolio.valueCents)]);
  if (now?.valueCents !== undefined && logTime() > Number(last.timeMillis))
    points.push([logTime(), Number(now.valueCents)]);
  const deposits = (now ?? last.portfolio).netDepositsCents;
  const baseline = deposits === undefined ? undefined : Number(deposits);
  const count = `${values.length} ${values.length === 1 ? "closing" : "closings"}${points.length > values.length ? " and now" : ""}`;
  const caption = `${count}, ${extremes(points)}.${baseline === undefined ? "" : " The dotted line is net deposits."}`;
  return html`<section class="panel value-chart" aria-labelledby="value-chart">
    <h2 id="value-chart">Value over time <small>${headline(values, now)}</small></h2>
    ${plot("value", [{ points, kind: "marked" }], caption, baseline)}
    <p class="range">${caption}</p>
  </section>`;
}

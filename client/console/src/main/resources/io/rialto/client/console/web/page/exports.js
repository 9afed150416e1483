// Downloads that state values. They wait for stale prices first.
import { html } from "./lit-html.js";
import { query } from "./calls.js";
import { confirmed } from "./dialog.js";
import { whole } from "./figures.js";

const PAUSE_MILLIS = 500;

/** A little more than the longest wait for a fetch that the leader calls no problem. */
const STANDSTILL_MILLIS_MAX = 360_000;

/**
 * Waits until every held stock has a fresh price. If one cannot get it, the viewer may choose the old prices.
 *
 * @param {(text: string) => void} progress
 * @returns {Promise<{ minLogIndex: string, stale: boolean }>} a log index that has the prices; fails if the viewer declines
 */
export async function freshPrices(progress) {
  let [sinceMillis, lastWaiting, movedAt] = ["0", "", 0];
  for (;;) {
    const refresh = await query("RefreshPrices", { sinceMillis });
    const { waiting, stocks, logIndex } = refresh;
    if (waiting !== lastWaiting) movedAt = performance.now();
    const problem =
      refresh.problem || (performance.now() - movedAt > STANDSTILL_MILLIS_MAX ? "none has come for six minutes" : "");
    const lacking = `${whole(Number(waiting))} of ${whole(Number(stocks))} held stocks`;
    if (waiting === "0" || problem) {
      progress("");
      if (waiting !== "0") await acceptOldPrices(lacking, problem);
      return { minLogIndex: logIndex, stale: waiting !== "0" };
    }
    progress(`Waiting for the prices of ${lacking}…`);
    [sinceMillis, lastWaiting] = [refresh.sinceMillis, waiting];
    await new Promise((done) => setTimeout(done, PAUSE_MILLIS));
  }
}

/** @param {string} lacking @param {string} problem */
async function acceptOldPrices(lacking, problem) {
  const body = html`<p>${lacking} have no fresh price: ${problem}.</p>
    <p class="caution">At the old prices, the ranking may name the wrong leader.</p>`;
  if (!(await confirmed("Download with old prices?", body, "Use old prices")))
    throw new Error(`${lacking} have no fresh price.`);
}

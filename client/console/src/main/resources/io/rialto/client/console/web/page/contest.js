// Whether the cluster holds a contest, and when that allows trading.
import { logTime } from "./account.js";
import { rules } from "./calls.js";
import { moment, period } from "./profit.js";
import { state } from "./state.js";

export const opens = () => Number(rules()?.opensMillis ?? 0);
export const closes = () => Number(rules()?.closesMillis ?? 0);

/** Log time comes with an account. Without one, the console's clock stands in, and never the browser's. */
export const now = () => (state.isAccountThere ? logTime() : (state.frames.at(-1)?.timeMillis ?? 0));

/** Trading is bounded in time, or everybody gets the same cash and no more. */
export const isContest = () =>
  opens() + closes() > 0 || (rules()?.deposits === "administrators" && Number(rules()?.startingCashCents) > 0);

export const hasOpened = () => now() >= opens();
export const hasClosed = () => closes() > 0 && now() > closes();

/** @param {number} millis a time to come */
const ahead = (millis) => `${moment(millis)}, in ${period(millis - now())}`;

/** @returns {string} why nobody can trade now; empty while trading is open */
export function hoursFault() {
  if (hasClosed()) return `The contest closed on ${moment(closes())}.`;
  return now() < opens() ? `Trading opens on ${ahead(opens())}.` : "";
}

// Resets many accounts, each once. The browser stores a round until it has ended, so that it can be finished after a reload.
import { ORIGIN, tell } from "./admin.js";
import { query, refresh } from "./calls.js";
import { whole } from "./figures.js";
import { ask } from "./link.js";
import { deliver, forget, newRequestId } from "./orders.js";
import { say, state } from "./state.js";

/** @typedef {{ id: string, users: string[] }} Round its users are the logins whose reset is not known to be accepted */

const SENDER = "class reset";
const IN_FLIGHT_MAX = 8;

/** The cluster's ACTIONS_MAX. */
const RUNNING_MAX = 100;
const PAUSE_MILLIS = 250;

/** How often the cluster may say TOO_MANY_ACTIONS for one account. */
const ATTEMPTS_MAX = 40;

/** Stands in where the browser blocks storage. @type {Round | null} */
let unstored = null;
let isRunning = false;

const storageKey = () => `class reset ${state.about.clusterId}`;
const pause = () => new Promise((done) => setTimeout(done, PAUSE_MILLIS));

export const isResetting = () => isRunning;

/** @param {Round | null} round null to forget it */
export function storeRound(round) {
  try {
    if (round) localStorage.setItem(storageKey(), JSON.stringify(round));
    else localStorage.removeItem(storageKey());
    unstored = null;
  } catch {
    unstored = round;
  }
}

/** @returns {Round | null} the round that this browser has begun and not ended */
export function unfinishedRound() {
  try {
    return unstored ?? JSON.parse(localStorage.getItem(storageKey()) ?? "null");
  } catch {
    return null;
  }
}

/**
 * A rejection binds its client id too, so each attempt has its own. A repeated round meets the same ids in the same order, and
 * so stops at the one that was accepted.
 *
 * @param {string} roundId
 * @param {string} user
 */
async function resetOnce(roundId, user) {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const [requestId, request] = [newRequestId(), { clientId: `${roundId}-${attempt}-${user}` }];
    const answer = await deliver({ user }, SENDER, requestId, () =>
      ask("method", { method: "ResetAccount", user, request, requestId }),
    );
    if (answer?.kind === "done" || answer?.detail === "ACTION_RUNNING") return;
    if (answer?.detail !== "TOO_MANY_ACTIONS")
      throw new Error(answer?.message.replace(/^[A-Z_]+: /u, "") ?? "the cluster does not answer");
    await pause();
  }
  throw new Error("the cluster is busy with other resets or splits");
}

/** Accepted resets go on without the page, so a failed read only ends the wait. @param {string} roundId */
async function hasEnded(roundId) {
  try {
    for (;;) {
      /** @type {{ actions: { clientId: string, status: string }[] }} */
      const { actions } = await query("ListActions", { limit: RUNNING_MAX });
      if (!actions.some(({ clientId, status }) => clientId.startsWith(roundId) && status === "running")) return true;
      await pause();
    }
  } catch {
    return false;
  }
}

/** Begins or continues a round, and shows its progress and outcome. @param {Round} round */
export async function runRound({ id, users }) {
  const [left, next] = [new Set(users), users.values()];
  let fault = "";
  const note = () => {
    storeRound(left.size > 0 ? { id, users: [...left] } : null);
    say(ORIGIN, `Resetting: ${whole(users.length - left.size)} of ${whole(users.length)}. Keep this page open.`);
  };
  const work = async () => {
    for (const user of next) {
      if (fault !== "") return;
      try {
        await resetOnce(id, user);
        left.delete(user);
        note();
      } catch (failure) {
        fault = /** @type {Error} */ (failure).message;
      }
    }
  };
  isRunning = true;
  note();
  await Promise.all(Array.from({ length: IN_FLIGHT_MAX }, work));
  const accounts = users.length === 1 ? "1 account is" : `${whole(users.length)} accounts are`;
  if (fault !== "") tell(`The reset has stopped: ${fault}.`);
  else tell(`${accounts} ${(await hasEnded(id)) ? "reset" : "being reset; the Rules tab lists the progress"}.`);
  isRunning = false;
  forget(SENDER);
  refresh();
}

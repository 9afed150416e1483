// What a teacher does from the Class tab. Each action reads the class again, and asks first with the names.
// A chosen group narrows the reset and the leaving out, but not the end of the contest. The search field narrows none of them.
import { html } from "./lit-html.js";
import { ORIGIN, panel, tell } from "./admin.js";
import { call, query } from "./calls.js";
import { isResetting, runRound, storeRound, unfinishedRound } from "./class-reset.js";
import { hasClosed, hasOpened } from "./contest.js";
import { confirmed } from "./dialog.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { isSending, newRequestId } from "./orders.js";
import { dollars, moment } from "./profit.js";
import { actor } from "./settings.js";
import { nameOf, readClass } from "./students.js";

/**
 * @typedef {import("./students.js").Student} Student
 * @typedef {{ id: string, type: string, status: string, amountCents: string, memo: string, createdMillis: string, takenBack: boolean }} Transfer
 */

/** As `closes_millis` of SetRules. */
const CLOSES_NOW = -1;
const TRANSFERS_MAX = 1_000;

/** Of one CorrectRanking, in which a login takes two bytes more than its length. */
const CORRECTION_USERS_MAX = 100;
const CORRECTION_BYTES_MAX = 2_048;

/** @param {unknown[]} students */
const counted = ({ length }) => `${whole(length)} ${length === 1 ? "student" : "students"}`;

/** @param {string | null} group */
const within = (group) => (group === null ? "" : group === "" ? " without a group" : ` in ${group}`);

/** @param {Student[]} students */
const names = (students) =>
  html`<ul class="names" tabindex="0" aria-label="Students">
    ${students.map((student) => html`<li><bdi>${nameOf(student)}</bdi> <span class="faint">${[student.name && student.user, student.group].filter(Boolean).join(" · ")}</span></li>`)}
  </ul>`;

/** @param {string | null} group null for all */
async function readGroup(group) {
  const list = await readClass();
  return { ...list, students: list.students.filter((student) => group === null || student.group === group) };
}

/** @param {Student[]} students @param {string} title @param {unknown} remark */
async function confirmReset(students, title, remark) {
  const { startingCashCents } = await query("GetRules");
  const body = html`<p>Their holdings are removed, their orders are canceled, and their cash is set to ${dollars(startingCashCents)}. Logins stay. ${remark}</p>
    ${names(students)}
    <p class="caution">This cannot be undone. ${hasClosed() ? "It also erases the counts of trades, so download the gradebook first. For a new round, set a new close under Rules." : ""}</p>`;
  return (await confirmed(title, body, "Reset")) !== null;
}

/** @param {string | null} group */
async function resetEverybody(group) {
  const students = (await readGroup(group)).students.filter(({ hasAccount }) => hasAccount);
  if (students.length === 0) throw new Error(`No student${within(group)} has an account yet.`);
  if (await confirmReset(students, `Reset ${counted(students)}${within(group)}?`, "")) {
    await runRound({ id: newRequestId(), users: students.map(({ user }) => user) });
  }
}

/** @param {import("./class-reset.js").Round} round */
async function finishReset(round) {
  const left = new Set(round.users);
  const students = (await readClass()).students.filter(({ user }) => left.has(user));
  if (
    await confirmReset(
      students,
      `Finish the reset of ${counted(students)}?`,
      "Whoever this round has reset already is not reset again.",
    )
  ) {
    await runRound({ id: round.id, users: students.map(({ user }) => user) });
  }
}

async function endContest() {
  const { students } = await readClass();
  const body = html`<p>Trading ends for every group, and the final ranking is worked out. To reopen the contest, set a later close under Rules.</p>
    ${names(students)}`;
  if (await confirmed(`End the contest now for ${counted(students)}?`, body, "End contest")) {
    await call("SetRules", actor(), { closesMillis: CLOSES_NOW }, ORIGIN, () => "The contest has ended.");
  }
}

/** @param {string[]} users @returns {string[][]} each fits into one correction */
function batchesOf(users) {
  /** @type {string[][]} */
  const batches = [];
  let bytes = Infinity;
  for (const user of users) {
    bytes += user.length + 2;
    if (bytes > CORRECTION_BYTES_MAX || batches[batches.length - 1].length === CORRECTION_USERS_MAX) {
      batches.push([]);
      bytes = user.length + 2;
    }
    batches[batches.length - 1].push(user);
  }
  return batches;
}

/** A failure leaves the rest ranked, and the next attempt lists only those. @param {string | null} group */
async function leaveOutIdle(group) {
  const { students, final } = await readGroup(group);
  if (!final) throw new Error("There is no final ranking yet.");
  const [idle, unknown] = [0, null].map((count) => students.filter(({ ranked, trades }) => ranked && trades === count));
  const doubt =
    unknown.length === 0 ? "" : `The count of trades is unknown for ${counted(unknown)}, who will stay in the ranking.`;
  if (idle.length === 0)
    throw new Error(`No ranked student${within(group)} is known to have made no trade. ${doubt}`.trim());
  const body = html`<p>They never traded. Everybody sees that the ranking was corrected. <strong>Correct ranking</strong> on the Ranking tab puts a student back.</p>
    ${names(idle)} ${doubt && html`<p class="caution">${doubt}</p>`}`;
  if (!(await confirmed(`Leave out ${counted(idle)}${within(group)}?`, body, "Leave out"))) return;
  let done = 0;
  for (const leaveOut of batchesOf(idle.map(({ user }) => user))) {
    done += leaveOut.length;
    const success =
      done < idle.length
        ? `Leaving out: ${whole(done)} of ${whole(idle.length)}.`
        : `The final ranking now leaves out ${counted(idle)}.`;
    if ((await call("CorrectRanking", actor(), { leaveOut }, ORIGIN, () => success))?.kind !== "done") return;
  }
}

/** @param {Student} student */
async function takeBack(student) {
  /** @type {{ transfers: Transfer[] }} */
  const { transfers } = await query("ListTransfers", { user: student.user, limit: TRANSFERS_MAX });
  const deposits = transfers.filter(
    ({ type, status, takenBack }) => type === "deposit" && status === "completed" && !takenBack,
  );
  if (deposits.length === 0)
    throw new Error(
      `${nameOf(student)} has no deposit that can be taken back. Other money, such as an earlier starting cash, goes only with a reset.`,
    );
  const choice = (/** @type {Transfer} */ { id, amountCents, createdMillis, memo }) =>
    html`<li>
      <label><input type="radio" name="id" value=${id} required ?checked=${deposits.length === 1}><span><strong>${dollars(amountCents)}</strong> on ${moment(createdMillis)} ${memo}</span></label>
    </li>`;
  const body = html`<p>The cash and the deposits fall by the amount. A profit or loss that the student has made with it stays. The student needs that much available cash.</p>
    <ul class="names" aria-label="Deposits">${deposits.map(choice)}</ul>`;
  const chosen = await confirmed(`Take back a deposit from ${nameOf(student)}?`, body, "Take back");
  if (chosen === null) return;
  const amount = dollars(deposits.find(({ id }) => id === chosen.id)?.amountCents ?? 0);
  await call(
    "TakeBackDeposit",
    student.user,
    { id: chosen.id },
    ORIGIN,
    () => `${amount} is taken back from ${nameOf(student)}.`,
  );
}

let isBusy = false;

/** One at a time, also while it only reads. @param {string} text @param {() => Promise<unknown>} act */
function button(text, act, { isOff = false, label = text } = {}) {
  const run = async () => {
    if (isBusy) return;
    isBusy = true;
    tell("");
    try {
      await act();
    } catch (failure) {
      tell(failure);
    } finally {
      isBusy = false;
    }
  };
  return action(text, run, { isOff: isOff || isResetting() || isSending(ORIGIN), label });
}

/** @param {Student} student */
export const takeBackButton = (student) =>
  button("Take back deposit", () => takeBack(student), { label: `Take back deposit of ${student.user}` });

export function interruptedReset() {
  const round = unfinishedRound();
  if (round === null || isResetting()) return "";
  const abandon = () => {
    storeRound(null);
    tell("The other accounts stay as they are.");
  };
  return html`<div class="caution" id="interrupted">
    <p>A reset was interrupted, with up to ${counted(round.users)} left.</p>
    <p class="buttons">${button("Finish the reset", () => finishReset(round))} ${action("Leave the rest", abandon)}</p>
  </div>`;
}

/** @param {string | null} group the chosen one; null for all @param {boolean} isFinal whether the final ranking is stored */
export function actionsPanel(group, isFinal) {
  const item = (/** @type {unknown} */ control, /** @type {string} */ note) =>
    html`<li>${control}<p class="note">${note}</p></li>`;
  const ending = hasClosed()
    ? "The contest has ended."
    : hasOpened()
      ? "Stops all trading, and stores the final ranking."
      : "The contest has not opened yet.";
  return panel(
    "class-actions",
    "Run the contest",
    html`<ul>
        ${item(
          button("Reset everybody", () => resetEverybody(group), { isOff: unfinishedRound() !== null }),
          `After a practice round, each student${within(group)} starts again.`,
        )}
        ${item(button("End the contest now", endContest, { isOff: hasClosed() || !hasOpened() }), ending)}
        ${item(
          button("Leave out those who never traded", () => leaveOutIdle(group), { isOff: !isFinal }),
          isFinal
            ? `Removes such students${within(group)} from the final ranking.`
            : "Available once the final ranking is stored.",
        )}
      </ul>`,
  );
}

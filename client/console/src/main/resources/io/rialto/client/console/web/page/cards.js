// Login cards: makes, prints and revokes the codes with which students first log in.
import { html } from "./lit-html.js";
import { live } from "./directives/live.js";
import { panel, tell } from "./admin.js";
import { refresh } from "./calls.js";
import { askOnce } from "./changes.js";
import { confirmed } from "./dialog.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { HOME, Refused } from "./link.js";
import { change } from "./state.js";
import { nameOf } from "./students.js";

/** @typedef {import("./students.js").Student} Student @typedef {{ student: Student, code: string, url: string, expiresAt: number }} Card */

const BATCH_SIZE_MAX = 100;
const DAYS_MAX = 14;
const EXPIRY = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

/** The cluster cannot tell a code again. @type {Card[]} */
let made = [];

/** A choice that no login can be. */
const WITHOUT_CARD = " ";

/** A login; empty for everybody without a password. */
let chosen = "";

let isBusy = false;

/** @param {number} count */
const cards = (count) => `${whole(count)} ${count === 1 ? "card" : "cards"}`;

/**
 * Makes a call for each batch of students, and stops at a failure. The cards shown for them end in either case.
 *
 * @param {string} call
 * @param {Student[]} students
 * @param {object} question
 * @param {(batch: Student[], answer: any) => Card[]} cardsOf
 * @param {string} success
 */
async function inBatches(call, students, question, cardsOf, success) {
  isBusy = true;
  let done = 0;
  try {
    for (; done < students.length; done += BATCH_SIZE_MAX) {
      const batch = students.slice(done, done + BATCH_SIZE_MAX);
      const users = batch.map(({ user }) => user);
      made = made.filter(({ student }) => !users.includes(student.user));
      const answer = await askOnce(call, { ...question, users });
      if (answer.name !== "OK") throw new Refused(answer.message.replace(/^[A-Z_]+: /u, ""));
      made = [...made, ...cardsOf(batch, answer)];
    }
    tell(success);
  } catch (failure) {
    tell(
      `Stopped after ${whole(done)} of ${cards(students.length)}: ${failure instanceof Refused ? failure.message : "the cluster does not answer"}. Try again.`,
    );
  }
  isBusy = false;
  refresh();
}

/** @param {Student[]} students */
async function make(students) {
  const earlier = students.filter(({ cardExpiresAt }) => cardExpiresAt !== null).length;
  const fields = await confirmed(
    `Make ${cards(students.length)}?`,
    html`<p>
        A new card replaces its student's earlier one.
        ${earlier > 0 ? html`<b>${cards(earlier)} that you made before will stop working.</b>` : ""}
        ${students.some(({ hasPassword }) => hasPassword) ? "The present password works until the card is used." : ""}
      </p>
      <label class="field">Days for which the codes work <input name="days" type="number" min="1" max=${DAYS_MAX} value=${DAYS_MAX} required></label>`,
    "Make cards",
  );
  if (fields === null) return;
  const byGroup = [...students].sort((one, other) => one.group.localeCompare(other.group, "en", { numeric: true }));
  await inBatches(
    "make-cards",
    byGroup,
    { days: Number(fields.days) },
    (batch, { codes, url, expiresAt }) =>
      batch.map((student, i) => ({ student, code: codes[i], url: (url || HOME).replace(/\/$/u, ""), expiresAt })),
    `${cards(students.length)} made.`,
  );
}

/** @param {Student[]} students */
async function revoke(students) {
  const body = html`<p>Their codes stop working. Passwords stay as they are.</p>
    <p class="card-holders">${students.map((student, i) => html`${i > 0 ? ", " : ""}<bdi>${nameOf(student)}</bdi>`)}</p>`;
  if (await confirmed(`Revoke ${cards(students.length)}?`, body, "Revoke"))
    await inBatches("revoke-cards", students, {}, () => [], `${cards(students.length)} revoked.`);
}

async function close() {
  if (!(await confirmed("Close these cards?", "They keep working, but their codes cannot be shown again.", "Close")))
    return;
  made = [];
  change({});
}

/** @param {Card} card @param {boolean} hasNamesake whose card must not be mixed up with this one */
const card = ({ student, code, url, expiresAt }, hasNamesake) =>
  html`<article class="login-card">
    <header><b dir="auto">${nameOf(student)}</b> ${hasNamesake ? student.number : ""} <bdi>${student.group}</bdi></header>
    <p>Open <b>${url}</b> and choose “Use a login card”.</p>
    <p><span>Login</span> <code>${student.user}</code></p>
    <p><span>Code</span> <code>${code}</code></p>
    <footer>The code works once, until ${EXPIRY.format(expiresAt)}. The next time, log in with the name <b>${student.user}</b> and your own password.</footer>
  </article>`;

/** @param {Set<string>} sharedNames */
const sheet = (sharedNames) =>
  html`<p class="buttons">
      <button class="main" @click=${() => print()}>Print ${cards(made.length)}</button> ${action("Close", close)}
      <span class="faint">Print them now: the codes are shown only once.</span>
    </p>
    ${
      /^(127[.]|localhost$|\[::1\])/u.test(new URL(made[0].url).hostname)
        ? html`<p class="fault">The address on these cards works only on this host. Phones need the console's public URL.</p>`
        : ""
    }
    <div class="card-sheet" tabindex="0">${made.map((each) => card(each, sharedNames.has(each.student.name)))}</div>`;

/** @param {Student[]} students sorted by name */
const sharedNamesOf = (students) =>
  new Set(students.map(({ name }) => name).filter((name, i, names) => name === names[i - 1]));

/** @param {Student[]} students those of the chosen group */
export function cardsPanel(students) {
  const one = students.find(({ user }) => user === chosen);
  const waiting = students.filter(({ hasPassword, disabled }) => !hasPassword && !disabled);
  const late = waiting.filter(({ cardExpiresAt }) => cardExpiresAt === null);
  const wanted = one ? [one] : chosen === WITHOUT_CARD ? late : waiting;
  const holders = (one ? [one] : students).filter(({ cardExpiresAt }) => cardExpiresAt !== null);
  const choose = (/** @type {Event} */ event) => {
    chosen = /** @type {HTMLSelectElement} */ (event.target).value;
    change({});
  };
  return panel(
    "cards",
    "Login cards",
    html`<p class="note">With a card, a student chooses a password and logs in. It also helps one who has forgotten the password.</p>
      <label class="field">For
        <select name="card-for" @change=${choose}>
          <option value="" .selected=${live(!one && chosen !== WITHOUT_CARD)}>Students without a password (${whole(waiting.length)})</option>
          <option value=${WITHOUT_CARD} .selected=${chosen === WITHOUT_CARD}>Those of them without a valid card (${whole(late.length)})</option>
          ${students.map((student) => html`<option value=${student.user} .selected=${student === one}>${nameOf(student)} (${student.user})</option>`)}
        </select>
      </label>
      <p class="buttons">
        ${action(`Make ${cards(wanted.length)}`, () => make(wanted), { kind: made.length === 0 ? "main" : "", isOff: isBusy || wanted.length === 0 })}
        ${holders.length > 0 ? action(`Revoke ${cards(holders.length)}`, () => revoke(holders), { isOff: isBusy }) : ""}
      </p>
      ${made.length > 0 ? sheet(sharedNamesOf(students)) : ""}`,
  );
}

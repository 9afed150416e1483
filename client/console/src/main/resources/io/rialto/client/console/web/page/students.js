// The class list as the console joins it, and the dialog that edits a student.
import { html } from "./lit-html.js";
import { tell } from "./admin.js";
import { polled, refresh } from "./calls.js";
import { confirmed } from "./dialog.js";
import { ask } from "./link.js";
import { storedClosing } from "./standings.js";
import { isAdministrator, isTrading, state } from "./state.js";

/**
 * As `class list --json` prints them: an unknown figure is null, and so is each result of a student who is not ranked.
 *
 * @typedef {{ user: string, name: string, number: string, group: string, disabled: boolean, hasPassword: boolean,
 *   cardExpiresAt: number | null, hasAccount: boolean, ranked: boolean, rank: number | null, value: string | null,
 *   profit: string | null, returnPercent: string | null, grossDeposits: string | null, trades: number | null, stocks: number,
 *   lastTradeAt: number | null }} Student
 * @typedef {{ students: Student[], final: boolean, logTime: number, warningsTotal: number }} ClassList
 */

const POLL_MILLIS = 10_000;

/** Their limits are those of StudentDetails. @type {["name" | "number" | "group", string, number][]} */
const DETAILS = [
  ["name", "Name", 100],
  ["number", "Student number", 40],
  ["group", "Group", 40],
];

export const hasClassList = () => isTrading() && isAdministrator() && state.who?.isClosed === true;

/** @returns {Promise<ClassList>} */
export const readClass = () => ask("class", {});

/** @returns {{ value: ClassList | null, fault: string }} */
export const classList = () => polled("class", POLL_MILLIS, readClass, storedClosing()?.corrections);

/** @param {Student} student */
export const nameOf = ({ name, user }) => name || user;

/** @type {WeakMap<ClassList, Map<string, string>>} */
const names = new WeakMap();

/** @param {string} user @returns {string} for an administrator with the real name, as "Ada Lovelace (nova544)" */
export function withRealName(user) {
  const list = hasClassList() ? classList().value : null;
  if (list === null) return user;
  if (!names.has(list)) names.set(list, new Map(list.students.map((student) => [student.user, student.name])));
  const name = names.get(list)?.get(user);
  return name ? `\u2068${name}\u2069 (${user})` : user;
}

/** @param {Student[]} students @returns {string[]} with "" if somebody has none */
export const groupsOf = (students) =>
  [...new Set(students.map(({ group }) => group))].sort(new Intl.Collator("en", { numeric: true }).compare);

/** @param {Record<string, unknown>} values @param {string[]} groups @param {string} fault */
const detailFields = (values, groups, fault) =>
  html`${DETAILS.map(
    ([name, label, lengthMax]) =>
      html`<label class="field">${label}
          <input name=${name} dir="auto" autocomplete="off" spellcheck="false" maxlength=${lengthMax} list=${name === "group" ? "groups" : ""} .value=${values[name]}>
        </label>`,
  )}
    <datalist id="groups">${groups.filter(Boolean).map((group) => html`<option value=${group}></option>`)}</datalist>
    ${fault && html`<p class="caution">${fault}</p>`}`;

/** @param {string} user @param {object} changes @returns {Promise<string>} why they are not known to be saved; empty if they are */
async function save(user, changes) {
  try {
    const { name, message } = await ask("edit-student", { user, ...changes });
    return name === "OK" ? "" : message.replace(`${name}: `, "") || name;
  } catch (failure) {
    return /** @type {Error} */ (failure).message;
  } finally {
    refresh();
  }
}

/**
 * Sends only what was changed: the row may be out of date. After a failure, the dialog returns with what was typed.
 *
 * @param {Student} student
 * @param {string[]} groups
 * @param {Record<string, unknown>} values
 * @returns {Promise<void>}
 */
export async function editStudent(student, groups, values = student, fault = "") {
  tell("");
  const typed = await confirmed(`Edit ${student.user}`, detailFields(values, groups, fault), "Save");
  if (typed === null) return;
  const changes = Object.fromEntries(
    DETAILS.map(([name]) => [name, typed[name]]).filter(
      ([name, text]) => text !== student[/** @type {keyof Student} */ (name)],
    ),
  );
  if (Object.keys(changes).length === 0) return;
  const refusal = await save(student.user, changes);
  if (refusal === "") tell(`${student.user} is saved.`);
  else await editStudent(student, groups, typed, refusal);
}

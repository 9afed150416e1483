// The class list as the console joins it, and the dialog that edits a student.
import { html } from "./lit-html.js";
import { apply, tell } from "./admin.js";
import { polled } from "./calls.js";
import { confirmed } from "./dialog.js";
import { ask } from "./link.js";
import { storedClosing } from "./standings.js";
import { isAdministrator, state } from "./state.js";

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
const DETAILS = [["name", "Name", 100], ["number", "Student number", 40], ["group", "Group", 40]];

export const hasClassList = () => isAdministrator() && state.who?.isClosed === true && state.frames.some(({ storageFormat }) => storageFormat >= 10);

/** @returns {Promise<ClassList>} */
export const readClass = () => ask("class", {});

/** @returns {{ value: ClassList | null, fault: string }} */
export const classList = () => polled("class", POLL_MILLIS, readClass, storedClosing()?.corrections);

/** @param {Student} student */
export const nameOf = ({ name, user }) => name || user;

/** @param {Student[]} students @returns {string[]} with "" if somebody has none */
export const groupsOf = (students) => [...new Set(students.map(({ group }) => group))].sort(new Intl.Collator("en", { numeric: true }).compare);

/** Sends only what was changed: the row may be out of date. @param {Student} student @param {string[]} groups */
export async function editStudent(student, groups) {
  tell("");
  const fields = DETAILS.map(
    ([name, label, lengthMax]) =>
      html`<label class="field">${label}
        <input name=${name} dir="auto" autocomplete="off" spellcheck="false" maxlength=${lengthMax} list=${name === "group" ? "groups" : ""} .value=${student[name]}>
      </label>`,
  );
  const body = html`${fields}<datalist id="groups">${groups.filter(Boolean).map((group) => html`<option value=${group}></option>`)}</datalist>`;
  const typed = await confirmed(`Edit ${student.user}`, body, "Save");
  const changes = Object.fromEntries(DETAILS.flatMap(([name]) => (typed === null || typed[name] === student[name] ? [] : [[name, typed[name]]])));
  if (Object.keys(changes).length > 0) await apply("edit-student", { user: student.user, ...changes }, () => `${student.user} is saved.`);
}

// The administrators' Class tab: each student's result and activity, and the gradebook's CSV.
import { html } from "./lit-html.js";
import { live } from "./directives/live.js";
import { adminPage, panel, tell } from "./admin.js";
import { cents, money } from "./amounts.js";
import { rules } from "./calls.js";
import { cardsPanel } from "./cards.js";
import { actionsPanel, interruptedReset, takeBackButton } from "./class-actions.js";
import { hasClosed } from "./contest.js";
import { download } from "./csv.js";
import { freshPrices } from "./exports.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { ask } from "./link.js";
import { moment, percentOf } from "./profit.js";
import { rosterPanel } from "./roster.js";
import { change } from "./state.js";
import { classList, editStudent, groupsOf, nameOf } from "./students.js";
import { table } from "./table.js";

/** @typedef {import("./students.js").Student} Student @typedef {import("./students.js").ClassList} ClassList */

/** The page renders each second, which 2,000 rows would slow down on a phone. */
const PAGE_ROWS = 100;

const COLUMNS = ["Name", "Group", "#Value", "#Return", "#Rank", "#Trades", "#Stocks", "#Last trade", "#Actions"];
const UNKNOWN = html`<span class="unknown">unknown</span>`;

/** The list arrives by name, and sorting is stable. @type {Record<string, (student: Student) => number>} */
const ORDERS = {
  Name: () => 0,
  Rank: ({ rank }) => rank ?? Number.MAX_SAFE_INTEGER,
  "Fewest trades": ({ trades }) => trades ?? Number.MAX_SAFE_INTEGER,
};

/** The group is null for all. @type {{ group: string | null, search: string, order: string, rows: number }} */
let shown = { group: null, search: "", order: "Name", rows: PAGE_ROWS };

/** @param {Partial<typeof shown>} choice */
function choose(choice) {
  shown = { ...shown, rows: PAGE_ROWS, ...choice };
  change({});
}

/** @param {string} text @returns {string} without case and accents */
const folded = (text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();

/** @param {string[]} groups @param {string | null} group */
function filters(groups, group) {
  const choices = [null, ...groups];
  const controlOf = (/** @type {Event} */ event) => /** @type {HTMLSelectElement} */ (event.target);
  return html`<div class="class-filters">
    <label class="field">Group
      <select name="group" @change=${(/** @type {Event} */ event) => choose({ group: choices[controlOf(event).selectedIndex] })}>
        ${choices.map((choice) => html`<option .selected=${live(choice === group)}>${choice === null ? "All groups" : choice || "No group"}</option>`)}
      </select>
    </label>
    <label class="field">Sort by
      <select name="order" @change=${(/** @type {Event} */ event) => choose({ order: controlOf(event).value })}>
        ${Object.keys(ORDERS).map((order) => html`<option .selected=${order === shown.order}>${order}</option>`)}
      </select>
    </label>
    <label class="field">Find a name, login or number
      <input name="search" type="search" autocomplete="off" maxlength="100" .value=${shown.search}
        @input=${(/** @type {Event} */ event) => choose({ search: controlOf(event).value })}>
    </label>
  </div>`;
}

/** @param {Student} student @param {boolean} isFinal */
function marks({ disabled, hasPassword, trades, ranked, hasAccount }, isFinal) {
  const texts = [
    disabled && "disabled",
    !hasPassword && "not logged in",
    trades === 0 && "no trades",
    isFinal && hasAccount && !ranked && "left out",
  ];
  return texts.filter(Boolean).map((text) => html` <span class="halt">${text}</span>`);
}

/** @param {string | null} amount with or without a sign */
const figure = (amount) =>
  amount === null ? undefined : String(amount.startsWith("-") ? -cents(amount.slice(1)) : cents(amount));

/** @param {Student} student @param {ClassList} list @param {string[]} groups */
function row(student, list, groups) {
  const { user, name, number, group, ranked, rank, value, profit, grossDeposits, trades, stocks, lastTradeAt } =
    student;
  const missing = ranked ? UNKNOWN : "–";
  const hasDeposits = grossDeposits !== null && cents(grossDeposits) !== Number(rules()?.startingCashCents ?? 0);
  return [
    html`<a href="#trade/${encodeURIComponent(user)}"><bdi>${nameOf(student)}</bdi></a>${marks(student, list.final)}
      <small>${[name && user, number].filter(Boolean).join(" · ")}</small>`,
    html`<bdi>${group}</bdi>`,
    value === null
      ? missing
      : html`${money(value)}${hasDeposits ? html`<small>${money(grossDeposits)} paid in</small>` : ""}`,
    ranked ? percentOf(figure(profit), figure(grossDeposits)) : missing,
    rank === null ? missing : whole(rank),
    trades === null ? UNKNOWN : whole(trades),
    whole(stocks),
    lastTradeAt === null ? (trades === null ? UNKNOWN : "–") : moment(lastTradeAt),
    html`${action("Edit", () => editStudent(student, groups), { label: `Edit ${user}` })} ${(hasDeposits || (student.hasAccount && grossDeposits === null)) && !hasClosed() ? takeBackButton(student) : ""}`,
  ];
}

/** @param {Student[]} students @param {ClassList} list @param {string} fault */
function summary(students, { final, logTime, warningsTotal }, fault) {
  const count = (/** @type {(student: Student) => boolean} */ holds, /** @type {string} */ what) =>
    students.some(holds) ? `, ${whole(students.filter(holds).length)} ${what}` : "";
  const results = final
    ? `Final results of ${moment(logTime)}.`
    : hasClosed()
      ? html`Provisional results: <a href="#ranking">the final ranking is being worked out</a>.`
      : "";
  return html`<p id="class-summary">
    ${whole(students.length)} ${students.length === 1 ? "student" : "students"}${count(({ hasPassword }) => !hasPassword, "not logged in")}${count(({ trades }) => trades === 0, "without trades")}.
    ${results} ${warningsTotal > 0 ? html`<a href="#ranking">Some prices are in doubt.</a>` : ""}
    ${fault ? html`<span class="old">Not current: ${fault}.</span>` : ""}
  </p>`;
}

/** @param {string | null} group */
async function exportCsv(group) {
  tell("");
  try {
    const minLogIndex = classList().value?.final ? "0" : (await freshPrices(tell)).minLogIndex;
    download(
      `gradebook${group ? `-${group.replace(/[^\p{L}\p{N}]+/gu, "-")}` : ""}.csv`,
      (await ask("class-csv", { group, minLogIndex })).csv,
    );
  } catch (failure) {
    tell(`Nothing was downloaded: ${failure instanceof Error ? failure.message : failure}`);
  }
}

/** The other panels are below a long table. @param {string} name @param {string} selector */
const jump = (name, selector) =>
  html`<button aria-label="Go to ${name}" @click=${() => document.querySelector(selector)?.scrollIntoView()}>${name} ↓</button>`;

/** @param {ClassList} list @param {Student[]} students of the chosen group @param {string | null} group @param {string} fault */
function studentsPanel(list, students, group, fault) {
  if (list.students.length === 0)
    return panel(
      "class",
      "Class",
      html`<p class="empty">No students yet. Import a roster, or <a href="#users">create an invitation</a>.</p>`,
    );
  const groups = groupsOf(list.students);
  const [words, place] = [
    folded(shown.search)
      .split(/[\s,]+/u)
      .filter(Boolean),
    ORDERS[shown.order],
  ];
  const found = students.filter(({ name, user, number }) =>
    words.every((word) => folded(`${name} ${user} ${number}`).includes(word)),
  );
  const rows = found.sort((one, other) => place(one) - place(other)).slice(0, shown.rows);
  return panel(
    "class",
    "Class",
    html`${interruptedReset()} ${filters(groups, group)}
      <div class="class-head">
        ${summary(students, list, fault)}
        <p class="buttons">
          ${action("Download gradebook CSV", () => exportCsv(group), { kind: "main" })}
          ${jump("Import", ".class + *")} ${students.length > 0 ? [jump("Login cards", ".panel.cards"), jump("Actions", ".class-actions")] : ""}
        </p>
      </div>
      ${table(
        COLUMNS,
        rows,
        ({ user }) => user,
        (student) => row(student, list, groups),
        "No student matches.",
      )}
      ${
        rows.length < found.length
          ? html`<p class="buttons">
            <button @click=${() => choose({ rows: shown.rows + PAGE_ROWS })}>Show more</button> <span class="faint">${whole(rows.length)} of ${whole(found.length)}</span>
          </p>`
          : ""
      }`,
  );
}

export function classTab() {
  const { value: list, fault } = classList();
  if (list === null) return html`<p class="empty">${fault ? `The class cannot be listed: ${fault}.` : "Loading…"}</p>`;
  // An edit can take the last student out of the chosen group.
  const group = list.students.some((student) => student.group === shown.group) ? shown.group : null;
  const students = list.students.filter((student) => group === null || student.group === group);
  return adminPage(html`
    ${studentsPanel(list, students, group, fault)}
    ${rosterPanel()}
    ${students.length > 0 ? cardsPanel(students) : ""}
    ${students.length > 0 ? actionsPanel(group, list.final) : ""}
  `);
}

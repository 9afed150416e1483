// Imports a roster: pasted or from a file, with a preview and the teacher's decisions.
// A name is rendered only as text, even if it looks like HTML.
import { html } from "./lit-html.js";
import { live } from "./directives/live.js";
import { panel, tell } from "./admin.js";
import { refresh } from "./calls.js";
import { whole } from "./figures.js";
import { action, once, submit } from "./gesture.js";
import { Refused, ask } from "./link.js";
import { change } from "./state.js";
import { table } from "./table.js";

/**
 * @typedef {{ user: string, name: string, number: string, group: string }} Person
 * @typedef {Person & { line: number, status: string, remarks: string[], candidates: Person[] }} Row
 * @typedef {{ seed: string, notes: string[], counts: Record<string, number>, rows: Row[] }} Plan
 */

const BYTES_MAX = 1_048_576;
const PAGE_ROWS = 100;
const ATTEMPTS_MAX = 5;
const AGAIN_MILLIS = 1_000;

/** A decision is one of these or a login, which has no blank. */
const [NEW, SKIP] = ["A new student", "Skip this line"];

/** @type {Record<string, string>} */
const WORDS = { new: "new", changed: "changed", unchanged: "unchanged", undecided: "to decide", skipped: "skipped" };

const EMPTY = {
  text: "",
  /** In Base64. */
  file: "",
  plan: /** @type {Plan | null} */ (null),
  /** By line; empty while undecided. @type {Record<number, string>} */
  decisions: {},
  publicLogins: false,
  fault: "",
  activity: "",
  rowsShown: PAGE_ROWS,
};

let draft = EMPTY;

/** @param {Partial<typeof EMPTY>} news */
function update(news) {
  draft = { ...draft, ...news };
  change({});
}

/** @param {Blob} blob @returns {Promise<string>} */
const base64 = (blob) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",").at(-1) ?? "");
    reader.onerror = () => reject(new Refused("the file cannot be read"));
    reader.readAsDataURL(blob);
  });

/** @param {Record<number, string>} decisions */
function question(decisions) {
  const all = Object.entries(decisions);
  const lines = (/** @type {string} */ wanted) =>
    all.filter(([, decision]) => decision === wanted).map(([line]) => Number(line));
  const same = Object.fromEntries(all.filter(([, decision]) => ![NEW, SKIP, ""].includes(decision)));
  return {
    file: draft.file,
    seed: draft.plan?.seed,
    same,
    new: lines(NEW),
    skip: lines(SKIP),
    publicLogins: draft.publicLogins,
  };
}

/** @param {unknown} failure */
const reasonOf = (failure) =>
  failure instanceof Refused ? failure.message : "The cluster does not answer. Try again.";

/** The decisions change only together with the plan that follows from them. @param {Record<number, string>} decisions */
async function preview(decisions) {
  update({ activity: "Reading…", fault: "" });
  try {
    /** @type {Plan} */
    const plan = await ask("preview-roster", question(decisions));
    const open = plan.rows.filter(({ status }) => status === "undecided").map(({ line }) => [line, ""]);
    const decided = Object.entries(decisions).filter(([, decision]) => decision !== "");
    update({ plan, decisions: Object.fromEntries([...decided, ...open]), activity: "" });
  } catch (failure) {
    update({ fault: reasonOf(failure), activity: "" });
  }
}

/** @param {Blob} blob */
async function begin(blob) {
  tell("");
  try {
    if (blob.size === 0) throw new Refused("the roster has no students");
    // One byte more lets the console tell a large spreadsheet from a large text.
    update({ file: await base64(blob.slice(0, BYTES_MAX + 1)) });
    await preview({});
  } catch (failure) {
    update({ fault: reasonOf(failure) });
  }
}

/** The field is emptied, so that the same file can be chosen again once it is corrected. @param {Event} event */
async function chooseFile(event) {
  const field = /** @type {HTMLInputElement} */ (event.target);
  if (field.files?.[0]) await begin(field.files[0]);
  field.value = "";
}

/** Repeating an import only does what is left. @param {object} asked */
async function send(asked) {
  for (let attempt = 1; ; attempt++) {
    const answer = await ask("import-roster", asked).catch((failure) =>
      failure instanceof Refused
        ? { message: failure.message }
        : {
            message: "The cluster does not answer. Some students may be imported, and Import does the rest.",
            mayRetry: true,
          },
    );
    if (!answer.mayRetry || attempt === ATTEMPTS_MAX) return answer;
    await new Promise((done) => setTimeout(done, AGAIN_MILLIS));
  }
}

/** @param {Plan} plan */
async function importRoster({ rows, counts }) {
  update({ activity: "Importing…", fault: "" });
  const agreed = Object.fromEntries(
    rows.filter(({ status }) => ["new", "changed"].includes(status)).map(({ line, user }) => [line, user]),
  );
  const { name, reason, message } = await send({ ...question(draft.decisions), agreed });
  if (name === "OK") {
    update(EMPTY);
    tell(
      `Imported: ${whole(counts.new)} new, ${whole(counts.changed)} changed.${counts.new > 0 ? " Next, make their login cards." : ""}`,
    );
  } else if (reason === "PREVIEW_OUTDATED") {
    await preview(draft.decisions);
    update({ fault: draft.fault || "The users have changed since the preview. Check it again, then import." });
  } else {
    update({ fault: message.replace(/^[A-Z_]+: /u, ""), activity: "" });
  }
  refresh();
}

/** @param {Row} row */
function decisionField({ line, candidates }) {
  const decision = draft.decisions[line];
  const decide = (/** @type {Event} */ event) =>
    preview({ ...draft.decisions, [line]: /** @type {HTMLSelectElement} */ (event.target).value });
  const choices = [
    ["", "Decide…"],
    ...candidates.map(({ user }) => [user, `This is ${user}`]),
    [NEW, NEW],
    [SKIP, SKIP],
  ];
  return html`<select aria-label="Decision for line ${line}" ?disabled=${draft.activity !== ""} @change=${decide}>
    ${choices.map(([value, text]) => html`<option value=${value} .selected=${live(value === decision)}>${text}</option>`)}
  </select>`;
}

/** @param {Row} row */
const cells = (row) => [
  html`<bdi>${row.name}</bdi>${row.remarks.map((remark) => html`<small>${remark}</small>`)}`,
  `line ${row.line}`,
  row.user,
  row.number,
  html`<bdi>${row.group}</bdi>`,
  row.line in draft.decisions ? decisionField(row) : WORDS[row.status],
];

/** @param {Row[]} rows */
function decideAll(rows) {
  const open = rows.filter(({ status }) => status === "undecided");
  const plain = open.filter(({ candidates }) => candidates.length === 1);
  /** @param {string} text @param {Row[]} some @param {(row: Row) => string} decision */
  const button = (text, some, decision) =>
    some.length > 1
      ? action(
          text,
          () => preview({ ...draft.decisions, ...Object.fromEntries(some.map((row) => [row.line, decision(row)])) }),
          { isOff: draft.activity !== "" },
        )
      : "";
  return html`${button(`Accept ${whole(plain.length)} single matches`, plain, ({ candidates }) => candidates[0].user)}
  ${button(`Add ${whole(open.length)} as new`, open, () => NEW)}`;
}

/** @param {Row} row @returns {number} what needs attention is first */
const urgency = ({ line, status, remarks }) =>
  line in draft.decisions ? 0 : status === "changed" || remarks.length > 0 ? 1 : status === "new" ? 2 : 3;

/** @param {Plan} plan */
function previewOf(plan) {
  const { notes, counts, rows } = plan;
  const writes = counts.new + counts.changed;
  const shown = [...rows].sort((one, other) => urgency(one) - urgency(other)).slice(0, draft.rowsShown);
  const totals = Object.keys(WORDS).flatMap((status) =>
    counts[status] > 0 ? [`${whole(counts[status])} ${WORDS[status]}`] : [],
  );
  const next =
    counts.undecided > 0
      ? "Decide the first rows, then import."
      : writes > 0
        ? "Nothing is imported yet."
        : "There is nothing to import.";
  return html`<p id="roster-summary"><b>${totals.join(", ")}.</b> ${next}</p>
    <p class="note">${notes.join(" ")}</p>
    <div class="scrolling" tabindex="0">
      ${table(["Name", "Line", "Login", "Number", "Group", "Import"], shown, ({ line }) => line, cells, "")}
      ${shown.length < rows.length ? html`<p class="buttons"><button @click=${() => update({ rowsShown: draft.rowsShown + PAGE_ROWS })}>Show more</button></p>` : ""}
    </div>
    <p class="buttons">
      ${action(draft.activity || "Import", () => importRoster(plan), { kind: "main", isOff: draft.activity !== "" || counts.undecided > 0 || writes === 0 })}
      ${action("Cancel", () => update({ ...EMPTY, text: draft.text }), { isOff: draft.activity !== "" })} ${decideAll(rows)}
    </p>`;
}

const form = () =>
  html`<p class="note">Each student needs a name. A login, a student number and a group are optional. Only administrators see names and numbers.</p>
    <form name="roster" @submit=${once(() => begin(new Blob([draft.text])), draft.activity !== "")}>
      <label class="field">Paste the cells of a spreadsheet, or one name a line
        <textarea name="text" rows="4" spellcheck="false" required placeholder=${"Name,Number,Group\nAda Lovelace,0045,Period 3"} .value=${draft.text}
          @input=${(/** @type {Event} */ event) => update({ text: /** @type {HTMLTextAreaElement} */ (event.target).value })}></textarea>
      </label>
      <label class="check">
        <input type="checkbox" name="publicLogins" .checked=${draft.publicLogins} @change=${() => update({ publicLogins: !draft.publicLogins })}>
        Keep logins that show a name or a number, although everybody sees them in the ranking
      </label>
      <p class="buttons">
        ${submit(draft.activity || "Preview", "main", draft.activity !== "")}
        <label>or a CSV file <input type="file" name="file" ?disabled=${draft.activity !== ""} @change=${chooseFile}></label>
      </p>
    </form>`;

export const rosterPanel = () =>
  panel(
    "roster",
    "Import a roster",
    html`${draft.plan === null ? form() : previewOf(draft.plan)}
      <p class="fault" role="alert">${draft.fault && draft.plan === null ? "Nothing is imported:\n" : ""}${draft.fault}</p>`,
  );

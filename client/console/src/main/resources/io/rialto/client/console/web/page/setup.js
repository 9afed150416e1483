// The organizer's first screen: the few steps before a class can trade, and whether each is done.
import { html } from "./lit-html.js";
import { ORIGIN, adminPage, field, tell } from "./admin.js";
import { call, polled, rules } from "./calls.js";
import { closes, hasClosed, isContest, now } from "./contest.js";
import { once, submit } from "./gesture.js";
import { ask } from "./link.js";
import { cameByLink } from "./login-link.js";
import { isSending } from "./orders.js";
import { ownLoginForm } from "./own-login.js";
import { MOMENT, MONEY, actor } from "./settings.js";
import { isAdministrator, state, submitted } from "./state.js";

/**
 * @typedef {import("./call-types.js").Rules} Rules
 * @typedef {{ traders: number, otherAdministrators: string[] }} People
 * @typedef {{ title: string, isDone: boolean, isOptional?: boolean, body: () => unknown }} Step
 */

const POLL_MILLIS = 30_000;
const NAME_LENGTH_MAX = 80;
const LIMIT_PERCENT_MAX = 1_000;
const SUGGESTED_LIMIT_PERCENT = 25;
const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

let visits = 0;
window.addEventListener("hashchange", () => visits++);

/** A change of tabs reads them again, since the class is added on another one. @returns {{ value: People | null, fault: string }} */
const people = () => polled("setup", POLL_MILLIS, () => ask("setup", {}), visits);

export const offersSetup = () => isAdministrator() && state.who?.isClosed === true && isContest() && !hasClosed();

/** @returns {boolean | null} whether a step is left to do; null until that is known */
export function needsSetup() {
  if (!offersSetup()) return false;
  const { value, fault } = people();
  if (value === null) return fault === "" ? null : false;
  return steps(/** @type {Rules} */ (rules()), value).some(({ isDone, isOptional }) => !isDone && !isOptional);
}

/** @param {string} name @param {string} verb @param {(typed: Record<string, string>) => import("./call-types.js").SetRulesRequestInput} request throws for bad input @param {unknown} fields */
function rulesForm(name, verb, request, fields) {
  const save = async (/** @type {SubmitEvent} */ event) => {
    tell("");
    try {
      await call("SetRules", actor(), request(submitted(event)), ORIGIN, () => "Saved.");
    } catch (failure) {
      tell(failure);
    }
  };
  const isOff = isSending(ORIGIN);
  return html`<form name=${name} @submit=${once(save, isOff)}>
    <div class="form-grid">${fields}</div>
    <p class="buttons">${submit(verb, "main", isOff)}</p>
  </form>`;
}

/** @param {Rules} current */
const nameForm = (current) =>
  rulesForm(
    "contest-name",
    "Save name",
    ({ contestName }) => ({ contestName }),
    html`<label class="field wide">Name, which everybody sees
      <input name="contestName" autocomplete="off" maxlength=${NAME_LENGTH_MAX} placeholder="Economics, spring term" required .value=${current.contestName}>
    </label>`,
  );

/** @param {Record<string, string>} typed @param {Rules} current */
function termsRequest(typed, current) {
  // A time is shown without its seconds, which must survive a change of the cash.
  const moment = (/** @type {"opensMillis" | "closesMillis"} */ name) =>
    typed[name] === MOMENT.write(current[name]) ? current[name] : MOMENT.read(typed[name]);
  const [opensMillis, closesMillis] = [moment("opensMillis"), moment("closesMillis")];
  if (Number(closesMillis) <= Math.max(now(), Number(opensMillis)))
    throw new Error("The close must be in the future, and after the open.");
  const startingCashCents = MONEY.read(typed.startingCash);
  if (startingCashCents === "0") throw new Error("Students need some starting cash.");
  const positionLimitPercent = Number(/^(\d{0,4}) ?%?$/u.exec(typed.limit)?.[1] ?? Number.NaN);
  if (!(positionLimitPercent <= LIMIT_PERCENT_MAX))
    throw new Error("The limit for one stock is a whole number up to 1,000, or empty.");
  const wanted = { opensMillis, closesMillis, startingCashCents, positionLimitPercent };
  // Only what differs, so that another administrator's change stays.
  return Object.fromEntries(
    Object.entries(wanted).filter(([name, value]) => value !== current[/** @type {keyof Rules} */ (name)]),
  );
}

/** @param {unknown} input @param {string} hint */
const hinted = (input, hint) => html`<div>${input}<p class="note">${hint}</p></div>`;

/** @param {Rules} current @param {People} known */
function termsForm(current, { traders }) {
  const isFirst = closes() === 0;
  const limit = current.positionLimitPercent || (isFirst ? SUGGESTED_LIMIT_PERCENT : "");
  return rulesForm(
    "contest-terms",
    "Save dates and cash",
    (typed) => termsRequest(typed, current),
    html`${hinted(field("Trading opens", "opensMillis", { value: MOMENT.write(current.opensMillis), type: MOMENT.type, isRequired: false }), `${ZONE} time; empty for at once`)}
      ${hinted(field("Trading closes", "closesMillis", { value: MOMENT.write(current.closesMillis), type: MOMENT.type }), `${ZONE} time; the final ranking follows`)}
      ${hinted(field("Starting cash", "startingCash", { value: MONEY.write(current.startingCashCents) }), "Play money for each student")}
      ${hinted(
        field("Limit for one stock, %", "limit", { value: String(limit), placeholder: "no limit", isRequired: false }),
        `Of the starting cash. We suggest ${SUGGESTED_LIMIT_PERCENT}, so that nobody bets it all on one stock; empty for no limit`,
      )}
      ${
        traders === 0
          ? ""
          : html`<p class="caution wide">
            A new starting cash does not reach accounts that exist already. To give it to them, reset everybody on <a href="#class">the Class tab</a>.
          </p>`
      }`,
  );
}

/** @param {People} known */
const classStep = ({ traders }) =>
  html`<p class="note">
      ${traders === 0 ? "Import your class list, and print a login card for each student." : `${traders} ${traders === 1 ? "student has" : "students have"} an account.`}
      Students can also sign up by an invitation from <a href="#users">the Users tab</a>.
    </p>
    <p class="buttons"><a href="#class">${traders === 0 ? "Add the class" : "Open the Class tab"}</a></p>`;

/** @param {Rules} current @param {People} known @returns {Step[]} */
function steps(current, known) {
  const logins = known.otherAdministrators;
  return [
    { title: "Name the contest", isDone: current.contestName !== "", body: () => nameForm(current) },
    { title: "Set its dates and cash", isDone: closes() > 0, body: () => termsForm(current, known) },
    { title: "Add the class", isDone: known.traders > 0, body: () => classStep(known) },
    {
      title: "Create your own login",
      isDone: logins.length > 0,
      // Whoever has typed root's password can do so again.
      isOptional: !cameByLink(),
      body: () =>
        logins.length === 0
          ? ownLoginForm()
          : html`<p class="note">Next time, log in as ${logins.join(" or ")}, with that login’s password.</p>`,
    },
  ];
}

/** @param {Step} step @param {number} index */
function stepPanel({ title, isDone, isOptional, body }, index) {
  const status = isOptional ? "Optional" : "To do";
  return html`<section class="panel step ${isDone ? "done" : ""}" aria-label=${title}>
    <h2>${index + 1}. ${title} <span class="status">${isDone ? "✓ Done" : status}</span></h2>
    ${body()}
  </section>`;
}

export function setupTab() {
  // As the first page, it must stay when its last step is done.
  if (state.view !== "setup") {
    history.replaceState(null, "", "#setup");
    state.view = "setup";
  }
  const { value, fault } = people();
  if (value === null) return html`<p class="empty">${fault ? `The set-up cannot be shown: ${fault}.` : "Loading…"}</p>`;
  return adminPage(html`<div class="setup stack">
    <p id="setup-state" role="status">
      ${needsSetup() ? "Set up your contest in these steps." : html`Your contest is set up. Follow it on <a href="#class">the Class tab</a>.`}
      All other settings are under <a href="#rules">Rules</a>.
    </p>
    ${steps(/** @type {Rules} */ (rules()), value).map(stepPanel)}
  </div>`);
}

// The trading screen: whose account it shows, and where its panels stand.
// Viewers can open any account read-only, without its activity. The account search leaves out prove- accounts unless it is for that
// prefix.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { mayTrade, userFault } from "./account.js";
import { activity, latestFills, news } from "./activity.js";
import { allCommands } from "./all-commands.js";
import { cents, money, parseAmount } from "./amounts.js";
import { call, rules } from "./calls.js";
import { remembered } from "./companies.js";
import { hasClosed, hasOpened, isContest } from "./contest.js";
import { once, submit } from "./gesture.js";
import { ask } from "./link.js";
import { logIn, seesAllAccounts } from "./log-in.js";
import { accountMeant } from "./logins.js";
import { allOpenOrders, openOrders } from "./open-orders.js";
import { newRequestId, outcome, send } from "./orders.js";
import { portfolio } from "./portfolio.js";
import { positions, totals } from "./positions.js";
import { priceChart } from "./price-chart.js";
import { scoreboard } from "./scoreboard.js";
import { recordSection } from "./screen.js";
import { shownRanking } from "./standings.js";
import { change, isAdministrator, say, state, submitted, typing } from "./state.js";
import { hasClassList } from "./students.js";
import { ticket } from "./ticket.js";
import { valueChart } from "./value-chart.js";
import { watchlist } from "./watchlist.js";
import { withRealName } from "./students.js";

export function trade() {
  const { who } = state;
  if (who === null) return html`<p class="empty">Asking the nodes who may trade.</p>`;
  if (who.isClosed && who.user === "") return logIn();
  recordSection();
  return html`<div class="trading trade ${hasClosed() ? "ended" : ""}" data-section=${shownSection()}>${chooser()} ${state.person === "" ? begunOrder() : screen()}</div>`;
}

/** Buy in the Market can come before there is an account. */
function begunOrder() {
  const { symbol } = state.ticket;
  return (
    symbol &&
    html`<p class="next begun">To buy ${remembered(symbol)?.name || symbol}, first enter any name for your account and click Open.</p>`
  );
}

function chooser() {
  if (!seesAllAccounts()) return "";
  const fault = userFault(state.typed.whose?.person ?? "");
  const hint =
    state.person === "" && !state.who?.isClosed ? "Authentication is disabled: a new name opens a new account." : "";
  return html`<form name="whose" class="inline" @input=${typing} @change=${chooseAccount} @submit=${chooseAccount}>
    <label>Account <input name="person" autocomplete="off" spellcheck="false" .value=${state.person} required></label>
    <button>Open</button>
    <button type="button" @click=${findAccounts}>Search</button>
    <span class=${fault ? "fault" : "faint"} role="status">${fault || hint}</span>
    <span class="found" role="status">
      ${repeat(
        found,
        (user) => user,
        (user) => html`<a href="#trade/${encodeURIComponent(user)}">${user}</a> `,
      )} ${state.said.found ?? ""}
    </span>
  </form>`;
}

/** The accounts of the latest search. @type {string[]} */
let found = [];

/** @param {Event} event */
async function findAccounts(event) {
  const form = /** @type {HTMLFormElement} */ (/** @type {HTMLButtonElement} */ (event.target).form);
  found = [];
  say("found", "Searching…");
  try {
    const { users, count } = await ask("accounts", { search: String(new FormData(form).get("person")).trim() });
    found = users;
    say("found", count === 0 || count > users.length ? `${users.length} of ${count} matching accounts.` : "");
  } catch (failure) {
    say("found", `The search failed: ${failure instanceof Error ? failure.message : failure}`);
  }
}

/** Also on leaving the field, so that the screen never belongs to another name than it shows. @param {Event} event */
async function chooseAccount(event) {
  event.preventDefault();
  const person = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("person")).trim();
  if (person === "") return;
  const address = `#trade/${encodeURIComponent(person)}`;
  location.hash = address;
  const meant = await accountMeant(person).catch(() => person);
  if (meant !== person && location.hash === address) location.replace(`#trade/${encodeURIComponent(meant)}`);
}

function screen() {
  const { person, refusal, isAccountThere } = state;
  if (refusal !== "") return html`<p class="panel fault">The account of ${person} cannot be shown. ${refusal}</p>`;
  if (!isAccountThere) return html`<p class="empty">Reading the account of ${person}.</p>`;
  if (isStaffWithoutAccount()) return html`${scoreboard(person, shownRanking().value)} ${staffNote()}`;
  return html`${isContest() ? scoreboard(person, shownRanking().value) : ""} ${isUnused() ? "" : summary()}
  ${hasClosed() ? resultPanels() : tradingPanels()} ${news()} ${sections()}`;
}

/** Any account is ranked, so a contest's page must not lead those who run it to open one. */
const isStaffWithoutAccount = () =>
  isContest() && state.account === null && state.person === state.who?.user && state.who.role !== "trader";

const staffNote = () =>
  html`<section class="panel staff" aria-label="Account">
    <h2>${state.person}</h2>
    <p>
      You have no account, so you are not ranked with the traders.
      ${seesAllAccounts() ? html`To see a trader’s account, enter its name above${hasClassList() ? html`, or choose it under <a href="#class">Class</a>` : ""}.` : ""}
    </p>
  </section>`;

function summary() {
  const advice = mayDeposit()
    ? `Start with a deposit of play money. Then ${state.ticket.symbol ? "fill in" : "choose a stock for"} your order.`
    : "You can trade once an administrator has funded your account.";
  return html`<section class="panel summary ${state.account === null ? "unfunded" : ""}" aria-label="Account">
    <h2>${withRealName(state.person)}${mayTrade() ? "" : html` <small>read only</small>`}</h2>
    ${state.account === null && isContest() ? "" : totals()} ${mayDeposit() ? deposit() : ""}
    ${state.account === null && mayTrade() && !hasClosed() ? html`<p class="next">${advice}</p>` : ""}
  </section>`;
}

/** Whether a contest's trader has nothing yet but the cash to start with. */
function isUnused() {
  const { account } = state;
  if (!isContest() || hasClosed() || isAdministrator() || !mayTrade() || account === null) return false;
  return (
    account.holdings.length === 0 &&
    cents(account.cash) > 0 &&
    allOpenOrders().length === 0 &&
    Number(portfolio().value?.profitCents ?? 0) === 0
  );
}

function firstStep() {
  const begin = () => {
    change({ section: hasOpened() ? "order" : "watchlist" });
    requestAnimationFrame(() => document.forms.namedItem(hasOpened() ? "ticket" : "quote")?.symbol.focus());
  };
  const advice = html`Find a company by its name, or <a href="#market">browse the Market</a>.`;
  return html`<section class="panel first-step" aria-label="First step">
    <h2>Your play money, in USD <span id="total">${money(state.account?.cash ?? null)}</span></h2>
    <p>The highest return wins. ${hasOpened() ? advice : "Until trading opens, collect stocks on your watchlist."}</p>
    <button class="main" @click=${begin}>${hasOpened() ? "Buy your first stock" : "Look up a stock"}</button>
    ${mayDeposit() ? deposit() : ""}
  </section>`;
}

const tradingPanels = () =>
  html`<div class="columns">
    <div class="ordering">${mayTrade() ? ticket() : ""} ${latestFills()}</div>
    <div class="middle">${isUnused() ? firstStep() : [positions(), openOrders(), valueChart()]} ${activity()} ${mayTrade() ? allCommands() : ""}</div>
    <div class="market">${priceChart()} ${watchlist()}</div>
  </div>`;

/** Without today's prices, which would disagree with the final ranking. */
const resultPanels = () =>
  html`${positions()} ${allOpenOrders().length > 0 ? openOrders() : ""} ${valueChart()} ${activity()} ${isAdministrator() ? allCommands() : ""}`;

const sectionNames = () => ({
  portfolio: "Portfolio",
  ...(!hasClosed() && { order: mayTrade() ? "Order" : "Chart", watchlist: "Watchlist" }),
  activity: "Activity",
});

const shownSection = () => (state.section in sectionNames() ? state.section : "portfolio");

/** A narrow screen shows one section at a time. */
function sections() {
  const show = (/** @type {string} */ section) => {
    change({ section });
    scrollTo(0, 0);
  };
  return html`<div class="sections" role="group" aria-label="Sections">
    ${Object.entries(sectionNames()).map(([section, name]) => html`<button aria-pressed=${shownSection() === section} @click=${() => show(section)}>${name}</button>`)}
  </div>`;
}

const mayDeposit = () =>
  mayTrade() && (state.who?.role === "administrator" || (rules()?.deposits === "anyone" && !hasClosed()));

function deposit() {
  return html`<form name="add" @submit=${once(sendDeposit)}>
    <div class="pair">
      <input name="amount" aria-label="Amount to deposit" placeholder="Amount" inputmode="decimal" autocomplete="off" required>
      ${submit("Deposit", state.account === null ? "main" : "")}
    </div>
    <p class="fault" role="status">${state.said.add ?? ""}</p>
    ${outcome("add", !hasClosed())}
  </form>`;
}

/** @param {SubmitEvent} event */
async function sendDeposit(event) {
  const { amount, fault } = parseAmount(submitted(event).amount);
  say("add", fault);
  if (amount === "") return;
  /** @type {HTMLFormElement} */ (event.target).reset();
  // Only a transfer has an id, by which the Class tab can take it back.
  if (state.who?.isClosed) {
    /** @type {import("./call-types.js").MakeTransferRequestInput} */
    const request = { clientId: newRequestId(), type: "deposit", amountCents: cents(amount) };
    await call("MakeTransfer", state.person, request, "add", () => `${money(amount)} added.`);
  } else {
    await send({ command: "ADD", user: state.person, amount }, "add");
  }
}

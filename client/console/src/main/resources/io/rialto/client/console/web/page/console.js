// Puts the page together: what is heard, and which part is shown.
import { html, render } from "./lit-html.js";
import { isCounting, onRefusal, open } from "./account.js";
import { orders } from "./break.js";
import { cluster } from "./cluster.js";
import { HOME, follow, learn, place } from "./link.js";
import { changePassword, learnWho, logOut, personInAddress, seesAllAccounts } from "./log-in.js";
import { change, isOperator, state, whenChanged } from "./state.js";
import { trade } from "./trade.js";
import { users } from "./users.js";

const MINUTE = 60;
const AGAIN_MILLIS = 2_000;

/** A countdown is shown by whole seconds. */
const TICK_MILLIS = 250;

const COLOURS = 6;

const PARTS = new Map([["trade", trade], ["break", orders], ["password", changePassword], ["users", users]]);

const main = /** @type {HTMLElement} */ (document.getElementById("main"));
const header = /** @type {HTMLElement} */ (document.getElementById("header"));

/** @param {any} news @param {boolean} isFirst */
function heard(news, isFirst) {
  // Another console may know the viewer by another log-in, or by none.
  if (isFirst) void identify();
  const { frames, machines = [], events, playground, about } = news;
  learn(about.others);
  change({
    frames: (isFirst ? frames : [...state.frames, ...frames]).slice(-MINUTE),
    machines: [...state.machines, machines].slice(-MINUTE),
    events,
    playground,
    about,
    isLive: true,
  });
}

function choose() {
  const [view] = location.hash.slice(1).split("/");
  const person = personInAddress();
  change({ view });
  if (person !== "" && person !== state.person && (!state.who?.isClosed || seesAllAccounts())) open(person);
}

/** @param {string} view @param {string} name */
const tab = (view, name) =>
  html`<a href="#${view}" aria-current=${state.view.startsWith(view) && (view !== "" || state.view === "") ? "page" : "false"}>${name}</a>`;

function head() {
  const { about, isLive, who } = state;
  const colour = [...about.environment].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % COLOURS;
  const elsewhere = place() === HOME ? "" : html`<a href=${place()}>by another console</a>`;
  return html`
    <h1>Rialto</h1>
    ${about.environment === "" ? "" : html`<strong class="environment colour-${colour}">${about.environment}</strong>`}
    <nav aria-label="Parts">
      ${tab("", "Cluster")} ${tab("trade", "Trade")} ${isOperator() ? tab("break", state.playground ? "Break it" : "Orders") : ""}
      ${who?.isClosed && who.role === "administrator" ? tab("users", "Users") : ""}
    </nav>
    <p id="link" class=${isLive ? "" : "lost"} role="status">
      ${isLive ? html`live ${elsewhere}` : "The console does not answer: this is how things were. Trying again."}
    </p>
    ${who?.isClosed ? userMenu(who.user) : ""} ${outage()}
    ${about.isOpenToAll
      ? html`<p class="alarm" role="alert">Anybody who opens this page can do everything in this cluster.</p>`
      : ""}
  `;
}

/** @param {string} user empty for an anonymous visitor */
function userMenu(user) {
  if (user === "") return html`<a href="#trade">Log in</a>`;
  return html`<details class="menu">
    <summary>${user}</summary>
    <div class="panel"><a href="#password">Change password</a> <button class="plain" @click=${logOut}>Log out</button></div>
  </details>`;
}

function outage() {
  const now = state.frames.at(-1);
  if (now?.verdict.level === "trouble") {
    return html`<p id="outage" class="alarm" role="alert">No quorum: orders cannot be placed, and figures may be out of date.</p>`;
  }
  return now?.hasPrices === false
    ? html`<p id="outage" class="alarm" role="alert">No prices: market orders and quotes fail, and limit orders wait.</p>`
    : "";
}

function show() {
  render(head(), header);
  render((PARTS.get(state.view) ?? cluster)(), main);
  const [now] = state.frames.slice(-1);
  document.title = `${now === undefined || now.verdict.level === "good" ? "" : "▲ "}Rialto`;
}

async function identify() {
  try {
    await learnWho();
  } catch {
    setTimeout(identify, AGAIN_MILLIS);
  }
}

main.replaceChildren();
header.replaceChildren();
whenChanged(show);
onRefusal(() => void learnWho().catch(() => {}));
window.addEventListener("hashchange", choose);
choose();
// Before the socket: a login that the console knows does not compete with anonymous visitors for it.
void identify();
follow("/live", heard, () => change({ isLive: false }));
setInterval(() => isCounting() && change({}), TICK_MILLIS);

// Puts the page together: what is heard, and which part is shown.
import { render } from "./lit-html.js";
import { isCounting, onRefusal, open } from "./account.js";
import { header, title } from "./header.js";
import { follow, learn } from "./link.js";
import { learnWho, personInAddress, seesAllAccounts } from "./log-in.js";
import { addressNotice } from "./misdirected.js";
import { takeLoginLink } from "./login-link.js";
import { change, isTrading, state, whenChanged } from "./state.js";
import { currentView } from "./tabs.js";

const MINUTE = 60;
const AGAIN_MILLIS = 2_000;

/** A countdown is shown by whole seconds. */
const TICK_MILLIS = 250;

const main = /** @type {HTMLElement} */ (document.getElementById("main"));
const top = /** @type {HTMLElement} */ (document.getElementById("header"));

let isSocketOfUser = false;

/** @param {any} news @param {boolean} isFirst */
function heard(news, isFirst) {
  // Another console may know the viewer by another log-in, or by none.
  if (isFirst) void identify();
  const { frames, machines = [], events, playground, about } = news;
  learn(about.others);
  const wasTrading = isTrading();
  change({
    frames: (isFirst ? frames : [...state.frames, ...frames]).slice(-MINUTE),
    machines: [...state.machines, machines].slice(-MINUTE),
    events,
    playground,
    about,
    stateMachine: about.stateMachine ?? state.stateMachine,
    requestIdRetentionMillis: about.requestIdRetentionMillis ?? state.requestIdRetentionMillis,
    isLive: true,
  });
  if (isTrading() !== wasTrading) open(state.person);
}

/**
 * The Market's addresses name no account, so the browser's tab keeps the last one for a reload.
 *
 * @param {string} named by the address
 * @param {boolean} isRecalled
 */
function lastPerson(named, isRecalled) {
  try {
    if (named !== "") sessionStorage.setItem("person", named);
    return isRecalled ? (sessionStorage.getItem("person") ?? "") : named;
  } catch {
    return named;
  }
}

function choose() {
  takeLoginLink();
  const [view] = location.hash.slice(1).split("/");
  const person = lastPerson(personInAddress(), view === "market" && state.person === "");
  change({ view });
  if (person !== "" && person !== state.person && (!state.who?.isClosed || seesAllAccounts())) open(person);
}

function show() {
  const current = currentView();
  render(header(current.view), top);
  render([addressNotice(), current.show()], main);
  document.title = title();
}

const connect = () => follow("live", {}, heard, () => change({ isLive: false }));

async function identify() {
  try {
    await learnWho();
    // Once the console knows the login, a new socket counts for the user, and not for an address that a whole class may share.
    if (state.who?.user && !isSocketOfUser) {
      isSocketOfUser = true;
      disconnect();
      connect();
    }
  } catch {
    setTimeout(identify, AGAIN_MILLIS * (0.5 + Math.random()));
  }
}

main.replaceChildren();
top.replaceChildren();
whenChanged(show);
onRefusal(() => void learnWho().catch(() => {}));
window.addEventListener("hashchange", choose);
choose();
const disconnect = connect();
void identify();
setInterval(() => isCounting() && change({}), TICK_MILLIS);

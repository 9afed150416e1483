// Which tabs a visitor is offered, and what an address shows.
// Every user has Trade and Market, and Ranking if the rules allow it. Class, Users and Set up need an administrator and authentication,
// and Set up is a contest's first page until its steps are done. Cluster needs no login: a contest's traders have no tab for it, but can
// open #cluster. After the close, the Market is gone and Trade becomes Portfolio.
// A custom state machine has the tab of its service in the place of all that is about trading.
import { html } from "./lit-html.js";
import { mayBreak, operations } from "./break.js";
import { awaitsRules, mayQuery } from "./calls.js";
import { classTab } from "./class.js";
import { cluster } from "./cluster.js";
import { hasClosed, isContest } from "./contest.js";
import { changePassword, invitationInAddress, isAnonymous, join, logIn } from "./log-in.js";
import { hasLoginLink, loginLink } from "./login-link.js";
import { market } from "./market.js";
import { loggedInAlready } from "./misdirected.js";
import { ranking } from "./ranking.js";
import { rulesTab } from "./rules.js";
import { service, serviceName } from "./service.js";
import { needsSetup, offersSetup, setupTab } from "./setup.js";
import { seesRanking } from "./standings.js";
import { firstView, isAdministrator, isCustom, isOperator, isTrading, state } from "./state.js";
import { hasClassList } from "./students.js";
import { trade } from "./trade.js";
import { users } from "./users.js";

/** @typedef {{ view: string, show: () => unknown }} View */

const CONNECTING = { view: "", show: () => html`<p class="empty">Connecting…</p>` };

const isTrader = () => state.who?.role === "trader";

const isInTrouble = () => state.frames.at(-1)?.verdict.level === "trouble";

/** A trader's tabs depend on the rules. */
const awaitsPhase = () => isTrader() && (state.frames.length === 0 || awaitsRules()) && !isInTrouble();

/** It has another address after the close, so that a bookmark of Trade leads to the final ranking. */
const accountTab = () =>
  isTrader() && hasClosed()
    ? { view: "portfolio", name: "Portfolio", show: trade }
    : { view: "trade", name: isAnonymous() ? "Log in" : "Trade", show: trade };

const serviceTab = () =>
  isAnonymous()
    ? { view: "service", name: "Log in", show: logIn }
    : { view: "service", name: serviceName(), show: service };

/** @returns {(View & { name: string })[]} */
export const tabs = () =>
  [
    { ...serviceTab(), isOffered: isCustom() && state.who !== null },
    { ...accountTab(), isOffered: isTrading() },
    { view: "market", name: "Market", show: market, isOffered: !hasClosed() && mayQuery() },
    { view: "ranking", name: "Ranking", show: ranking, isOffered: isTrading() && seesRanking() },
    { view: "class", name: "Class", show: classTab, isOffered: hasClassList() },
    { view: "setup", name: "Set up", show: setupTab, isOffered: offersSetup() },
    { view: "rules", name: "Rules", show: rulesTab, isOffered: isTrading() && isAdministrator() },
    { view: "users", name: "Users", show: users, isOffered: isAdministrator() && state.who?.isClosed },
    { view: "cluster", name: "Cluster", show: cluster, isOffered: !awaitsPhase() && !(isTrader() && isContest()) },
    { view: "break", name: mayBreak() ? "Break it" : "Operations", show: operations, isOffered: isOperator() },
  ].filter(({ isOffered }) => isOffered);

/** @returns {View} the tab in the address if it is offered, else the visitor's first page */
export function currentView() {
  const { who, view } = state;
  if (hasLoginLink()) return { view: "", show: loginLink };
  if (view === "cluster") return { view, show: cluster };
  if (awaitsPhase() || (state.stateMachine === null && !isInTrouble())) return CONNECTING;
  const asked = tabs().find((tab) => tab.view === view);
  if (asked) return asked;
  if (invitationInAddress() !== "" && (who === null || isAnonymous())) return { view: "join", show: join };
  if (invitationInAddress() !== "" && who?.isClosed) return { view: "join", show: () => loggedInAlready("join") };
  if (view === "card" && isTrading() && who?.isClosed && !isAnonymous())
    return { view, show: () => loggedInAlready("use your card") };
  if (isAnonymous()) return { view: firstView(), show: logIn };
  if (who?.isClosed && view === "password") return { view, show: changePassword };
  if (isCustom() && who !== null) return serviceTab();
  if (!isTrading()) return isInTrouble() ? { view: "cluster", show: cluster } : CONNECTING;
  if (view === "market" && !hasClosed()) return { view, show: market };
  if (isTrader()) return hasClosed() && seesRanking() ? { view: "ranking", show: ranking } : accountTab();
  if (needsSetup() === null && !isInTrouble()) return CONNECTING;
  if (needsSetup()) return { view: "setup", show: setupTab };
  if (isAdministrator() && isContest()) return { view: "ranking", show: ranking };
  const isUndecided = who === null || (who.isClosed && isAdministrator() && awaitsRules());
  // While no node can identify the visitor, the cluster page says why.
  if (isUndecided && !isInTrouble()) return CONNECTING;
  return { view: "cluster", show: cluster };
}

// The header of every tab: navigation, price source, connection, user menu and banners.
// A banner says when the cluster has no quorum, when the last three requests for prices have failed, or when open orders are not checked.
import { html } from "./lit-html.js";
import { halts, rules } from "./calls.js";
import { repeat } from "./directives/repeat.js";
import { HOME, place } from "./link.js";
import { logOut } from "./log-out.js";
import { sourceName } from "./price-source.js";
import { serviceName } from "./service.js";
import { isAdministrator, isCustom, isTrading, state } from "./state.js";
import { tabs } from "./tabs.js";
import { droppedStocks } from "./warnings.js";

const COLOURS = 6;
const HALTS_NAMED_MAX = 3;

const contestName = () => rules()?.contestName ?? "";

const isTrader = () => state.who?.role === "trader";

/** Of the browser's tab. It warns a trader only of what the page has a banner for. */
export function title() {
  const level = state.frames.at(-1)?.verdict.level ?? "good";
  const warns = isTrader() ? level === "trouble" || priceOutage() !== "" : level !== "good";
  return `${warns ? "▲ " : ""}${isCustom() ? `${serviceName()} – Rialto` : contestName() || "Rialto"}`;
}

/** @param {string} current the view that is shown */
export function header(current) {
  const { about, who } = state;
  const colour = [...about.environment].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % COLOURS;
  return html`
    <div class="bar">
      <h1 class=${contestName() && "named"}>${contestName() || "Rialto"}</h1>
      ${about.environment === "" ? "" : html`<strong class="environment colour-${colour}">${about.environment}</strong>`}
      <nav aria-label="Tabs">
        ${repeat(
          tabs(),
          ({ view }) => view,
          ({ view, name }) => html`<a href="#${view}" aria-current=${view === current ? "page" : "false"}>${name}</a>`,
        )}
      </nav>
      <p id="source">${isTrading() ? sourceName() : ""}</p>
      ${connection()} ${who?.isClosed && who.user !== "" ? userMenu(who.user) : ""}
    </div>
    ${outage()} ${halted(current)} ${valuations()}
    ${about.isOpenToAll ? html`<p class="alarm" role="alert">Authentication is disabled: every visitor is an administrator.</p>` : ""}
  `;
}

function connection() {
  const now = state.frames.at(-1);
  let [kind, text] = ["", "live"];
  if (!state.isLive) [kind, text] = ["lost", now ? "offline" : "connecting"];
  else if (now?.verdict.level === "trouble") [kind, text] = ["down", "no quorum"];
  else if (priceOutage() !== "") [kind, text] = ["degraded", "degraded"];
  const elsewhere = state.isLive && place() !== HOME ? html`<a href=${place()}>via another console</a>` : "";
  return html`<p id="link" class=${kind} role="status">${text} ${elsewhere}</p>`;
}

/** @param {string} user */
function userMenu(user) {
  const close = (/** @type {Event} */ event) =>
    /** @type {Element} */ (event.target).closest("details")?.removeAttribute("open");
  return html`<details class="menu">
    <summary>${user}</summary>
    <div class="panel"><a href="#password" @click=${close}>Change password</a> <button @click=${logOut}>Log out</button></div>
  </details>`;
}

/** Tells an administrator that held symbols wait for the price budget. */
function valuations() {
  if (!isAdministrator() || !state.frames.at(-1)?.prices?.valuationsWaiting) return "";
  return html`<p id="valuations" class="alarm warning" role="status">Valuations are waiting for the price budget, so some prices are old.</p>`;
}

function priceOutage() {
  if (!isTrading()) return "";
  const now = state.frames.at(-1);
  const cause = now?.prices?.outageText ?? "";
  return (
    now?.prices?.uncheckedText ||
    (now?.hasPrices === false ? `No prices: quotes fail, and orders do not fill. ${cause}`.trim() : "")
  );
}

function outage() {
  const now = state.frames.at(-1);
  let text = priceOutage();
  if (now?.verdict.level === "trouble") {
    text = `No quorum: ${isTrading() ? "orders cannot be placed" : "commands cannot be applied"}, and figures may be out of date.`;
  }
  if (now && !state.isLive) text = "The console is unreachable, so figures may be out of date. Reconnecting…";
  return text === "" ? "" : html`<p id="outage" class="alarm" role="alert">${text}</p>`;
}

/** @param {string} current */
function halted(current) {
  const moved = (isAdministrator() ? halts() : []).filter(({ reason }) => reason === "move");
  return [
    stockBanner("halted", "A price move has halted", moved, "Enter a split, or resume trading.", current),
    stockBanner(
      "dropped",
      "The price source has dropped",
      droppedStocks(),
      "Settle what was renamed or delisted.",
      current,
    ),
  ];
}

/** @param {string} id @param {string} news @param {{ symbol: string }[]} stocks @param {string} advice @param {string} current */
function stockBanner(id, news, stocks, advice, current) {
  const symbols = stocks.map(({ symbol }) => symbol);
  if (symbols.length === 0) return "";
  const more = symbols.length > HALTS_NAMED_MAX ? ` and ${symbols.length - HALTS_NAMED_MAX} more` : "";
  return html`<p id=${id} class="alarm warning" role="alert">
    ${news} ${symbols.slice(0, HALTS_NAMED_MAX).join(", ")}${more}.
    ${current === "rules" ? advice : html`<a href="#rules">${advice}</a>`}
  </p>`;
}

// An account's history from its audit log: paged, and as CSV.
import { html } from "./lit-html.js";
import { logTime, mayTrade } from "./account.js";
import { money } from "./amounts.js";
import { Archived, auditLog, auditLogAddress } from "./audit-log.js";
import { download } from "./csv.js";
import { whole } from "./figures.js";
import { csv, priceOf } from "./ledger.js";
import { moment } from "./profit.js";
import { afterRendering, change, say, state } from "./state.js";
import { table } from "./table.js";

/** @typedef {import("./ledger.js").Entry} Entry */

const PAGE_ENTRIES = 8;
const FILLS_SHOWN = 4;
const NEWS_MILLIS = 8_000;

let pageNumber = 0;

async function exportCsv() {
  const log = auditLog();
  say("export", "Exporting…");
  try {
    const { entries, notice } = await log.all();
    download("activity.csv", csv(log.user, entries, notice));
  } catch (failure) {
    say(
      "export",
      `Nothing was exported. ${failure instanceof Archived ? failure.message : "The activity cannot be read now"}.`,
    );
    return;
  }
  say("export", "");
}

/** @param {Entry} entry */
function row(entry) {
  const { time, kind, symbol, shares, amount, detail } = entry;
  return [
    html`<span class=${kind.toLowerCase()}>${kind}</span> ${symbol}${detail ? html`<small>${detail}</small>` : ""}`,
    html`<span title=${new Date(time).toLocaleString("sv")}>${moment(time)}</span>`,
    shares ? whole(shares) : "",
    priceOf(entry),
    amount ? money(amount) : "",
  ];
}

/** @param {string} text @param {number} to @param {number} pages */
function turn(text, to, pages) {
  const show = () => {
    pageNumber = to;
    change({});
  };
  return html`<button ?disabled=${to < 0 || to >= pages} @click=${show}>${text}</button>`;
}

/** @param {Entry} entry */
function headline(entry) {
  const { kind, shares, symbol, detail } = entry;
  return html`<span class=${kind.toLowerCase()}>${kind}</span> ${shares ? whole(shares) : ""} ${symbol}
    ${priceOf(entry) ? `at ${priceOf(entry)}` : detail && `(${detail})`}`;
}

export function latestFills() {
  const fills = auditLog().entries.filter(priceOf).slice(-FILLS_SHOWN).reverse();
  if (fills.length === 0) return "";
  return html`<section class="panel fills" aria-labelledby="fills">
    <h2 id="fills">Latest fills</h2>
    <ol>${fills.map((fill) => html`<li>${headline(fill)}<small>${moment(fill.time)}, ${fill.detail}</small></li>`)}</ol>
  </section>`;
}

/** Announces how an order has just ended, wherever the page is scrolled to. */
export function news() {
  const ended = auditLog()
    .entries.slice(-PAGE_ENTRIES)
    .filter(({ endsOrder, time }) => endsOrder && logTime() - time < NEWS_MILLIS);
  return html`<div class="news" role="status">${ended.slice(-2).map((entry) => html`<p>${headline(entry)}</p>`)}</div>`;
}

export function activity() {
  // One entry beyond the page shows that there is an older page.
  afterRendering(() => auditLog().catchUp((pageNumber + 1) * PAGE_ENTRIES + 1));
  const { entries, trouble, notice, from } = auditLog();
  const pages = Math.max(1, Math.ceil(entries.length / PAGE_ENTRIES));
  pageNumber = Math.min(pageNumber, pages - 1);
  const end = entries.length - pageNumber * PAGE_ENTRIES;
  const rows = entries.slice(Math.max(0, end - PAGE_ENTRIES), end).reverse();
  return html`<section class="panel activity" aria-labelledby="activity">
    <h2 id="activity">Activity</h2>
    ${trouble ? html`<p class="caution">${trouble}</p>` : ""}
    <p class="faint" id="older" role="status">${notice}</p>
    ${table(["Event", "Time", "#Shares", "#Price", "#Amount"], rows, (entry) => entry, row, trouble ? "" : "Orders, fills and deposits appear here.")}
    ${
      state.account === null || !mayTrade()
        ? ""
        : html`<div class="buttons">
          ${
            pages === 1
              ? ""
              : html`${turn("Newer", pageNumber - 1, pages)} ${turn("Older", pageNumber + 1, pages)}
                <span class="faint">Page ${pageNumber + 1}${from > 0 ? "" : ` of ${pages}`}</span>`
          }
          <a href=${auditLogAddress(state.person)} download>Audit log</a>
          <button ?disabled=${trouble !== ""} @click=${exportCsv}>Export CSV</button>
          <span class="faint" role="status">${state.said.export ?? ""}</span>
        </div>`
    }
  </section>`;
}

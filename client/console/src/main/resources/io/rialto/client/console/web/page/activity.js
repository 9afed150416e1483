// An account's history from its audit log: paged, and as CSV.
import { html } from "./lit-html.js";
import { mayTrade } from "./account.js";
import { cents, money, moneyOfCents } from "./amounts.js";
import { whole } from "./figures.js";
import { ledger } from "./ledger.js";
import { place } from "./link.js";
import { change, state } from "./state.js";
import { table } from "./table.js";

/** @typedef {import("./ledger.js").Entry} Entry */

const PAGE_ENTRIES = 8;
const AGAIN_MILLIS = 3_000;
const READ_MILLIS = 30_000;

/** More XML than this at once would stall the page. */
const CHARACTERS_MAX = 30_000_000;

let isReading = false;
let pageNumber = 0;

const auditLog = () => `${place()}/audit-log.xml?user=${encodeURIComponent(state.person)}`;

/** Asking again would not help. */
class Unreadable extends Error {}

/** @param {string} address @returns {Promise<import("./ledger.js").AuditEvent[]>} */
async function eventsAt(address) {
  const response = await fetch(address, { credentials: "include", signal: AbortSignal.timeout(READ_MILLIS) });
  if (response.status === 403) throw new Unreadable("You may not see this account's activity.");
  if (!response.ok || response.body === null) throw new Error(response.statusText);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let xml = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    xml += part.value;
    if (xml.length > CHARACTERS_MAX) {
      await reader.cancel();
      throw new Unreadable("The activity is too long to show. Download the audit log.");
    }
  }
  const log = new DOMParser().parseFromString(xml, "application/xml");
  if (log.querySelector("parsererror")) throw new Error("the audit log was cut off");
  return [...log.documentElement.children].map((event) => ({
    ...Object.fromEntries([...event.children].map((field) => [field.tagName, field.textContent ?? ""])),
    tag: event.tagName,
  }));
}

/** Reads what was logged since the last time, if the account has changed. */
async function catchUp() {
  const book = ledger();
  const upTo = state.account?.logIndex ?? 0;
  if (isReading || upTo <= book.logIndex) return;
  isReading = true;
  let pauseMillis = 0;
  try {
    book.read(await eventsAt(`${auditLog()}&from=${book.logIndex + 1}&up-to=${upTo}`));
    Object.assign(book, { logIndex: upTo, trouble: "" });
  } catch (failure) {
    if (failure instanceof Unreadable) Object.assign(book, { logIndex: Infinity, trouble: failure.message });
    else book.trouble = "The latest activity cannot be read now.";
    pauseMillis = AGAIN_MILLIS;
  }
  setTimeout(() => {
    isReading = false;
    change({});
  }, pauseMillis);
}

/** @param {Entry} entry @returns {string} of a fill whose shares are known; else empty */
const priceOf = ({ kind, shares, amount }) =>
  shares > 0 && (kind === "Bought" || kind === "Sold") ? moneyOfCents(BigInt(cents(amount)) / BigInt(shares)) : "";

/** Spreadsheets run a cell that begins like a formula, even in quotes. @param {string} text */
const textCell = (text) => `"${text.replace(/^\s*[=+\-@]/u, "'$&").replaceAll('"', '""')}"`;

/** @param {string} user @param {Entry[]} entries */
export function csv(user, entries) {
  const lines = entries.map((entry) => {
    const { time, kind, symbol, shares, amount, detail } = entry;
    const figures = [shares || "", priceOf(entry).replaceAll(",", ""), amount];
    return [new Date(time).toISOString(), textCell(user), kind, textCell(symbol), ...figures, textCell(detail)].join(",");
  });
  return ["time,account,activity,symbol,shares,price,amount,detail", ...lines, ""].join("\r\n");
}

function exportCsv() {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([csv(state.person, ledger().entries)], { type: "text/csv" }));
  link.download = "activity.csv";
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), READ_MILLIS);
}

/** @param {Entry} entry */
function row(entry) {
  const { time, kind, symbol, shares, amount, detail } = entry;
  return [
    html`<span class=${kind.toLowerCase()}>${kind}</span> ${symbol}${detail ? html`<small>${detail}</small>` : ""}`,
    new Date(time).toLocaleString("sv"),
    shares ? whole(shares) : "–",
    priceOf(entry) || "–",
    amount ? money(amount) : "–",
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

export function activity() {
  void catchUp();
  const { entries, trouble } = ledger();
  const pages = Math.max(1, Math.ceil(entries.length / PAGE_ENTRIES));
  pageNumber = Math.min(pageNumber, pages - 1);
  const end = entries.length - pageNumber * PAGE_ENTRIES;
  const rows = entries.slice(Math.max(0, end - PAGE_ENTRIES), end).reverse().map(row);
  return html`<section class="panel activity" aria-labelledby="activity">
    <h2 id="activity">Activity</h2>
    ${trouble ? html`<p class="caution">${trouble}</p>` : ""}
    ${table(["Event", "Time", "#Shares", "#Price", "#Amount"], rows, trouble ? "" : "Deposits, fills and rejections appear here.")}
    ${state.account === null || !mayTrade()
      ? ""
      : html`<div class="buttons">
          ${pages === 1
            ? ""
            : html`${turn("Newer", pageNumber - 1, pages)} ${turn("Older", pageNumber + 1, pages)}
                <span class="faint">Page ${pageNumber + 1} of ${pages}</span>`}
          <a href=${auditLog()} download>Audit log</a>
          <button ?disabled=${trouble !== ""} @click=${exportCsv}>Export CSV</button>
        </div>`}
  </section>`;
}

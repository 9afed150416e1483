// Accounts by return, at one log index: now, or at the contest's close.
import { html } from "./lit-html.js";
import { hasTypedCalls, polled, query, rules } from "./calls.js";
import { closingProgress, newestClosing } from "./closing.js";
import { hasClosed, hours } from "./contest.js";
import { download } from "./csv.js";
import { clock, whole } from "./figures.js";
import { action } from "./gesture.js";
import { ask, place } from "./link.js";
import { seesAllAccounts } from "./log-in.js";
import { outcome } from "./orders.js";
import { amountOf, moment, percentOf, priceAge, signed } from "./profit.js";
import { change, isAdministrator, say, state } from "./state.js";
import { table } from "./table.js";
import { priceWarnings, readCurrentRanking } from "./warnings.js";

/**
 * @typedef {{ rank: string, portfolio: import("./portfolio.js").Portfolio, previousRank: string, profitChangeCents?: string }} RankedAccount
 * @typedef {{ accounts: RankedAccount[], logIndex: string, timeMillis: string, total: string, previousClosingMillis: string,
 *   warnings?: import("./warnings.js").PriceWarning[], warningsTotal: string, closing?: import("./closing.js").Closing }} RankingPage
 */

const RANKING_MILLIS = 5_000;
const FINAL_MILLIS = 60_000;
const PAGE_ACCOUNTS = 100;
const SHOWN_MAX = 1_000;

let limit = PAGE_ACCOUNTS;
let isExporting = false;

export const seesRanking = () =>
  hasTypedCalls() && (["viewer", "administrator"].includes(state.who?.role ?? "") || rules()?.ranking === "everyone");

/** All pages are of one log index. @param {boolean} final */
async function readRankingCsv(final) {
  let [text, after] = ["", ""];
  do {
    const page = await ask("ranking-csv", { after, final });
    [text, after] = [text + page.csv, page.next];
  } while (after !== "");
  return text;
}

/** @param {string} name of a file that the console serves */
async function readFile(name) {
  const response = await fetch(`${place()}/${name}`, { credentials: "include" });
  if (response.ok) return response.blob();
  throw new Error(response.headers.get("Content-Type")?.includes("json") ? (await response.json()).message : await response.text());
}

/** Nothing is saved unless all of it arrives. @param {string} name @param {(name: string) => Promise<string | Blob>} read */
async function exportCsv(name, read) {
  isExporting = true;
  say("ranking", "");
  try {
    download(name, await read(name));
  } catch (failure) {
    say("ranking", `Nothing was downloaded: ${failure instanceof Error ? failure.message : failure}`);
  }
  isExporting = false;
  change({});
}

/** In profit and in places. @param {RankedAccount} account */
function changeOf({ rank, previousRank, profitChangeCents }) {
  if (profitChangeCents === undefined) return "–";
  const places = rank === "0" || previousRank === "0" ? 0 : Number(previousRank) - Number(rank);
  const [kind, arrow, word] = places > 0 ? ["gain", "▲", "up"] : ["loss", "▼", "down"];
  const move = html`<span class=${kind} role="img" aria-label="${word} ${Math.abs(places)}">${arrow}${Math.abs(places)}</span>`;
  return html`${signed(profitChangeCents)} <span class="move">${places === 0 ? "" : move}</span>`;
}

/** @param {RankingPage} page */
const hasChange = (page) => Number(page.previousClosingMillis) > 0;

/** @param {RankedAccount} account @param {RankingPage} page */
function row(account, page) {
  const { rank, portfolio } = account;
  const { user, profitCents, grossDepositsCents, valueCents, netDepositsCents, priceTimeMillis } = portfolio;
  const name = seesAllAccounts() ? html`<a href="#trade/${encodeURIComponent(user)}">${user}</a>` : user;
  return [
    html`<span class="rank ${page.closing && rank === "1" ? "winner" : ""}">${rank === "0" ? "–" : rank}</span>`,
    html`${name} ${user === state.who?.user ? html`<span class="you">you</span>` : ""}`,
    percentOf(profitCents, grossDepositsCents),
    signed(profitCents),
    amountOf(valueCents),
    amountOf(netDepositsCents),
    ...(page.closing ? [] : [Number(priceTimeMillis) === 0 ? "" : priceAge(Number(page.timeMillis) - Number(priceTimeMillis))]),
    ...(hasChange(page) ? [changeOf(account)] : []),
  ];
}

/** @param {RankingPage} page */
function standings(page) {
  const { accounts, logIndex, timeMillis, total, closing } = page;
  const columns = ["Rank", "Account", "#Return", "#Profit", "#Value", "#Net deposits"];
  if (!closing) columns.push("#Prices");
  if (hasChange(page)) columns.push("#Change");
  const more = () => {
    limit += PAGE_ACCOUNTS;
    change({});
  };
  return html`${priceWarnings(page)}
    ${table(columns, accounts, ({ portfolio }) => portfolio.user, (account) => row(account, page), "No accounts yet.")}
    ${accounts.length < Number(total)
      ? html`<p class="buttons">
          The first ${whole(accounts.length)} of ${whole(Number(total))} accounts. The CSV has all.
          ${limit < SHOWN_MAX ? html`<button @click=${more}>Show more</button>` : ""}
        </p>`
      : ""}
    <p class="note">
      Return is profit divided by deposits. Amounts are in USD, as of ${(closing ? moment : clock)(Number(timeMillis))} (log index ${whole(Number(logIndex))}).
      ${hasChange(page) ? html`<span class="of-change">Change is in profit and places since the closing of ${moment(page.previousClosingMillis)}.</span>` : ""}
      ${accounts.some(({ rank }) => rank === "0") ? "An account has no rank while it has no known deposits, or a position without a price." : ""}
    </p>`;
}

/** @returns {{ value: RankingPage | null, fault: string, isFinal?: boolean, progress?: unknown }} */
function shownRanking() {
  const current = () => polled("ranking", RANKING_MILLIS, () => readCurrentRanking(limit), limit);
  if (!hasClosed()) return current();
  const { value, fault } = newestClosing();
  if (value === null && fault === "") return { value, fault };
  const page = value?.closing.final ? value : null;
  if (page?.closing.status !== "stored") return { ...current(), progress: closingProgress(page) };
  const read = () => query("GetRanking", { limit, final: true });
  return { ...polled(`final ${state.life} ${page.closing.number}`, FINAL_MILLIS, read, limit), isFinal: true };
}

/** @param {string} what */
const exportButton = (what) => action(`Download all ${what}`, () => exportCsv(`${what}.csv`, readFile), { isOff: isExporting });

export function ranking() {
  const { value, fault, isFinal = false, progress } = shownRanking();
  const save = () => exportCsv(isFinal ? "final-ranking.csv" : "ranking.csv", () => readRankingCsv(isFinal));
  const title = isFinal ? "Final ranking" : progress ? "Provisional ranking" : "Ranking";
  return html`<section class="panel ranking ${isFinal ? "final" : ""}" aria-labelledby="ranking">
    <div class="pair">
      <h2 id="ranking">${title} ${value && fault && !isFinal ? html`<small class="old">not current: ${fault}</small>` : ""}</h2>
      ${action("Download CSV", save, { isOff: isExporting || value === null })}
    </div>
    <div class="hours">
      <p id="hours">${hours()} ${isFinal ? "Later prices do not change this result." : ""}</p>
      ${isAdministrator() ? [exportButton("trades"), exportButton("holdings")] : ""}
    </div>
    <p class="fault" role="status">${state.said.ranking ?? ""}</p>
    ${progress} ${outcome("ranking", isFinal)}
    ${value ? standings(value) : html`<p class="empty">${fault ? `The ranking cannot be shown: ${fault}.` : "Reading the ranking…"}</p>`}
  </section>`;
}

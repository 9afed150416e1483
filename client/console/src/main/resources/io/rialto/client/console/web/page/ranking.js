// Accounts by return, at one log index: now, or at the contest's close.
import { html } from "./lit-html.js";
import { latestOutcome } from "./admin.js";
import { closingProgress } from "./closing.js";
import { hasClosed, now } from "./contest.js";
import { correctRanking } from "./correction.js";
import { download } from "./csv.js";
import { freshPrices } from "./exports.js";
import { clock, whole } from "./figures.js";
import { action } from "./gesture.js";
import { ask, httpRequest, place } from "./link.js";
import { seesAllAccounts } from "./log-in.js";
import { amountOf, moment, percentOf, priceAge, recentMoment, signed } from "./profit.js";
import { scoreboard } from "./scoreboard.js";
import { SHOWN_MAX, finalClosing, showMore, shownRanking, standingIn, storedClosing } from "./standings.js";
import { change, isAdministrator, say, state } from "./state.js";
import { table } from "./table.js";
import { priceWarnings } from "./warnings.js";
import { hasClassList, withRealName } from "./students.js";

/**
 * @typedef {import("./call-types.js").RankedAccount} RankedAccount
 * @typedef {import("./call-types.js").RankingPage} RankingPage
 */

const RANKING_MILLIS = 5_000;

/** By how much an account's oldest price may be older than the ranking's others, without a note. */
const BEHIND_MILLIS_MAX = 2 * 3_600_000;

let isExporting = false;

/** This tab gets projected, so real names show only after a click, and until it is left. */
let showsNames = false;
window.addEventListener("hashchange", () => (showsNames = false));

function toggleNames() {
  showsNames = !showsNames;
  change({});
}

/** @param {string} text */
const progress = (text) => say("ranking progress", text);

/** All pages are of one log index. @param {boolean} final */
async function readRankingCsv(final) {
  const minLogIndex = final ? "0" : (await freshPrices(progress)).minLogIndex;
  let [text, after] = ["", ""];
  do {
    const page = await ask("ranking-csv", { after, final, minLogIndex });
    [text, after] = [text + page.csv, page.next];
  } while (after !== "");
  return text;
}

/** @param {string} name of a file that the console serves */
async function readFile(name) {
  const isStale = name === "holdings.csv" && (await freshPrices(progress)).stale;
  const response = await httpRequest(`${place()}/${name}${isStale ? "?stale=true" : ""}`, {});
  if (response.ok) return response.blob();
  throw new Error(
    response.headers.get("Content-Type")?.includes("json") ? (await response.json()).message : await response.text(),
  );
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
  progress("");
}

/** In profit and in places. @param {RankedAccount} account */
function changeOf({ rank, baselineRank, baselineProfitChangeCents }) {
  if (baselineProfitChangeCents === undefined) return "–";
  const places = rank === "0" || baselineRank === "0" ? 0 : Number(baselineRank) - Number(rank);
  const [kind, arrow, word] = places > 0 ? ["gain", "▲", "up"] : ["loss", "▼", "down"];
  const move = html`<span class=${kind} role="img" aria-label="${word} ${Math.abs(places)}">${arrow}${Math.abs(places)}</span>`;
  return html`${signed(baselineProfitChangeCents)} <span class="move">${places === 0 ? "" : move}</span>`;
}

/** @param {RankingPage} page */
const hasChange = (page) => Number(page.baselineClosingMillis) > 0;

/** @param {RankedAccount} account @param {RankingPage} page @param {boolean} hasDeposits */
function row(account, page, hasDeposits) {
  const { rank, portfolio } = account;
  const { user, profitCents, grossDepositsCents, valueCents, netDepositsCents, priceTimeMillis } = portfolio;
  const name = seesAllAccounts()
    ? html`<a href="#trade/${encodeURIComponent(user)}">${showsNames ? withRealName(user) : user}</a>`
    : user;
  const isBehind =
    !page.closing &&
    Number(priceTimeMillis) > 0 &&
    Number(page.priceTimeMillis) - Number(priceTimeMillis) > BEHIND_MILLIS_MAX;
  return [
    html`<span class="rank ${page.closing ? `place-${rank}` : ""}">${rank === "0" ? "–" : rank}</span>`,
    html`${name} ${user === state.who?.user ? html`<span class="you">you</span>` : ""}`,
    percentOf(profitCents, grossDepositsCents),
    signed(profitCents),
    html`${amountOf(valueCents)}${isBehind ? html`<small>a price is ${priceAge(Number(page.timeMillis) - Number(priceTimeMillis))}</small>` : ""}`,
    ...(hasDeposits ? [amountOf(netDepositsCents)] : []),
    ...(hasChange(page) ? [changeOf(account)] : []),
  ];
}

/** @param {RankingPage} page */
function standings(page) {
  const { accounts, logIndex, timeMillis, total, closing } = page;
  const own = standingIn(state.who?.user ?? "", page);
  const rows = own && !accounts.includes(own) ? [...accounts, own] : accounts;
  // Net deposits are shown only if they differ between the ranked accounts.
  const hasDeposits =
    new Set(rows.filter(({ rank }) => rank !== "0").map(({ portfolio }) => portfolio.netDepositsCents)).size > 1;
  const columns = ["Rank", "Account", "#Return", "#Profit", "#Value"];
  if (hasDeposits) columns.push("#Net deposits");
  if (hasChange(page)) columns.push("#Change");
  const logPlace = seesAllAccounts() ? ` (log index ${whole(Number(logIndex))})` : "";
  return html`${priceWarnings(page)}
    ${table(
      columns,
      rows,
      ({ portfolio }) => portfolio.user,
      (account) => row(account, page, hasDeposits),
      "No accounts yet.",
    )}
    ${
      accounts.length < Number(total)
        ? html`<p class="buttons">
          The first ${whole(accounts.length)} of ${whole(Number(total))} accounts. The CSV has all.
          ${accounts.length < SHOWN_MAX ? html`<button @click=${showMore}>Show more</button>` : ""}
        </p>`
        : ""
    }
    <p class="note">
      Return is profit divided by deposits. Amounts are in USD, as of ${(closing ? moment : clock)(Number(timeMillis))}${logPlace}.
      ${closing ? "Later prices do not change this result." : ""}
      ${hasChange(page) ? html`<span class="of-change">Change is in profit and places since the closing of ${moment(page.baselineClosingMillis)}.</span>` : ""}
      ${accounts.some(({ rank }) => rank === "0") ? "An account has no rank while it has no known deposits, or a position without a price." : ""}
    </p>`;
}

/** @param {string} what */
const exportButton = (what) =>
  action(`Download all ${what}`, () => exportCsv(`${what}.csv`, readFile), { isOff: isExporting });

export function ranking() {
  const { value: page, fault } = shownRanking(RANKING_MILLIS);
  const isFinal = storedClosing() !== null;
  const isProvisional = hasClosed() && !isFinal && !finalClosing().isLoading;
  const save = () => exportCsv(isFinal ? "final-ranking.csv" : "ranking.csv", () => readRankingCsv(isFinal));
  const title = isFinal ? "Final ranking" : isProvisional ? "Provisional ranking" : "Ranking";
  const pricedAt = Number(page?.priceTimeMillis ?? 0);
  return html`<div class="standings">
    ${scoreboard(state.who?.user ?? "", page)} ${isProvisional ? closingProgress(finalClosing().page) : ""}
    <section class="panel ranking ${isFinal ? "final" : ""}" aria-labelledby="ranking">
      <div class="pair">
        <h2 id="ranking">${title} ${page && fault && !isFinal ? html`<small class="old">not current: ${fault}</small>` : ""}</h2>
        ${pricedAt > 0 ? html`<small id="priced-at">Prices at ${recentMoment(pricedAt, now())}</small>` : ""}
        ${hasClassList() ? action(showsNames ? "Hide names" : "Show names", toggleNames) : ""}
        ${isFinal && isAdministrator() ? action("Correct ranking", correctRanking) : ""}
      </div>
      ${page ? standings(page) : html`<p class="empty">${fault ? `The ranking cannot be shown: ${fault}.` : "Reading the ranking…"}</p>`}
      <p class="buttons downloads">
        ${action("Download CSV", save, { isOff: isExporting || page === null })} ${isAdministrator() ? [exportButton("trades"), exportButton("holdings")] : ""}
      </p>
      ${state.said["ranking progress"] ? html`<p class="note" role="status">${state.said["ranking progress"]}</p>` : ""}
      <p class="fault" role="status">${state.said.ranking ?? ""}</p>
    </section>
    ${latestOutcome()}
  </div>`;
}

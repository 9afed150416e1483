// Accounts by return, at one log index.
import { html } from "./lit-html.js";
import { hasTypedCalls, polled, query, rules } from "./calls.js";
import { download } from "./csv.js";
import { clock, whole } from "./figures.js";
import { action } from "./gesture.js";
import { ask } from "./link.js";
import { seesAllAccounts } from "./log-in.js";
import { amountOf, percentOf, priceAge, signed } from "./profit.js";
import { change, say, state } from "./state.js";
import { table } from "./table.js";

/**
 * @typedef {{ rank: string, portfolio: import("./portfolio.js").Portfolio }} RankedAccount
 * @typedef {{ accounts: RankedAccount[], logIndex: string, timeMillis: string, total: string }} RankingPage
 */

const RANKING_MILLIS = 5_000;
const PAGE_ACCOUNTS = 100;
const SHOWN_MAX = 1_000;

let limit = PAGE_ACCOUNTS;
let isExporting = false;

export const seesRanking = () =>
  hasTypedCalls() && (["viewer", "administrator"].includes(state.who?.role ?? "") || rules()?.ranking === "everyone");

/** All pages are of one log index, so nothing is saved unless each arrives. */
async function exportCsv() {
  isExporting = true;
  say("ranking", "");
  try {
    let [text, after] = ["", ""];
    do {
      const page = await ask("ranking-csv", { after });
      [text, after] = [text + page.csv, page.next];
    } while (after !== "");
    download("ranking.csv", text);
  } catch (failure) {
    say("ranking", `Nothing was downloaded: ${failure instanceof Error ? failure.message : failure}`);
  }
  isExporting = false;
  change({});
}

/** @param {RankedAccount} account @param {number} timeMillis of the ranking */
function row({ rank, portfolio }, timeMillis) {
  const { user, profitCents, grossDepositsCents, valueCents, netDepositsCents, priceTimeMillis } = portfolio;
  const name = seesAllAccounts() ? html`<a href="#trade/${encodeURIComponent(user)}">${user}</a>` : user;
  return [
    html`<span class="rank">${rank === "0" ? "–" : rank}</span>`,
    html`${name} ${user === state.who?.user ? html`<span class="you">you</span>` : ""}`,
    percentOf(profitCents, grossDepositsCents),
    signed(profitCents),
    amountOf(valueCents),
    amountOf(netDepositsCents),
    Number(priceTimeMillis) === 0 ? "" : priceAge(timeMillis - Number(priceTimeMillis)),
  ];
}

/** @param {RankingPage} page */
function standings({ accounts, logIndex, timeMillis, total }) {
  const columns = ["Rank", "Account", "#Return", "#Profit", "#Value", "#Net deposits", "#Prices"];
  const more = () => {
    limit += PAGE_ACCOUNTS;
    change({});
  };
  return html`${table(columns, accounts, ({ portfolio }) => portfolio.user, (account) => row(account, Number(timeMillis)), "No accounts yet.")}
    ${accounts.length < Number(total)
      ? html`<p class="buttons">
          The first ${whole(accounts.length)} of ${whole(Number(total))} accounts. The CSV has all.
          ${limit < SHOWN_MAX ? html`<button @click=${more}>Show more</button>` : ""}
        </p>`
      : ""}
    <p class="note">
      Return is profit divided by deposits. Amounts are in USD, as of ${clock(Number(timeMillis))} (log index ${whole(Number(logIndex))}).
      ${accounts.some(({ rank }) => rank === "0") ? "An account has no rank while it has no known deposits, or a position without a price." : ""}
    </p>`;
}

export function ranking() {
  const { value, fault } = polled("ranking", RANKING_MILLIS, () => query("GetRanking", { limit }), limit);
  return html`<section class="panel ranking" aria-labelledby="ranking">
    <div class="pair">
      <h2 id="ranking">Ranking ${value && fault ? html`<small class="old">not current: ${fault}</small>` : ""}</h2>
      ${action("Download CSV", exportCsv, { isOff: isExporting || value === null })}
    </div>
    <p class="fault" role="status">${state.said.ranking ?? ""}</p>
    ${value ? standings(value) : html`<p class="empty">${fault ? `The ranking cannot be shown: ${fault}.` : "Reading the ranking…"}</p>`}
  </section>`;
}

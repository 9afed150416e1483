// One account, live: what is there, what waits, and what was done last.
import { html } from "./lit-html.js";
import { cents, money, moneyOfCents } from "./amounts.js";
import { nameOf } from "./commands.js";
import { age, clock, whole } from "./figures.js";
import { follow } from "./link.js";
import { change, state } from "./state.js";

/**
 * @typedef {import("./state.js").Pending} Pending
 * @typedef {import("./state.js").Standing} Standing
 * @typedef {import("./state.js").Account} Account
 */

const MINUTE_MILLIS = 60_000;

/** The cluster tells its time each second: while it does not, its clock stands still. */
const HEARTBEAT_MILLIS = 1_500;

let unfollow = () => {};

/** Shows an account from now on. @param {string} person empty for none */
export function open(person) {
  unfollow();
  unfollow = () => {};
  change({ person, account: null, isAccountThere: false, refusal: "" });
  if (person !== "") {
    unfollow = follow(`/account?user=${encodeURIComponent(person)}`, heard, () => {});
  }
}

/** @param {any} news */
function heard(news) {
  if (news.refused) {
    change({ refusal: news.refused });
    return;
  }
  const quotes = news.beginsAnew ? new Map() : state.quotes;
  for (const { symbol, price, time, sourceTime } of news.quotes) {
    // The source's own time says how old a price is: Friday's close is fetched again all weekend.
    quotes.set(symbol, { price, time: sourceTime || time });
  }
  const [account] = news.accounts;
  change({
    quotes,
    isAccountThere: true,
    refusal: "",
    logTime: news.logTime,
    heardAt: performance.now(),
    ...(account || news.beginsAnew ? { account: account ?? null } : {}),
  });
}

/** The cluster's own time, by which a held price runs out. */
export function logTime() {
  return state.logTime + Math.min(HEARTBEAT_MILLIS, performance.now() - state.heardAt);
}

/** @param {Pending} order @returns {number} seconds, 0 if it is over */
export const secondsLeft = (order) => Math.max(0, Math.ceil((order.expiresAt - logTime()) / 1000));

/** Whether something on the page counts down. */
export function isCounting() {
  const { account } = state;
  return account !== null && account.pendingBuys.length + account.pendingSells.length > 0;
}

/**
 * Prices that ran out, unless they were used: the latest order of each side that nothing has followed.
 *
 * @param {Account} account
 * @returns {{ command: string, symbol: string, amount: string }[]}
 */
export function ranOut(account) {
  return ["BUY", "SELL"].flatMap((command) => {
    const isWaiting = (command === "BUY" ? account.pendingBuys : account.pendingSells).length > 0;
    const latest = account.transactions.find(
      (done) => done.result === "OK" && [command, `COMMIT_${command}`, `CANCEL_${command}`].includes(done.command),
    );
    const isOver = latest?.command === command && logTime() - latest.logTime > MINUTE_MILLIS;
    const isFresh = latest !== undefined && logTime() - latest.logTime < 5 * MINUTE_MILLIS;
    return !isWaiting && isOver && isFresh ? [{ command, symbol: latest.symbol, amount: latest.amount }] : [];
  });
}

/** @param {unknown} news what has just been done, between the money and the shares */
export function account(news) {
  const { account: now, isAccountThere, person, refusal } = state;
  if (refusal !== "") return html`<p class="fault">You may not see the account of ${person}.</p>`;
  if (!isAccountThere) return html`<p class="faint">Reading the account of ${person}.</p>`;
  if (now === null) {
    return html`<p>${person} has no account yet. It begins with the first money.</p>
      ${news}`;
  }
  return html`
    <dl class="service">
      <div><dt>Available</dt><dd id="available">${money(now.available)}</dd></div>
      <div><dt>Cash</dt><dd>${money(now.cash)}</dd></div>
      <div><dt>Set aside to buy later</dt><dd>${money(now.reserved)}</dd></div>
    </dl>
    ${news} ${holdings(now)} ${standing(now)} ${latest(now)}
  `;
}

/** @param {Account} now */
function holdings({ holdings: held }) {
  if (held.length === 0) return "";
  return html`<table class="holdings">
    <caption>Shares</caption>
    <thead>
      <tr>
        <th scope="col">Symbol</th>
        <th scope="col" class="number">Shares</th>
        <th scope="col" class="number">Last known price</th>
        <th scope="col" class="number">Worth</th>
      </tr>
    </thead>
    <tbody>
      ${held.map((holding) => {
        const quote = state.quotes.get(holding.symbol);
        const all = holding.shares + holding.reserved;
        return html`<tr>
          <th scope="row">${holding.symbol}</th>
          <td data-heading="Shares" class="number">
            ${whole(all)}<span class="faint">${holding.available < all ? `${whole(holding.available)} free` : ""}</span>
          </td>
          <td data-heading="Last known price" class="number">
            ${quote
              ? html`${money(quote.price)}<span class="faint">${age(logTime() - quote.time)} ago</span>`
              : "not known"}
          </td>
          <td data-heading="Worth" class="number">
            ${quote ? moneyOfCents(BigInt(all) * BigInt(cents(quote.price))) : "–"}
          </td>
        </tr>`;
      })}
    </tbody>
  </table>`;
}

/** Orders that wait for a price. @param {Account} now */
function standing({ buyTriggers, sellTriggers }) {
  /** @param {string} verb @param {string} way @returns {(order: Standing) => unknown} */
  const item = (verb, way) => (order) =>
    html`<li>
      ${verb} ${order.symbol} for ${money(order.amount)}
      ${order.trigger === null ? "once a price is set" : `once one costs ${money(order.trigger)} or ${way}`}
    </li>`;
  if (buyTriggers.length + sellTriggers.length === 0) return "";
  return html`<h3>Waiting for a price</h3>
    <ul>
      ${buyTriggers.map(item("Buys", "less"))} ${sellTriggers.map(item("Sells", "more"))}
    </ul>`;
}

/** @param {Account} now */
function latest({ transactions }) {
  return html`<details>
    <summary>Latest commands</summary>
    <ol class="events">
      ${transactions.map(
        ({ logTime: time, command, symbol, amount, result }) => html`<li>
          <time>${clock(time)}</time> ${nameOf(command)} ${symbol} ${amount === "0.00" ? "" : money(amount)}
          ${result === "OK" ? "" : html`<span class="faint">refused</span>`}
        </li>`,
      )}
    </ol>
  </details>`;
}

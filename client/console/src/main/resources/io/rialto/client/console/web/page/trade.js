// Where people trade: four forms, all sixteen commands, and beside them the account.
import { html } from "./lit-html.js";
import { account, logTime, open, ranOut, secondsLeft } from "./account.js";
import { cents, money, parseAmount } from "./amounts.js";
import { COMMANDS, nameOf, words } from "./commands.js";
import { age, whole } from "./figures.js";
import { place } from "./link.js";
import { logIn } from "./log-in.js";
import { send, showEvent } from "./orders.js";
import { change, clear, say, state, submitted, typing } from "./state.js";

/**
 * @typedef {import("./state.js").Pending} Pending
 * @typedef {import("./state.js").Sent} Sent
 */

export function trade() {
  const { who, person } = state;
  if (who === null) return html`<p class="faint">Asking the nodes who may trade.</p>`;
  if (who.isClosed && who.user === "") return logIn();
  return html`
    ${whose()}
    ${person === ""
      ? ""
      : html`<div class="sides">
          <section aria-label="Orders" class="forms">
            ${form("add", "Add money", html`${amountField()}`, "Add")}
            ${form("buy", "Buy", html`${symbolField()} ${amountField("For")}`, "Hold a price")}
            ${form("sell", "Sell", html`${symbolField()} ${amountField("For")}`, "Hold a price")}
            ${form("wait", "Wait for a price", waitFields(), "Place the order")} ${allCommands()}
          </section>
          <section aria-label="Account">
            <h2>${person}</h2>
            ${account(html`${held()} ${answers()}`)}
            <p><a href=${`${place()}/audit-log.xml?user=${encodeURIComponent(person)}`} download>Audit log of ${person}</a></p>
          </section>
        </div>`}
  `;
}

/** Whoever may act for others chooses for whom. */
function whose() {
  const { who, person } = state;
  if (who?.role !== "administrator") return "";
  return html`<form class="inline" @submit=${chooseAccount}>
    <label>Account of <input name="person" autocomplete="off" spellcheck="false" maxlength="64" .value=${person} required></label>
    <button>Open</button>
    ${person === "" ? html`<span class="faint">Any name will do: nobody has to log in here.</span>` : ""}
  </form>`;
}

/** @param {SubmitEvent} event */
function chooseAccount(event) {
  const { person } = submitted(event);
  location.hash = `trade/${encodeURIComponent(person)}`;
  open(person);
}

/**
 * @param {string} name
 * @param {string} title
 * @param {unknown} fields
 * @param {string} verb
 */
function form(name, title, fields, verb) {
  const { text, isPossible } = outlook(name, state.typed[name] ?? {});
  return html`<form name=${name} @input=${typing} @submit=${submit}>
    <h2>${title}</h2>
    <div class="fields">${fields} <button ?disabled=${!isPossible}>${verb}</button></div>
    <p class="hint ${isPossible ? "" : "fault"}" aria-live=${isPossible ? "off" : "polite"}>${text}</p>
  </form>`;
}

const amountField = (label = "Amount") =>
  html`<label>${label} <input name="amount" inputmode="decimal" autocomplete="off" size="10" required></label>`;

const symbolField = () =>
  html`<label>Symbol
    <input name="symbol" autocomplete="off" spellcheck="false" size="7" maxlength="20" required
      pattern="[A-Za-z0-9^][A-Za-z0-9.\\-:\\/^&amp;]*" title="A ticker, such as IBM">
  </label>`;

const waitFields = () =>
  html`<label>Side
      <select name="side"><option value="BUY">Buy</option><option value="SELL">Sell</option></select>
    </label>
    ${symbolField()} ${amountField("For")}
    <label>Once one costs <input name="price" inputmode="decimal" autocomplete="off" size="8" required></label>`;

/**
 * What will come of it, said while it is typed, with the figures.
 *
 * @param {string} name
 * @param {Record<string, string>} typed
 * @returns {{ text: string, isPossible: boolean }}
 */
function outlook(name, typed) {
  const possible = (text = "") => ({ text, isPossible: true });
  const impossible = (text = "") => ({ text, isPossible: false });
  const { amount, fault } = parseAmount(typed.amount ?? "");
  if (fault !== "") return impossible(fault);
  if (amount === "" || name === "add") return possible();
  const price = parseAmount(typed.price ?? "");
  if (price.fault !== "") return impossible(price.fault);

  const isBuying = name === "buy" || (name === "wait" && typed.side !== "SELL");
  const symbol = (typed.symbol ?? "").toUpperCase();
  const { account: mine, quotes } = state;
  if (mine === null) return impossible("There is no money yet: add some first.");
  if (isBuying && cents(amount) > cents(mine.available) && name === "buy") {
    return impossible(`${money(mine.available)} is available.`);
  }
  if (symbol === "") return possible();
  const free = mine.holdings.find((holding) => holding.symbol === symbol)?.available ?? 0;
  const isSellingNothing = !isBuying && free === 0 && !mine.sellTriggers.some((order) => order.symbol === symbol);
  if (isSellingNothing) return impossible(`You have no ${symbol} to sell.`);
  const quote = quotes.get(symbol);
  const at = name === "wait" ? price.amount : (quote?.price ?? "");
  if (at === "") return possible();
  const shares = Math.floor(cents(amount) / cents(at));
  const when = name === "wait" ? "" : `, the price of ${age(logTime() - (quote?.time ?? 0))} ago`;
  if (shares === 0) return possible(`Less than one ${symbol} at ${money(at)}${when}.`);
  const more = !isBuying && shares > free ? ` You have ${whole(free)}.` : "";
  return possible(`${whole(shares)} ${symbol} at ${money(at)}${when}.${more}`);
}

/** @param {SubmitEvent} event */
async function submit(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const { symbol = "", amount, price = "", side } = submitted(event);
  clear(form);
  const user = state.person;
  const order = { user, symbol, amount: parseAmount(amount).amount };
  if (form.name === "wait") {
    // The price is sent once the amount is known to stand.
    const placed = await send({ ...order, command: `SET_${side}_AMOUNT` });
    if (placed?.kind !== "done") return;
    await send({ user, symbol, amount: parseAmount(price).amount, command: `SET_${side}_TRIGGER` });
  } else {
    await send({ ...order, command: form.name.toUpperCase() });
  }
}

/** Prices that are held, with the time that is left: the latest of each side can be confirmed or dropped. */
function held() {
  const { account: mine } = state;
  if (mine === null) return "";
  return html`
    ${mine.pendingBuys.map((order, place) => heldOrder("BUY", order, place, mine.pendingBuys.length))}
    ${mine.pendingSells.map((order, place) => heldOrder("SELL", order, place, mine.pendingSells.length))}
    ${ranOut(mine).map(
      (order) => html`<p class="held over">
        The price for ${order.symbol} is over.
        <button @click=${() => send({ user: mine.user, ...order })}>Again</button>
      </p>`,
    )}
  `;
}

/** Orders that were confirmed or dropped: the account still shows them for a moment. @type {Set<string>} */
const used = new Set();

/**
 * Confirms or drops an order: by its id, or before storage format 6 the latest of its side.
 *
 * @param {string} key of the order
 * @param {string} command
 * @param {Pending} order
 */
async function use(key, command, { order }) {
  used.add(key);
  const answer = await send({ user: state.person, command, ...(order ? { order: String(order) } : {}) });
  if (answer?.kind !== "done") used.delete(key);
  change({});
}

/**
 * @param {"BUY" | "SELL"} side
 * @param {Pending} order
 * @param {number} place from 0, the latest first
 * @param {number} count of the orders of this side
 */
function heldOrder(side, order, place, count) {
  const left = secondsLeft(order);
  const user = state.person;
  const what = `${whole(order.shares)} ${order.symbol} at ${money(order.price)}, ${money(order.amount)} in all`;
  const key = `${state.person} ${side} ${count} ${order.expiresAt}`;
  const isUsed = used.has(key);
  const again = { user, command: side, symbol: order.symbol, amount: order.amount };
  return html`<p class="held">
    ${side === "BUY" ? "Buy" : "Sell"} ${what}
    <strong class="countdown">${left === 0 ? "over" : `${left} s`}</strong>
    ${place > 0
      ? ""
      : html`<button class="main" ?disabled=${left === 0 || isUsed} @click=${() => use(key, `COMMIT_${side}`, order)}>
            Confirm
          </button>
          ${left === 0
            ? html`<button @click=${() => send(again)}>Again</button>`
            : html`<button ?disabled=${isUsed} @click=${() => use(key, `CANCEL_${side}`, order)}>Drop</button>`}`}
  </p>`;
}

function answers() {
  return html`<ol class="answers" aria-live="polite">
    ${state.sent.filter(({ order }) => order.user === state.person || order.user === "").map(answerOf)}
  </ol>`;
}

/** @param {Sent} sent */
function answerOf({ id, order, answer, trouble, event }) {
  const logIndex = answer?.logIndex ?? 0;
  return html`<li class=${answer === null ? "waits" : answer.kind}>
    <span>${answer === null ? `${nameOf(order.command)}: ${trouble || "sent."}` : words(answer)}</span>
    ${logIndex === 0
      ? ""
      : html`<button class="plain" title="What the audit log says" @click=${() => showEvent(id, order.user, logIndex)}>
          log index ${whole(logIndex)}
        </button>`}
    ${answer?.command === "DUMPLOG" && answer.kind === "done" ? fileLink(order.user, logIndex) : ""}
    ${event === null
      ? ""
      : html`<dl class="event">
          ${event.map(([name, text]) => (text === "" ? html`<dt class="kind">${name}</dt>` : html`<dt>${name}</dt><dd>${text}</dd>`))}
        </dl>`}
  </li>`;
}

/** @param {string} user @param {number} logIndex */
const fileLink = (user, logIndex) =>
  html`<a href=${`${place()}/audit-log.xml?user=${encodeURIComponent(user)}&up-to=${logIndex}`} download>Save it</a>`;

function allCommands() {
  const chosen = state.typed.all?.command ?? COMMANDS[0].kind;
  const fields = COMMANDS.find(({ kind }) => kind === chosen)?.fields ?? [];
  const mayHaveAll = chosen === "DUMPLOG" && state.who?.role === "administrator";
  return html`<details>
    <summary>All commands</summary>
    <form name="all" @input=${typing} @submit=${submitAny}>
      <div class="fields">
        <label>Command
          <select name="command">
            ${COMMANDS.map(({ kind, name }) => html`<option value=${kind} ?selected=${kind === chosen}>${name}</option>`)}
          </select>
        </label>
        ${fields.includes("symbol") ? symbolField() : ""} ${fields.includes("amount") ? amountField() : ""}
        ${fields.includes("price")
          ? html`<label>Price of one <input name="price" inputmode="decimal" autocomplete="off" size="8" required></label>`
          : ""}
        ${mayHaveAll ? html`<label><input type="checkbox" name="everybody"> of everybody</label>` : ""}
        <button>Send</button>
      </div>
      <p class="hint fault" role="status">${state.said.all ?? ""}</p>
    </form>
  </details>`;
}

/** @param {SubmitEvent} event */
async function submitAny(event) {
  const { command, symbol = "", amount = "", price = "", everybody } = submitted(event);
  const figure = parseAmount(amount || price);
  say("all", figure.fault);
  if (figure.fault !== "") return;
  await send({
    command,
    user: everybody ? "" : state.person,
    symbol,
    amount: figure.amount,
    ...(command === "DUMPLOG" ? { filename: "audit-log.xml" } : {}),
  });
}

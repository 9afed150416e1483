// Each of the sixteen commands as it is, with what the audit log says of it.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { parseAmount } from "./amounts.js";
import { COMMANDS, nameOf, words } from "./commands.js";
import { whole } from "./figures.js";
import { once, submit } from "./gesture.js";
import { place } from "./link.js";
import { send, showEvent } from "./orders.js";
import { say, state, submitted, typing } from "./state.js";
import { typedSymbol } from "./stocks.js";

/** @typedef {import("./state.js").Sent} Sent */

const amountField = () =>
  html`<label>Amount <input name="amount" inputmode="decimal" autocomplete="off" size="10" required></label>`;

const symbolField = () =>
  html`<label>Symbol
    <input name="symbol" autocomplete="off" spellcheck="false" size="7" maxlength="20" required
      pattern="[$]?[A-Za-z0-9^][A-Za-z0-9.\\-:\\/^&amp;]*" title="A ticker, such as IBM">
  </label>`;

function answers() {
  return html`<ol class="answers" aria-live="polite">
    ${repeat(
      state.sent.filter(({ order, origin }) => origin === "all" && [state.person, ""].includes(order.user)),
      ({ id }) => id,
      answerOf,
    )}
  </ol>`;
}

/** @param {Sent} sent */
function answerOf({ id, order, answer, trouble, event }) {
  const logIndex = answer?.logIndex ?? 0;
  return html`<li class=${answer === null ? "waits" : answer.kind}>
    <span>${answer === null ? `${nameOf(order.command)}: ${trouble || "sent."}` : words(answer)}</span>
    ${
      logIndex === 0
        ? ""
        : html`<button class="plain" title="What the audit log says" @click=${() => showEvent(id, order.user, logIndex)}>
          log index ${whole(logIndex)}
        </button>`
    }
    ${answer?.command === "DUMPLOG" && answer.kind === "done" ? fileLink(order.user, logIndex) : ""}
    ${
      event === null
        ? ""
        : html`<dl class="event">
          ${event.map(([name, text]) => (text === "" ? html`<dt class="kind">${name}</dt>` : html`<dt>${name}</dt><dd>${text}</dd>`))}
        </dl>`
    }
  </li>`;
}

/** @param {string} user @param {number} logIndex */
const fileLink = (user, logIndex) =>
  html`<a href=${`${place()}/audit-log.xml?user=${encodeURIComponent(user)}&up-to=${logIndex}`} download>Save it</a>`;

export function allCommands() {
  const chosen = state.typed.all?.command ?? COMMANDS[0].kind;
  const fields = COMMANDS.find(({ kind }) => kind === chosen)?.fields ?? [];
  const mayHaveAll = chosen === "DUMPLOG" && state.who?.role === "administrator";
  return html`<details class="panel all-commands">
    <summary>All commands</summary>
    <form name="all" @input=${typing} @submit=${once(submitAny)}>
      <div class="fields">
        <label>Command
          <select name="command">
            ${COMMANDS.map(({ kind, name }) => html`<option value=${kind} ?selected=${kind === chosen}>${name}</option>`)}
          </select>
        </label>
        ${fields.includes("symbol") ? symbolField() : ""} ${fields.includes("amount") ? amountField() : ""}
        ${
          fields.includes("price")
            ? html`<label>Price of one <input name="price" inputmode="decimal" autocomplete="off" size="8" required></label>`
            : ""
        }
        ${mayHaveAll ? html`<label><input type="checkbox" name="everybody"> of everybody</label>` : ""}
        ${submit("Send")}
      </div>
      <p class="hint fault" role="status">${state.said.all ?? ""}</p>
    </form>
    ${answers()}
  </details>`;
}

/** @param {SubmitEvent} event */
async function submitAny(event) {
  const { command, symbol = "", amount = "", price = "", everybody } = submitted(event);
  const figure = parseAmount(amount || price);
  say("all", figure.fault);
  if (figure.fault !== "") return;
  /** @type {HTMLFormElement} */ (event.target).querySelectorAll("input").forEach((input) => {
    if (input.type === "text") input.value = "";
  });
  const file = command === "DUMPLOG" ? "audit-log.xml" : "";
  await send(
    {
      command,
      user: everybody ? "" : state.person,
      symbol: typedSymbol(symbol),
      amount: figure.amount,
      filename: file,
    },
    "all",
  );
}

// The administrators' Rules tab: settings, halts, splits, settlements and resets.
import { html } from "./lit-html.js";
import { ORIGIN, adminPage, field, panel, tell, when } from "./admin.js";
import { call, halts, polled, query } from "./calls.js";
import { confirmed } from "./dialog.js";
import { action, once, submit } from "./gesture.js";
import { accountMeant } from "./logins.js";
import { isSending, newRequestId } from "./orders.js";
import { MONEY, actor, settings } from "./settings.js";
import { submitted } from "./state.js";
import { typedSymbol } from "./stocks.js";
import { table } from "./table.js";
import { droppedStocks } from "./warnings.js";

/**
 * @typedef {import("./call-types.js").Halt} Halt
 * @typedef {import("./call-types.js").UnhaltedMove} UnhaltedMove
 * @typedef {import("./call-types.js").Action} Action
 * @typedef {(fields: Record<string, string>) => Promise<boolean>} Step true if it was done; throws for bad input
 */

const ACTIONS_SHOWN = 20;
const POLL_MILLIS = 2_000;
const REASONS = new Map([
  ["administrator", "by an administrator"],
  ["split", "split in progress"],
]);
const FINAL = html`<p class="caution">This cannot be undone.</p>`;

/** The client ids of actions whose outcome is unknown: entering one again must not run it twice. @type {Map<string, string>} */
const unsettled = new Map();

/** @param {string | number} count @param {string} noun */
const counted = (count, noun) => `${count} ${noun}${Number(count) === 1 ? "" : "s"}`;

/** @param {Action} begun */
function title({ type, user, symbol, newShares, oldShares, priceCents }) {
  if (type === "reset") return `Reset of ${user}`;
  return type === "split"
    ? `Split of ${symbol}, ${newShares}:${oldShares}`
    : `Settlement of ${symbol} at ${MONEY.write(priceCents)}`;
}

/** @param {UnhaltedMove} move */
const boughtAfter = ({ timeMillis, fromPriceCents, toPriceCents }) =>
  `Somebody bought after the move from ${MONEY.write(fromPriceCents)} to ${MONEY.write(toPriceCents)} at ${when(Number(timeMillis))}.`;

/** @param {UnhaltedMove | undefined} move */
const splitWarning = (move) =>
  move
    ? html`<p class="caution">${boughtAfter(move)} If that move was this split, cancel: their shares are new ones already.</p>`
    : "";

/**
 * @template {"SplitSymbol" | "SettleSymbol" | "ResetAccount"} M
 * @param {M} method
 * @param {string} user
 * @param {import("./call-types.js").Commands[M]["request"]} request
 */
async function begin(method, user, request) {
  const key = JSON.stringify([method, user, request]);
  const clientId = unsettled.get(key) ?? newRequestId();
  unsettled.set(key, clientId);
  const answer = await call(
    method,
    user,
    { ...request, clientId },
    ORIGIN,
    ({ action: begun }) =>
      `${title(begun)}: accepted.${begun.boughtAfterMove ? ` ${boughtAfter(begun.boughtAfterMove)}` : ""}`,
  );
  if (answer?.kind === "done" || answer?.kind === "rejected") unsettled.delete(key);
  return answer?.kind === "done";
}

/** @type {Step} */
async function split({ symbol, ratio, price }) {
  const parts = /^([1-9]\d{0,8}) ?: ?([1-9]\d{0,8})$/u.exec(ratio);
  if (!parts) throw new Error("Enter the ratio as new shares to old, such as 10:1, or 1:20 for a reverse split.");
  const [newShares, oldShares] = [Number(parts[1]), Number(parts[2])];
  const priceCents = MONEY.read(price || "0");
  const fractions = `Fractions are paid at ${priceCents === "0" ? "the latest price" : MONEY.write(priceCents)}.`;
  const move = (await query("GetSplitWarning", { symbol })).boughtAfterMove;
  const body = html`<p>
      Holders get <strong>${counted(newShares, "new share")} for ${counted(oldShares, "old share")}</strong>.
      ${newShares % oldShares === 0 ? "" : fractions} Open orders in ${symbol} are canceled.
    </p>${splitWarning(move)}${FINAL}`;
  if (
    !(await confirmed(
      `Split ${symbol} ${newShares}:${oldShares}?`,
      body,
      move ? "That move was no split: split" : "Split",
    ))
  )
    return false;
  return begin("SplitSymbol", actor(), {
    symbol,
    newShares,
    oldShares,
    priceCents,
    ...(move && { moveWasNoSplit: true }),
  });
}

/** @type {Step} */
async function settle({ symbol, price }) {
  const priceCents = MONEY.read(price);
  const body = html`<p>Every share is sold at that price, open orders are canceled, and ${symbol} stays halted.</p>${FINAL}`;
  if (!(await confirmed(`Settle ${symbol} at ${MONEY.write(priceCents)}?`, body, "Settle"))) return false;
  return begin("SettleSymbol", actor(), { symbol, priceCents });
}

/** @type {Step} */
async function reset(fields) {
  const user = await accountMeant(fields.user);
  const { startingCashCents } = await query("GetRules");
  const body = html`<p>Its holdings are removed, its orders are canceled, and its cash is set to ${MONEY.write(startingCashCents)}.</p>${FINAL}`;
  if (!(await confirmed(`Reset the account of ${user}?`, body, "Reset"))) return false;
  return begin("ResetAccount", user, {});
}

/** @type {Step} */
async function halt({ symbol }) {
  if (!(await confirmed(`Halt ${symbol}?`, "Until you resume it, nothing fills and new orders are rejected.", "Halt")))
    return false;
  return (await call("HaltSymbol", actor(), { symbol }, ORIGIN, () => `${symbol} is halted.`))?.kind === "done";
}

/** @param {Halt} halted */
async function resume({ symbol, reason, toPriceCents }) {
  tell("");
  const body = html`<p>Open orders can fill again.</p>
    ${reason === "move" ? html`<p class="caution">This accepts the price of ${MONEY.write(toPriceCents)}. If the stock has split, enter the split instead.</p>` : ""}`;
  if (await confirmed(`Resume ${symbol}?`, body, "Resume"))
    await call("ResumeSymbol", actor(), { symbol }, ORIGIN, () => `${symbol} trades again.`);
}

/** @param {string} name @param {string} verb @param {Step} step @param {unknown[]} fields */
function form(name, verb, step, ...fields) {
  const run = async (/** @type {SubmitEvent} */ event) => {
    const element = /** @type {HTMLFormElement} */ (event.target);
    const { symbol = "", ...typed } = submitted(event);
    tell("");
    try {
      if (await step({ ...typed, symbol: typedSymbol(symbol) })) element.reset();
    } catch (failure) {
      tell(failure);
    }
  };
  const isOff = isSending(ORIGIN);
  return html`<form name=${name} class="form-row" @submit=${once(run, isOff)}>${fields}${submit(verb, "", isOff)}</form>`;
}

/** @param {string} name of a form @param {string} symbol @param {string} next the field to fill in */
function prepare(name, symbol, next) {
  const element = /** @type {HTMLFormElement} */ (document.forms.namedItem(name));
  element.reset();
  element.symbol.value = symbol;
  element[next].focus();
}

const splitFields = () => [
  field("Ratio, new:old", "ratio", { placeholder: "10:1" }),
  field("Price for fractions", "price", { placeholder: "optional", isRequired: false }),
];

/** Uses the tab's form, or a dialog on a tab that has none. @param {string} symbol */
async function enterSplit(symbol) {
  if (document.forms.namedItem("split")) {
    prepare("split", symbol, "ratio");
    return;
  }
  tell("");
  const typed = await confirmed(`Enter the split of ${symbol}`, splitFields(), "Continue");
  if (typed) await split({ ...typed, symbol }).catch(tell);
}

/** @param {Halt[]} halted @param {(symbol: string) => unknown} otherAction */
export const haltTable = (halted, otherAction = () => "") =>
  table(
    ["Symbol", "Reason", "Since", "#Actions"],
    halted,
    ({ symbol }) => symbol,
    (each) => haltRow(each, otherAction(each.symbol)),
    "No symbol is halted.",
  );

/** @param {Halt} halted @param {unknown} otherAction */
function haltRow(halted, otherAction) {
  const { symbol, reason, sinceMillis, fromPriceCents, toPriceCents, actionId } = halted;
  const isOff = actionId !== "";
  return [
    symbol,
    reason === "move"
      ? `${MONEY.write(fromPriceCents)} → ${MONEY.write(toPriceCents)}`
      : (REASONS.get(reason) ?? reason),
    when(Number(sinceMillis)),
    html`${reason === "delisted" ? "" : action("Split", () => enterSplit(symbol), { isOff, label: `Split ${symbol}` })}
    ${action("Resume", () => resume(halted), { isOff, label: `Resume ${symbol}` })} ${otherAction}`,
  ];
}

function dropped() {
  const stocks = droppedStocks();
  const row = (/** @type {import("./call-types.js").PriceWarning} */ { symbol, priceCents = "0", priceTimeMillis }) => [
    symbol,
    MONEY.write(priceCents),
    when(Number(priceTimeMillis)),
    action("Settle", () => prepare("settle", symbol, "price"), { label: `Settle ${symbol}` }),
  ];
  if (stocks.length === 0) return "";
  return panel(
    "halts dropped",
    "Dropped by the price source",
    table(["Symbol", "Last price", "As of", "#Actions"], stocks, ({ symbol }) => symbol, row, ""),
  );
}

/** @param {Action} begun */
function actionRow(begun) {
  const { createdMillis, holdings, orders, cappedHoldings, status, reason } = begun;
  const capped = cappedHoldings === "0" ? "" : `, ${cappedHoldings} paid only up to the balance limit`;
  const effect = `${counted(holdings, "holding")} changed, ${counted(orders, "order")} canceled${capped}`;
  return [title(begun), when(Number(createdMillis)), reason.toLowerCase().replaceAll("_", " ") || effect, status];
}

export function rulesTab() {
  const { value, fault } = polled("actions", POLL_MILLIS, () => query("ListActions", { limit: ACTIONS_SHOWN }));
  return adminPage(html`
    <div class="halves">
      ${settings(fault)}
      <div class="stack">
        ${panel(
          "halts",
          "Halts",
          html`${haltTable(halts())}
          ${form("halt", "Halt", halt, field("Symbol to halt", "symbol"))}`,
        )}
        ${dropped()}
        ${panel(
          "new-action",
          "Split, settle or reset",
          html`${form("split", "Split", split, field("Symbol to split", "symbol"), splitFields())}
          ${form("settle", "Settle", settle, field("Delisted symbol", "symbol"), field("Price per share", "price"))}
          ${form("reset", "Reset", reset, field("Account to reset", "user"))}`,
        )}
      </div>
    </div>
    ${panel(
      "latest-actions",
      "Latest actions",
      table(
        ["Action", "Time", "Effect", "#Status"],
        value?.actions ?? [],
        ({ id }) => id,
        actionRow,
        value ? "No splits, settlements or resets yet." : fault || "Loading…",
      ),
    )}
  `);
}

// The sixteen commands, and what became of one, in the words of people who do not know them.
import { money } from "./amounts.js";
import { whole } from "./figures.js";

/** @typedef {import("./state.js").Answer} Answer */

/**
 * @typedef {"amount" | "price" | "symbol"} Field
 * @type {{ kind: string, name: string, fields: Field[] }[]}
 */
export const COMMANDS = [
  { kind: "ADD", name: "Add money", fields: ["amount"] },
  { kind: "QUOTE", name: "Ask for a price", fields: ["symbol"] },
  { kind: "BUY", name: "Buy: hold a price for a minute", fields: ["symbol", "amount"] },
  { kind: "COMMIT_BUY", name: "Confirm the latest purchase", fields: [] },
  { kind: "CANCEL_BUY", name: "Drop the latest purchase", fields: [] },
  { kind: "SELL", name: "Sell: hold a price for a minute", fields: ["symbol", "amount"] },
  { kind: "COMMIT_SELL", name: "Confirm the latest sale", fields: [] },
  { kind: "CANCEL_SELL", name: "Drop the latest sale", fields: [] },
  { kind: "SET_BUY_AMOUNT", name: "Set money aside to buy later", fields: ["symbol", "amount"] },
  { kind: "SET_BUY_TRIGGER", name: "Say at which price to buy", fields: ["symbol", "price"] },
  { kind: "CANCEL_SET_BUY", name: "Take back an order to buy later", fields: ["symbol"] },
  { kind: "SET_SELL_AMOUNT", name: "Say how much to sell later", fields: ["symbol", "amount"] },
  { kind: "SET_SELL_TRIGGER", name: "Say at which price to sell", fields: ["symbol", "price"] },
  { kind: "CANCEL_SET_SELL", name: "Take back an order to sell later", fields: ["symbol"] },
  { kind: "DUMPLOG", name: "Have the audit log as a file", fields: [] },
  { kind: "DISPLAY_SUMMARY", name: "Have it noted that you looked at your account", fields: [] },
];

const FILLS = "Its fill appears under Activity, at once if the price is there.";

/** @param {string} kind */
export const nameOf = (kind) => COMMANDS.find((command) => command.kind === kind)?.name ?? kind;

/** @param {Answer} answer @returns {string} what became of it */
export function words(answer) {
  if (answer.kind === "done")
    return (answer.text ?? done(answer)) + (answer.warning ? ` Warning: ${answer.warning}` : "");
  return answer.kind === "retry" ? `Nothing happened: ${answer.message.replace(/^[A-Z_]+: /u, "")}.` : refused(answer);
}

/** @param {Answer} answer */
function done({ command, symbol, shares, price, amount, sourceTime }) {
  const asOf = sourceTime ? ` The price is as of ${new Date(sourceTime).toLocaleString("en-GB")}.` : "";
  const order = `${whole(shares ?? 0)} ${symbol} at ${money(price)}, ${money(amount)} in all`;
  const size = shares ? `${whole(shares)} ${symbol}` : `${symbol} for ${money(amount)}`;
  switch (command) {
    case "ADD":
      return `${money(amount)} added.`;
    case "QUOTE":
      return `One ${symbol} costs ${money(price)}.${asOf}`;
    case "BUY":
    case "SELL":
      return `Held for a minute: ${order}. Confirm it, or drop it.${asOf}`;
    case "COMMIT_BUY":
      return `Bought ${order}.`;
    case "COMMIT_SELL":
      return `Sold ${order}.`;
    case "CANCEL_BUY":
    case "CANCEL_SELL":
      return `Canceled: ${order}.`;
    case "SET_BUY_AMOUNT":
      return price
        ? `Order placed: buy ${size} at ${money(price)} or less. ${FILLS}`
        : `${money(amount)} set aside to buy ${symbol}.`;
    case "SET_BUY_TRIGGER":
      return `Buys ${symbol} once one costs ${money(amount)} or less. ${FILLS}`;
    case "SET_SELL_AMOUNT":
      return price
        ? `Order placed: sell ${size} at ${money(price)} or more. ${FILLS}`
        : `${money(amount)} worth of ${symbol} are to be sold.`;
    case "SET_SELL_TRIGGER":
      return `Sells ${whole(shares ?? 0)} ${symbol} once one costs ${money(amount)} or more. ${FILLS}`;
    case "CANCEL_SET_BUY":
    case "CANCEL_SET_SELL":
      return `The order for ${symbol} is canceled.`;
    case "DUMPLOG":
      return "The audit log up to here is yours to keep.";
    default:
      return "Noted in the audit log.";
  }
}

/** @param {Answer} answer */
function refused({ command, name, detail, needed, available, symbol, user, message }) {
  if (detail || !command) return `Rejected: ${message.replace(/^([A-Z]+_[A-Z_]+: )+/u, "")}.`;
  switch (name) {
    case "INSUFFICIENT_FUNDS":
      return `That takes ${money(needed)}, and ${money(available)} is there.`;
    case "INSUFFICIENT_SHARES":
      return `That takes ${whole(Number(needed))} ${symbol}, and ${whole(Number(available))} are there.`;
    case "LESS_THAN_ONE_SHARE":
      return `Rejected: ${message.replace(`${name}: `, "").replace("one share", () => `one ${symbol?.toUpperCase() ?? "share"}`)}.`;
    case "BALANCE_LIMIT":
    case "SHARES_LIMIT":
      return "An account holds no more than that.";
    case "NO_PENDING_BUY":
      return "Nothing was done: the buy order has expired, or was already confirmed or canceled.";
    case "NO_PENDING_SELL":
      return "Nothing was done: the sell order has expired, or was already confirmed or canceled.";
    case "NO_BUY_AMOUNT":
      return `No money is set aside to buy ${symbol}.`;
    case "NO_SELL_AMOUNT":
      return `Nothing of ${symbol} is to be sold later.`;
    case "UNKNOWN_USER":
      return `${user} has no account yet: it begins with the first money.`;
    case "PERMISSION_DENIED":
      return `You may not do that for ${user === null ? "everybody" : user}.`;
    case "NOT_LOGGED_IN":
      return "Your login has ended. Log in again.";
    default:
      return message === "" ? "That is not possible." : message;
  }
}

// Amounts of money as people type them: 1,000.50, $20, 1 000,50. Within the page they are texts like 1000.50, or cents.

/** Written once: the trading rules know no more. */
const CENTS_MAX = 1_000_000_000_000;

/**
 * @param {string} typed
 * @returns {{ amount: string, fault: string }} the amount as the service takes it, or why it is none
 */
export function parseAmount(typed) {
  const spaced = typed
    .trim()
    .replace(/^[$€£]|[$€£]$/gu, "")
    .trim();
  if (/[\s'’_]/u.test(spaced) && !/^-?[1-9]\d{0,2}(?:[\s'’_]\d{3})+(?:[.,]\d{0,2})?$/u.test(spaced)) {
    return fault("Digits are grouped in threes. Write an amount as 1,000.50.");
  }
  const bare = spaced.replace(/[\s'’_]|[.,]$/gu, "");
  if (bare === "") return fault("");
  if (bare.startsWith("-")) return fault("An amount is more than nothing.");
  if (!/^\d*(?:[.,]\d+)*$/u.test(bare)) return fault("Write an amount as 1,000.50.");
  const marks = bare.replace(/\d/gu, "");
  const last = marks.slice(-1);
  const decimals = bare.slice(bare.lastIndexOf(last) + 1);
  // One mark alone that is followed by three digits: a comma groups them, a point may mean either.
  const isPoint = last !== "" && marks.indexOf(last) === marks.length - 1 && !(marks === "," && decimals.length === 3);
  if (marks === "." && decimals.length === 3 && /^[1-9]/u.test(bare)) {
    return fault(`Write ${bare.replace(".", "")}, or ${bare.slice(0, -1)}.`);
  }
  const whole = isPoint ? bare.slice(0, bare.lastIndexOf(last)) : bare;
  if (isPoint && decimals.length > 2) return fault("There is nothing smaller than a cent.");
  const groups = whole.split(/[.,]/u);
  const areGroups = groups.length === 1 || /^[1-9]\d{0,2}$/u.test(groups[0]);
  if (!areGroups || groups.slice(1).some((group) => group.length !== 3) || (isPoint && whole.includes(last))) {
    return fault("Write an amount as 1,000.50.");
  }
  const amount = `${groups.join("").replace(/^0+(?=\d)/u, "") || "0"}${isPoint ? `.${decimals}` : ""}`;
  const size = cents(amount);
  if (size === 0) return fault("An amount is more than nothing.");
  if (size > CENTS_MAX) return fault("At most 10,000,000,000.00 at a time.");
  return { amount, fault: "" };
}

/** @param {string} why */
const fault = (why) => ({ amount: "", fault: why });

/** @param {string} amount as the service writes it, 1000.5 */
export function cents(amount) {
  const [whole, decimals = ""] = amount.split(".");
  return Number(whole) * 100 + Number(decimals.padEnd(2, "0"));
}

/** @param {string | number | null} amount as the service writes it */
export function money(amount) {
  if (amount === null) return "–";
  const [whole, decimals = ""] = String(amount).split(".");
  return `${whole.replace(/\B(?=(\d{3})+$)/gu, ",")}.${decimals.padEnd(2, "0")}`;
}

/** @param {bigint} size in cents */
export function moneyOfCents(size) {
  const digits = String(size).padStart(3, "0");
  return money(`${digits.slice(0, -2)}.${digits.slice(-2)}`);
}

import assert from "node:assert/strict";
import { test } from "node:test";
import { cents, parseAmount } from "#page/amounts.js";

let seed = 28;
const random = (below) => (seed = (seed * 48271) % 2147483647) % below;

test("amounts are read as people type them", () => {
  const styles = [
    [",", "."],
    [" ", ","],
    ["'", "."],
    [".", ","],
    ["", "."],
    ["", ","],
  ];
  for (let run = 0; run < 5000; run++) {
    const size = 1 + random(10 ** (1 + random(9)));
    const [group, point] = styles[random(styles.length)];
    const whole = String(Math.floor(size / 100)).replace(/\B(?=(\d{3})+$)/gu, group);
    const typed = `${["", "$"][random(2)]}${whole}${point}${String(size % 100).padStart(2, "0")}`;
    assert.equal(cents(parseAmount(typed).amount), size, typed);
  }
});

test("any text gives a well-formed amount without a fault, or none", () => {
  for (let run = 0; run < 5000; run++) {
    const noise = Array.from({ length: random(9) }, () => "0123,.$ -e'"[random(11)]).join("");
    const { amount, fault } = parseAmount(noise);
    assert.match(amount, /^(?:\d+(?:\.\d{1,2})?)?$/u, noise);
    assert.ok(amount === "" || fault === "", noise);
  }
});

test("what could mean two things is no amount", () => {
  const amountsOf = (...typed) => typed.map((text) => parseAmount(text).amount);
  assert.deepEqual(amountsOf("1,000", "1.50", "5.", ".5", "1 250"), ["1000", "1.50", "5", "0.5", "1250"]);
  assert.deepEqual(amountsOf("1.000", "0,500", "1,00,0", "two", "12 50"), ["", "", "", "", ""]);
});

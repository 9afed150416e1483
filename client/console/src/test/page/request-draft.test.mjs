import assert from "node:assert/strict";
import { test } from "node:test";
import { fieldOf, newDraft, valueOf } from "#page/request-draft.js";

const type = (kind, name = kind) => ({ kind, name });
const field = (name, label, kind, more = {}) => ({ name, jsonName: name, label, type: type(kind), ...more });
const typed = (text) => ({ ...newDraft(), text });
const scalar = (kind, text) => valueOf(typed(text), type(kind), { messages: {}, enums: {} });
const request = (draft, ...fields) =>
  valueOf(draft, type("message", "M"), { messages: { M: fields }, enums: { enum: ["A", "B"] } });

function entry(key, value) {
  const item = newDraft();
  item.fields.set("key", typed(key)).set("value", typed(value));
  return item;
}

test("a whole number keeps every digit up to the ends of its range, and no further", () => {
  const ranges = {
    int32: [-(2n ** 31n), 2n ** 31n - 1n],
    uint32: [0n, 2n ** 32n - 1n],
    int64: [-(2n ** 63n), 2n ** 63n - 1n],
    uint64: [0n, 2n ** 64n - 1n],
  };
  for (const [kind, [least, most]] of Object.entries(ranges)) {
    for (const end of [least, most]) assert.equal(scalar(kind, ` ${end} `), String(end));
    for (const text of [least - 1n, most + 1n, "", "1.0", "1e3", "0x10", "1,000"]) {
      assert.throws(() => scalar(kind, String(text)), {
        message: `The request: enter a whole number from ${least} to ${most}.`,
      });
    }
  }
});

test("each other kind takes its own JSON form, and names it for anything else", () => {
  const cases = [
    ["double", ["1.5", "-.5e-3", "NaN", "-Infinity"], ["", "1,5", "one"]],
    ["bytes", ["", "aGk=", "aGk", "-_8="], ["a", "aGk==", "hi there"]],
    ["timestamp", ["2030-01-31T09:30:00.000000001+01:00"], ["2030-01-31", "2030-01-31T09:30:00"]],
    ["duration", ["-1.5s"], ["1.5", "5m"]],
    ["fieldMask", ["", "a.b,c"], ["a, b"]],
  ];
  for (const [kind, good, bad] of cases) {
    for (const text of good) assert.equal(scalar(kind, text), text);
    for (const text of bad) assert.throws(() => scalar(kind, text), /: enter /u, `${kind} ${text}`);
  }
});

test("free JSON is refused if it would lose digits", () => {
  assert.deepEqual(scalar("json", '{"n": ["9007199254740993", 1.5]}'), { n: ["9007199254740993", 1.5] });
  assert.throws(() => scalar("json", '{"n": [9007199254740993]}'), /in quotes/u);
  assert.throws(() => scalar("json", "{"), /enter JSON/u);
});

test("a blank field is left out unless it has presence and is set", () => {
  const fields = [
    field("a", "implicit", "int32"),
    field("b", "optional", "string"),
    field("c", "optional", "bool"),
    field("d", "optional", "enum"),
    field("e", "repeated", "string"),
  ];
  const draft = newDraft();
  assert.deepEqual(request(draft, ...fields), {});

  for (const { name } of fields) fieldOf(draft, name);

  assert.deepEqual(request(draft, ...fields), { b: "", c: false, d: "A" });
});

test("a required field must be set", () => {
  assert.throws(() => request(newDraft(), field("a", "required", "string")), {
    message: "a: set this field, which is required.",
  });
});

test("of fields that a new jar has put into one oneof, only the one that is shown is sent", () => {
  const draft = newDraft();
  draft.fields.set("b", typed("second")).set("a", typed("first"));

  assert.deepEqual(request(draft, ...["a", "b"].map((name) => field(name, "optional", "string", { oneof: "x" }))), {
    a: "first",
  });
});

test("a map refuses a key that it has in another spelling, and a fault names its place", () => {
  const map = field("m", "map", "int32", { key: type("int64") });
  const draft = newDraft();
  const { items } = fieldOf(draft, "m");
  items.push(entry("7", "1"), entry("007", "2"));
  assert.throws(() => request(draft, map), { message: "m 2.key: an earlier entry has that key." });

  items[1] = entry("8", "two");
  assert.throws(() => request(draft, map), /m 2\.value: enter a whole number/u);

  items[1] = entry("8", "2");
  assert.deepEqual(request(draft, map), { m: { 7: "1", 8: "2" } });
});

// What stands in the form of a custom method, and the request that it makes, in Protocol Buffers' JSON. It knows no DOM.

/**
 * As ServiceForms.java serves them. An implicit field has no presence: its default value is the same as none.
 *
 * @typedef {{ kind: string, name: string }} Type
 * @typedef {{ name: string, jsonName: string, label: "implicit" | "optional" | "required" | "repeated" | "map",
 *   type: Type, key?: Type, oneof?: string }} Field
 * @typedef {{ name: string, isQuery: boolean, request: Type, reply: Type }} Method
 * @typedef {{ digest: string, depthMax: number, replyValuesMax: number, methods: Method[],
 *   messages: Record<string, Field[]>, enums: Record<string, string[]> }} Schema
 */

/**
 * A draft has no type, so what was typed outlasts a change of the jar, and is judged by the new schema.
 *
 * @typedef {object} Draft
 * @property {string} text of a single value
 * @property {Map<string, Draft>} fields of a message, by name; one with presence is set if it is here
 * @property {Draft[]} items of a list or a map; a map's have the fields key and value
 */

/** @returns {Draft} */
export const newDraft = () => ({ text: "", fields: new Map(), items: [] });

/** Sets the field if it is not set. @param {Draft} message @param {string} name */
export function fieldOf(message, name) {
  const field = message.fields.get(name) ?? newDraft();
  message.fields.set(name, field);
  return field;
}

/** @param {Field} field */
export const isList = ({ label }) => label === "repeated" || label === "map";

/** @param {Draft} message @param {Field[]} fields @param {string} oneof */
export const chosenOf = (message, fields, oneof) =>
  fields.find((field) => field.oneof === oneof && message.fields.has(field.name));

/** @param {Type} type @param {Schema} schema @returns {string[] | null} null unless its value is chosen from a list */
export function choicesOf({ kind, name }, schema) {
  if (kind === "enum") return schema.enums[name];
  return kind === "bool" ? ["false", "true"] : null;
}

/** @param {Draft} draft @param {string[]} choices */
export const choiceOf = ({ text }, choices) => (choices.includes(text) ? text : choices[0]);

/** A value that does not fit its type. */
export class Unfit extends Error {
  /** @param {string} path @param {string} advice */
  constructor(path, advice) {
    super(`${path || "The request"}: ${advice}.`);
  }
}

const RANGES = new Map([
  ["int32", [-(2n ** 31n), 2n ** 31n - 1n]],
  ["uint32", [0n, 2n ** 32n - 1n]],
  ["int64", [-(2n ** 63n), 2n ** 63n - 1n]],
  ["uint64", [0n, 2n ** 64n - 1n]],
]);

const DECIMAL = /^(?:-?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|NaN|-?Infinity)$/u;

/** The kinds that are sent as they are typed. @type {Map<string, [RegExp, string]>} */
const PATTERNS = new Map([
  ["float", [DECIMAL, "a number such as 1.5"]],
  ["double", [DECIMAL, "a number such as 1.5"]],
  ["bytes", [/^(?:[\w+/-]{4})*(?:[\w+/-]{2}(?:==)?|[\w+/-]{3}=?)?$/u, "Base64, such as aGk="]],
  [
    "timestamp",
    [/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/u, "a time such as 2030-01-31T09:30:00Z"],
  ],
  ["duration", [/^-?\d+(?:\.\d{1,9})?s$/u, "seconds, such as 1.5s"]],
  ["fieldMask", [/^(?:[\w.]+(?:,[\w.]+)*)?$/u, "paths with commas between them"]],
]);

/** @param {string} text @param {string} path @returns {unknown} */
function jsonOf(text, path) {
  try {
    return JSON.parse(text, (_, value) => {
      if (typeof value !== "number" || Math.abs(value) <= Number.MAX_SAFE_INTEGER) return value;
      throw new Unfit(path, "put a number above 2^53 in quotes, or it would lose digits");
    });
  } catch (failure) {
    throw failure instanceof Unfit ? failure : new Unfit(path, "enter JSON");
  }
}

/** Numbers stay text, so that none is rounded on its way. @param {string} typed @param {string} kind @param {string} path */
function scalarOf(typed, kind, path) {
  const text = typed.trim();
  const [least, most] = RANGES.get(kind) ?? [];
  if (most !== undefined) {
    if (/^-?\d+$/u.test(text) && BigInt(text) >= least && BigInt(text) <= most) return String(BigInt(text));
    throw new Unfit(path, `enter a whole number from ${least} to ${most}`);
  }
  const [pattern, example] = PATTERNS.get(kind) ?? [];
  if (pattern === undefined) return kind === "json" ? jsonOf(text, path) : typed;
  if (pattern.test(text)) return text;
  throw new Unfit(path, `enter ${example}`);
}

/**
 * @param {Draft} draft
 * @param {Type} type
 * @param {Schema} schema
 * @param {string} path where the value is in the request
 * @returns {unknown} throws Unfit
 */
export function valueOf(draft, type, schema, path = "") {
  const choices = choicesOf(type, schema);
  if (choices) return type.kind === "bool" ? draft.text === "true" : choiceOf(draft, choices);
  if (type.kind !== "message") return scalarOf(draft.text, type.kind, path);
  const fields = schema.messages[type.name];
  const within = (/** @type {Field} */ { name }) => (path ? `${path}.${name}` : name);
  const missing = fields.find(({ label, name }) => label === "required" && !draft.fields.has(name));
  if (missing) throw new Unfit(within(missing), "set this field, which is required");
  return Object.fromEntries(
    fields
      .filter((field) => isSent(draft, field, fields))
      .map((field) => [field.jsonName, fieldValue(fieldOf(draft, field.name), field, schema, within(field))]),
  );
}

/** @param {Draft} message @param {Field} field @param {Field[]} fields */
function isSent(message, field, fields) {
  if (field.oneof) return chosenOf(message, fields, field.oneof) === field;
  const draft = message.fields.get(field.name);
  if (field.label === "implicit") return Boolean(draft?.text);
  return isList(field) ? Boolean(draft?.items.length) : draft !== undefined;
}

/** @param {Draft} draft @param {Field} field @param {Schema} schema @param {string} path */
function fieldValue(draft, { label, type, key }, schema, path) {
  if (label === "repeated") return draft.items.map((item, i) => valueOf(item, type, schema, `${path} ${i + 1}`));
  if (key === undefined) return valueOf(draft, type, schema, path);
  const entries = new Map();
  for (const [i, item] of draft.items.entries()) {
    const name = String(valueOf(fieldOf(item, "key"), key, schema, `${path} ${i + 1}.key`));
    if (entries.has(name)) throw new Unfit(`${path} ${i + 1}.key`, "an earlier entry has that key");
    entries.set(name, valueOf(fieldOf(item, "value"), type, schema, `${path} ${i + 1}.value`));
  }
  return Object.fromEntries(entries);
}

// Writes the page's types of calls.proto to target/types, as the console's JSON has them. `npm run check-page` runs it.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import protobuf from "protobufjs";

const SCHEMA = new URL("../../../../../proto/src/main/protobuf/calls.proto", import.meta.url);
const FOLDER = new URL("../../../target/types/", import.meta.url);

/** proto3 cannot say that a message is always there, as these are. */
const ALWAYS_SET = new Set([
  "OrderReply.order",
  "TransferReply.transfer",
  "ActionReply.action",
  "RankedAccount.portfolio",
  "ClosingValue.portfolio",
]);

const { root, package: name } = protobuf.parse(readFileSync(SCHEMA, "utf8"));
const declared = root.lookup(name).nestedArray;
const messages = declared.filter((each) => each instanceof protobuf.Type);
const methods = declared.filter((each) => each instanceof protobuf.Service).flatMap((service) => service.methodsArray);

/** A reply has its 64-bit numbers as strings; a request may have any number in either form. */
function typeOf(field, isInput) {
  if (field.map) throw new Error(`${field.fullName} is a map, which calls.proto must not have`);
  if (field.type === "string" || field.type === "bytes") return "string";
  if (field.type === "bool") return "boolean";
  if (/^(?:[su]?int|s?fixed)(?:32|64)$/u.test(field.type)) {
    if (isInput) return "(number | string)";
    return field.type.endsWith("64") ? "string" : "number";
  }
  if (!isMessage(field))
    throw new Error(`${field.fullName} has the type ${field.type}, which this script does not know`);
  return isInput ? `${field.type}Input` : field.type;
}

const isMessage = (field) => messages.some((message) => message.name === field.type);

/** A reply has every field but those with presence. An optional field counts as a member of a oneof. */
function declaration(message, isInput) {
  const fields = message.fieldsArray.map((field) => {
    const mayLack =
      isInput ||
      (!field.repeated && (field.partOf || isMessage(field)) && !ALWAYS_SET.has(`${message.name}.${field.name}`));
    return `  ${field.options?.json_name ?? field.name}${mayLack ? "?" : ""}: ${typeOf(field, isInput)}${field.repeated ? "[]" : ""};\n`;
  });
  const body = fields.length === 0 ? "Record<string, never>" : `{\n${fields.join("")}}`;
  return `export type ${message.name}${isInput ? "Input" : ""} = ${body};\n`;
}

function table(title, areQueries) {
  const rows = methods
    .filter((method) => (method.options?.idempotency_level === "NO_SIDE_EFFECTS") === areQueries)
    .map((method) => `  ${method.name}: { request: ${method.requestType}Input; reply: ${method.responseType} };\n`);
  return `export type ${title} = {\n${rows.join("")}};\n`;
}

const types = messages.flatMap((message) => [declaration(message, false), declaration(message, true)]);
mkdirSync(FOLDER, { recursive: true });
writeFileSync(
  new URL("call-types.d.ts", FOLDER),
  [table("Queries", true), table("Commands", false), ...types].join(""),
);

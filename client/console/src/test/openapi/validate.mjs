// Ajv must compile every schema of the OpenAPI file, and read its nulls and unions as they are meant.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import Ajv from "ajv";
import { parse } from "yaml";

const api = parse(readFileSync("../../docs/reference/openapi.yaml", "utf8"));
const ajv = new Ajv({ strict: false, validateFormats: false }).addSchema(api, "api");

/**
 * @param {string} name of a schema
 * @param {unknown} value
 * @returns {boolean}
 */
const fits = (name, value) => ajv.validate(`api#/components/schemas/${name}`, value);

for (const name of Object.keys(api.components.schemas)) {
  assert(ajv.getSchema(`api#/components/schemas/${name}`), name);
}

const rejection = { kind: "rejected", code: 2001, name: "INSUFFICIENT_FUNDS", message: "", summary: null };
for (const needed of ["1.50", 3, null]) {
  assert(fits("Failure", { ...rejection, needed }), ajv.errorsText());
}
assert(!fits("Failure", { ...rejection, needed: true }));
assert(fits("Command", { command: "BUY", user: "alice", symbol: "ABC", shares: 1 }), ajv.errorsText());
assert(!fits("Command", { command: "BUY" }));

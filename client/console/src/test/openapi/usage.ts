// What must compile, and what must not, with the types that openapi-typescript generates.
import type { components, operations } from "../../../target/api";

type Schemas = components["schemas"];

declare const page: Schemas["HistoryPage"];
declare const reply: Schemas["CommandReply"];
declare const error: operations["sendCommand"]["responses"]["default"]["content"]["application/json"];

export const funds: string | undefined = page.events[0].funds;
export const cash: string | undefined = reply.summary?.cash;
export const needed: string | number | null | undefined = error.needed;
export const detail: string | null | undefined = error.detail;
export const duplicate: boolean | undefined = error.duplicate;

export const buy: Schemas["Command"] = { command: "BUY", user: "alice", symbol: "ABC", shares: 1 };
// @ts-expect-error A buy needs an account, a symbol and a size.
export const incomplete: Schemas["Command"] = { command: "BUY" };

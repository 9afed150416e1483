// Trades one symbol until it is interrupted, and keeps its balances from events alone.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { EventSourceParserStream } from "eventsource-parser/stream";
import createClient, { type Client } from "openapi-fetch";
import type { components, paths } from "./target/api.ts";

type Schemas = components["schemas"];

const symbol = process.argv[2] ?? "ABC";
const headers = { Authorization: `Bearer ${process.env.RIALTO_API_KEY}` };
const gateways = (process.env.RIALTO_GATEWAYS ?? "http://127.0.0.1:7400")
  .split(",")
  .map((address) => createClient<paths>({ baseUrl: new URL("api/v1", address).href, headers }));
let turn = 0;

/** Repeats a request, at one gateway after another, until its answer is final. */
async function settle<T extends { response: Response }>(send: (api: Client<paths>, signal: AbortSignal) => Promise<T>): Promise<T> {
  for (let attempt = turn; ; turn = ++attempt) {
    const answer = await send(gateways[attempt % gateways.length], AbortSignal.timeout(15_000)).catch(warn);
    if (answer && answer.response.status < 500 && answer.response.status !== 429) return answer;
    await sleep(1000 * Number(answer?.response.headers.get("Retry-After") ?? 0.2));
  }
}

function warn(failure: unknown): undefined {
  // Only the cause of a failed fetch says why, such as a certificate that is not trusted.
  const cause = failure instanceof Error && failure.cause ? ` (${failure.cause})` : "";
  console.error(`retrying after ${failure}${cause}`);
}

const cents = (money: string) => BigInt(money.replace(".", ""));
const money = (amount: bigint) => `${amount / 100n}.${String(amount % 100n).padStart(2, "0")}`;

const holdings: Record<string, { shares: number; reserved: number }> = {};
let cash = 0n;
let reserved = 0n;
let cursor: string | undefined;

function apply(event: Schemas["Event"]) {
  cash += cents(event.cashChange);
  reserved += cents(event.reservedChange);
  if (event.symbol) {
    const holding = (holdings[event.symbol] ??= { shares: 0, reserved: 0 });
    holding.shares += event.sharesChange;
    holding.reserved += event.reservedSharesChange;
  }
  cursor = event.cursor;
  console.log(`${event.type}: cash ${money(cash)}`);
}

/** Reconnects whenever the stream ends. After an error event, that request gets the error as its status. */
async function follow(stop: AbortSignal) {
  while (!stop.aborted) {
    const { data, error } = await settle((api, signal) =>
      api.GET("/events", { params: { query: { after: cursor } }, headers: { Accept: "text/event-stream" }, parseAs: "stream", signal }),
    );
    if (!data) throw new Error(error?.message);
    try {
      for await (const message of data.pipeThrough(new TextDecoderStream(), { signal: stop }).pipeThrough(new EventSourceParserStream())) {
        if (!message.event) apply(JSON.parse(message.data));
      }
    } catch (failure) {
      // The request's timeout also ends a healthy stream, and so replaces one that has gone silent.
      if (!(failure instanceof DOMException)) warn(failure);
    }
  }
}

async function catchUp() {
  for (let more = true; more; ) {
    const { data, error } = await settle((api, signal) => api.GET("/events", { params: { query: { after: cursor } }, signal }));
    if (typeof data !== "object") throw new Error(error?.message);
    data.events.forEach(apply);
    ({ cursor, more } = data);
  }
}

/** Every attempt has the same clientId, so the order is placed once. */
async function place(terms: Omit<Schemas["NewOrder"], "clientId" | "symbol">): Promise<Schemas["Order"]> {
  const body = { clientId: randomUUID(), symbol, ...terms };
  const { data, error } = await settle((api, signal) => api.POST("/orders", { body, signal }));
  const order = data?.order ?? error?.order;
  if (!order) throw new Error(error?.message);
  console.log(`sent ${order.id}: ${order.type} ${order.side}, ${order.status}`);
  return order;
}

/** Waits while the order is open, as it is in a contest until the next price. Stops the bot if the order is rejected. */
async function outcome(order: Schemas["Order"]): Promise<Schemas["Order"]> {
  const path = { id: order.id };
  while (order.status === "open" && !stop.signal.aborted) {
    await sleep(1000);
    const { data, error } = await settle((api, signal) => api.GET("/orders/{id}", { params: { path }, signal }));
    if (!data) throw new Error(error?.message);
    order = data.order;
  }
  if (order.status === "rejected") {
    console.error(`stopping, because order ${order.id} was rejected: ${order.reason}`);
    process.exitCode = 1;
    stop.abort();
  }
  return order;
}

/** Buys a share and offers it for 1 % more. If the offer does not fill, sells the share at the market. */
async function trade() {
  const { fillPrice } = await outcome(await place({ side: "buy", type: "market", shares: 1 }));
  if (!fillPrice) return;
  const offer = await place({ side: "sell", type: "limit", shares: 1, price: money((cents(fillPrice) * 101n) / 100n + 1n) });
  await sleep(200);
  const { data } = await settle((api, signal) => api.DELETE("/orders/{id}", { params: { path: { id: offer.id } }, signal }));
  const { status } = await outcome(data?.order ?? offer);
  if (status === "canceled") await outcome(await place({ side: "sell", type: "market", shares: 1 }));
}

const stop = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stop.abort());
// The last round cannot end while no gateway answers.
stop.signal.onabort = () => setTimeout(() => process.exit(1), 60_000).unref();
// Without the whole history the balances would be wrong, so find that out before trading.
await catchUp();
const following = follow(stop.signal);
while (!stop.signal.aborted) await trade();
await following;
await catchUp();
console.log(JSON.stringify({ cash: money(cash), reserved: money(reserved), holdings }));

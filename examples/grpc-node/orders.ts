// Buys shares one by one, and learns of the fills from the event feed. Ctrl-C stops it after the current order.
import { setTimeout as sleep } from "node:timers/promises";
import { Metadata, type ServiceError, credentials } from "@grpc/grpc-js";
import { channelOptions, pauseAfter, settle, stubs } from "./calls.ts";
import type { ProtoGrpcType } from "./target/calls.ts";
import type { Event__Output } from "./target/rialto/calls/v1/Event.ts";

const [nodes, user, count] = process.argv.slice(2);
if (!/^\d+$/.test(count ?? "")) {
  console.error("usage: node orders.ts IP:PORT,IP:PORT,... USER COUNT");
  process.exit(2);
}
const { TradingCalls } = stubs<ProtoGrpcType>("../../proto/src/main/protobuf/calls.proto").rialto.calls.v1;
const trading = new TradingCalls(`ipv4:${nodes}`, credentials.createInsecure(), channelOptions);
const headers = { "rialto-user": user };

/** Gives each event once and in order, because a new stream begins at the last page's cursor. */
async function follow(handle: (event: Event__Output) => void): Promise<never> {
  let after = "";
  while (true) {
    try {
      // The deadline ends a stream whose node has gone silent.
      for await (const page of trading.followEvents({ after }, Metadata.fromHttp2Headers(headers), { deadline: Date.now() + 30_000 })) {
        page.events.forEach(handle);
        after = page.cursor;
      }
    } catch (error) {
      await pauseAfter(error as ServiceError);
    }
  }
}

let isStopping = false;
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => (isStopping = true));

// The ids are the same in every run, so a run after a crash buys only what is missing.
const deposit = { clientId: "funds", type: "deposit", amountCents: 100_000_000_00 };
await settle(headers, (...rest) => trading.makeTransfer(deposit, ...rest));

const ended = new Set<string>();
void follow(({ type, order }) => {
  if (order && type !== "order_placed") {
    console.log(`${type} ${order.clientId} at ${order.fillPriceCents} cents`);
    ended.add(order.clientId);
  }
});

let last = "";
for (let number = 1; number <= Number(count) && !isStopping; number++) {
  last = `buy-${number}`;
  const order = { clientId: last, side: "buy", type: "market", symbol: "ABC", shares: 1 };
  await settle(headers, (...rest) => trading.placeOrder(order, ...rest));
  console.log(`placed ${last}`);
}
while (last && !ended.has(last)) await sleep(50);
process.exit();

// What any gRPC client of a cluster needs: a channel with the retry policy, and a repeat for when that policy gives up.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, Metadata, type ServiceError, loadPackageDefinition, type requestCallback, status } from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";

export const channelOptions = {
  "grpc.service_config": readFileSync(join(import.meta.dirname, "service-config.json"), "utf8"),
  // Without pings, calls would keep going to a node that has frozen.
  "grpc.keepalive_time_ms": 10_000,
  "grpc.keepalive_timeout_ms": 3_000,
};

/** After these, a command may or may not have been applied, and the same call will tell. */
const REPEATED = [status.UNAVAILABLE, status.DEADLINE_EXCEEDED, status.CANCELLED, status.INTERNAL, status.UNKNOWN];
const DEADLINE_MILLIS = 10_000;
/** The cluster may forget an idempotency key after ten minutes. */
const PATIENCE_MILLIS = 9 * 60_000;

/** What to add to this host's clock. The leader refuses a command whose time is far off, and tells its own. */
let clockOffsetMillis = 0;

/** The stubs of a schema, by its path from this directory. */
export function stubs<Generated>(schema: string): Generated {
  return loadPackageDefinition(loadSync(join(import.meta.dirname, schema), { longs: String, defaults: true })) as Generated;
}

/** Waits before the next call, or throws the error if repeating cannot help. */
export async function pauseAfter(error: ServiceError): Promise<void> {
  if (!REPEATED.includes(error.code)) throw error;
  const [clusterTime] = error.metadata.get("rialto-cluster-time-millis");
  if (clusterTime) clockOffsetMillis = Number(clusterTime) - Date.now();
  console.error(`repeating after ${error.message}`);
  await sleep(Number(error.metadata.get("rialto-retry-after-millis")[0] ?? 1000));
}

/**
 * Calls a method until it is done or rejected. The request and the headers stay the same, and so does the id among them.
 * FAILED_PRECONDITION is a rejection. Any other error that this throws leaves a command's outcome open: keep its id.
 */
export async function settle<Reply>(
  headers: Record<string, string>,
  call: (...rest: [Metadata, CallOptions, requestCallback<Reply>]) => unknown,
): Promise<Reply> {
  const giveUp = Date.now() + PATIENCE_MILLIS;
  let last: unknown;
  while (Date.now() < giveUp) {
    const metadata = Metadata.fromHttp2Headers({ ...headers, "rialto-sent-millis": String(Date.now() + clockOffsetMillis) });
    const { promise, resolve, reject } = Promise.withResolvers<Reply>();
    call(metadata, { deadline: Date.now() + DEADLINE_MILLIS }, (error, reply) => (error ? reject(error) : resolve(reply!)));
    try {
      return await promise;
    } catch (error) {
      last = error;
      await pauseAfter(error as ServiceError);
    }
  }
  throw new Error("the outcome is unknown", { cause: last });
}

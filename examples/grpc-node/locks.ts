// Waits for a lock of the lock service, and releases it.
import { credentials } from "@grpc/grpc-js";
import { channelOptions, settle, stubs } from "./calls.ts";
import type { ProtoGrpcType } from "./target/locks.ts";
import type { Claim__Output as Claim } from "./target/locks/Claim.ts";

const [nodes, user, lock] = process.argv.slice(2);
if (!lock) {
  console.error("usage: node locks.ts IP:PORT,IP:PORT,... USER LOCK");
  process.exit(2);
}
const { Locks } = stubs<ProtoGrpcType>("../locks/src/main/protobuf/locks.proto").locks;
const locks = new Locks(`ipv4:${nodes}`, credentials.createInsecure(), channelOptions);
const claim = { lock, owner: crypto.randomUUID() };

/** These commands have no client id, so each gets a key, which its repeats keep. */
const keyed = () => ({ "rialto-user": user, "idempotency-key": crypto.randomUUID() });

let { token, held } = await settle<Claim>(keyed(), (...rest) => locks.acquire({ ...claim, leaseMillis: 30_000 }, ...rest));
while (!held) {
  console.log(`waiting for ${lock} with token ${token}`);
  await settle({ "rialto-wait-millis": "3000" }, (...rest) => locks.holds(claim, ...rest));
  ({ token, held } = await settle<Claim>(keyed(), (...rest) => locks.renew(claim, ...rest)));
}
console.log(`holding ${lock} with token ${token}`);
await settle(keyed(), (...rest) => locks.release(claim, ...rest));
console.log(`released ${lock}`);
locks.close();

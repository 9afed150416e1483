import assert from "node:assert/strict";
import { test } from "node:test";
import { csv, entriesOf } from "#page/ledger.js";

test("a commit from before format 6 gets the symbol of its order", () => {
  const entries = entriesOf([
    { tag: "userCommand", command: "BUY", stockSymbol: "OLD", transactionNum: "1" },
    { tag: "userCommand", command: "BUY", stockSymbol: "NEW", transactionNum: "2" },
    { tag: "systemEvent", command: "BUY", stockSymbol: "FAR", transactionNum: "0" },
    { tag: "userCommand", command: "CANCEL_BUY" },
    { tag: "userCommand", command: "COMMIT_BUY" },
    { tag: "accountTransaction", funds: "5.00" },
  ]);

  assert.deepEqual(
    entries.map(({ kind, symbol, amount }) => `${kind} ${symbol} ${amount}`),
    ["Expired FAR ", "Bought OLD 5.00"],
  );
});

test("orders and transfers are in the activity, whatever their client ids say", () => {
  const events = [
    "transfer=1 status=completed type=deposit amount=9.00 clientId=a amount=1.00",
    "transfer=2 status=completed type=withdrawal amount=2.00 clientId=b&type=deposit",
    "transfer=3 status=rejected type=withdrawal amount=8.00 reason=INSUFFICIENT_FUNDS clientId=c",
    { tag: "errorEvent", command: "ADD" },
    "order=4 status=filled type=stop shares=3 price=1.00 fill=1.00 clientId=d",
    { tag: "systemEvent", command: "SET_SELL_TRIGGER", funds: "3.00" },
    "filled=3",
    "order=5 status=open type=limit shares=7 price=1.00 clientId=e status=rejected",
    "order=5 status=expired type=limit shares=7 price=1.00 clientId=e status=rejected",
    { tag: "userCommand", command: "COMMIT_BUY" },
    { tag: "errorEvent", errorMessage: "none" },
    { tag: "systemEvent", command: "ADD", funds: "50.00" },
    "shares=4 limit=2.00",
    { tag: "userCommand", command: "SET_BUY_AMOUNT" },
    { tag: "systemEvent", command: "CANCEL_SET_BUY", funds: "8.00" },
    "action=6 type=split ratio=1:2 price=3.00 sharesChange=-3 clientId=f",
    { tag: "accountTransaction", action: "add", funds: "1.50" },
  ].map((event) => (event.tag ? event : { tag: "debugEvent", command: "SELL", debugMessage: event }));

  assert.deepEqual(
    entriesOf(events).map(({ kind, shares, amount, detail }) => [kind, shares, amount, detail].join()),
    [
      "Deposit,0,9.00,",
      "Withdrawal,0,2.00,",
      "Rejected,0,8.00,withdrawal: insufficient funds",
      "Sold,3,3.00,stop order",
      "Placed,7,,limit sell at 1.00",
      "Expired,7,,limit sell at 1.00",
      "Rejected,0,,COMMIT_BUY: none",
      "Deposit,0,50.00,starting cash",
      "Placed,4,,limit buy at 2.00",
      "Canceled,0,,limit buy",
      "Split,-3,1.50,1:2",
    ],
  );
});

test("exported text cannot run as a formula", () => {
  const entry = { time: 0, kind: "Bought", symbol: "^DJI", shares: 2, amount: "4000.50", detail: "\t@a,b" };

  assert.deepEqual(csv('=1+"x"', [entry]).split("\r\n"), [
    "time,account,activity,symbol,shares,price,amount,detail",
    `1970-01-01T00:00:00.000Z,"'=1+""x""",Bought,"'^DJI",2,2000.25,4000.50,"'\t@a,b"`,
    "",
  ]);
});

test("an export says why older activity is missing", () => {
  assert.deepEqual(csv("ada", [], "Hidden").split("\r\n").slice(1), [',"ada",Omitted,,,,,"Hidden"', ""]);
});

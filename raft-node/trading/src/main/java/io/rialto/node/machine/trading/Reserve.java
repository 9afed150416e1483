package io.rialto.node.machine.trading;

/** What a trigger or an order has set aside: the cents of a buy, or the shares of a sell. */
record Reserve(Side side, String symbol, long amountCents, long shares) {}

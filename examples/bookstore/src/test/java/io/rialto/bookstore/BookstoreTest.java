package io.rialto.bookstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowsInMemory;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.WatchReply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BookstoreTest {
  private static final Context ALICE = new Context(0, "alice", false, 1);
  private static final BuyRequest BUY = BuyRequest.newBuilder().setItem(2).build();

  private final Bookstore store = new Bookstore();
  private final RowsInMemory rows = new RowsInMemory();

  @BeforeEach
  void open() {
    store.upgrade(ALICE, rows);
  }

  @Test
  void fourCopiesMakeFourOrders() throws Rejection {
    for (int order = 1; order <= 4; order++) {
      assertThat(((Order) store.execute(BUY, ALICE, rows)).getOrder()).isEqualTo(order);
    }

    assertThatThrownBy(() -> store.execute(BUY, ALICE, rows))
        .hasMessage("RPCs for Dummies is sold out");
    Books found =
        (Books) store.query(SearchRequest.newBuilder().setTopic("ds").build(), ALICE, rows);
    assertThat(found.getBooksList()).extracting(Book::getStock).containsExactly(10, 0);
  }

  @Test
  void customersSetNoPrices() {
    PriceRequest cheap = PriceRequest.newBuilder().setItem(1).setAmountCents(1).build();
    assertThatThrownBy(() -> store.execute(cheap, ALICE, rows))
        .hasMessageContaining("administrators");
  }

  @Test
  void aCacheTakesNoAnswerThatAPurchaseHasOvertaken() {
    LookupRequest lookup = LookupRequest.newBuilder().setItem(1).build();
    Cache cache = new Cache();
    cache.told(WatchReply.getDefaultInstance());
    cache.changed(Bookstore.firstBooks().get(0), 8);

    cache.put(lookup, QueryReply.newBuilder().setLogIndex(7).build());
    assertThat(cache.get(lookup)).isEmpty();
    cache.put(lookup, QueryReply.newBuilder().setLogIndex(8).build());
    assertThat(cache.get(lookup)).isPresent();
  }
}

package io.rialto.bookstore;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Model;
import io.rialto.machine.Rejection;
import java.util.List;
import java.util.random.RandomGenerator;

/** The rules once more, without rows, and customers who buy a little faster than books come in. */
public final class BookstoreModel implements Model {
  private final List<Book.Builder> books =
      Bookstore.firstBooks().stream().map(Book::toBuilder).toList();
  private long orders;

  @Override
  public Message execute(Message command, Context context) throws Rejection {
    if (command instanceof BuyRequest buy) {
      Book left = stock(buy.getItem(), -1);
      return Order.newBuilder()
          .setOrder(++orders)
          .setCustomer(context.user())
          .setBook(left)
          .build();
    } else if (command instanceof RestockRequest restock && restock.getCopies() > 0) {
      return stock(restock.getItem(), restock.getCopies());
    } else if (command instanceof PriceRequest price && price.getAmountCents() > 0) {
      return book(price.getItem()).setPriceCents(price.getAmountCents()).build();
    }
    throw new Rejection("not above zero");
  }

  private Book stock(int item, long more) throws Rejection {
    long stock = book(item).getStock() + more;
    if (stock < 0 || stock > Bookstore.STOCK_MAX) {
      throw new Rejection("the stock would be " + stock);
    }
    return book(item).setStock((int) stock).build();
  }

  @Override
  public Message query(Message query) throws Rejection {
    if (query instanceof LookupRequest lookup) {
      return book(lookup.getItem()).build();
    }
    String topic = ((SearchRequest) query).getTopic();
    Books.Builder found = Books.newBuilder();
    books.stream().filter(book -> book.getTopic().equalsIgnoreCase(topic)).forEach(found::addBooks);
    return found.build();
  }

  private Book.Builder book(int item) throws Rejection {
    if (item < 1 || item > books.size()) {
      throw new Rejection("no such item");
    }
    return books.get(item - 1);
  }

  @Override
  public Message nextCommand(RandomGenerator random) {
    int item = random.nextInt(books.size() + 1);
    return switch (random.nextInt(10)) {
      case 0 -> RestockRequest.newBuilder().setItem(item).setCopies(random.nextInt(14)).build();
      case 1 ->
          PriceRequest.newBuilder().setItem(item).setAmountCents(random.nextLong(20) * 500).build();
      default -> BuyRequest.newBuilder().setItem(item).build();
    };
  }

  @Override
  public Message nextQuery(RandomGenerator random) {
    return random.nextBoolean()
        ? LookupRequest.newBuilder().setItem(random.nextInt(books.size() + 1)).build()
        : SearchRequest.newBuilder()
            .setTopic(List.of("DS", "gs", "none").get(random.nextInt(3)))
            .build();
  }
}

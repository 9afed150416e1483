package io.rialto.bookstore;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.Service;
import io.rialto.proto.shape.Money;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The rules: stock never falls below zero, and each purchase is one order. */
public final class Bookstore implements Service {
  static final String BOOKS = "book/";
  static final int STOCK_MAX = 1_000_000;
  private static final String ORDERS = "order/";
  private static final String LAST_ORDER = "last-order";

  @Override
  public ServiceDescriptor contract() {
    return BookstoreProto.getDescriptor().findServiceByName("Bookstore");
  }

  @Override
  public void upgrade(Context context, RowWriter rows) {
    if (context.version() == 1) {
      firstBooks().forEach(book -> save(book.toBuilder(), rows));
    }
  }

  /** No row holds a time. */
  @Override
  public boolean rewindTime(Context context, long fromMillis, RowWriter rows) {
    return true;
  }

  /** The file is part of version 1: every node's jar has the same. */
  static List<Book> firstBooks() {
    List<Book> books = new ArrayList<>();
    try (InputStream file = Bookstore.class.getResourceAsStream("/books.tsv")) {
      for (String line :
          new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList()) {
        String[] fields = line.split("\t", -1);
        books.add(
            Book.newBuilder()
                .setItem(books.size() + 1)
                .setTitle(fields[0])
                .setTopic(fields[1])
                .setStock(Integer.parseInt(fields[2]))
                .setPriceCents(Money.parseCents(fields[3]))
                .build());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return books;
  }

  @Override
  public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
    if (command instanceof BuyRequest buy) {
      return buy(book(buy.getItem(), rows), context.user(), rows);
    }
    require(context.isAdministrator(), "only administrators change the catalogue");
    if (command instanceof RestockRequest restock) {
      Book book = book(restock.getItem(), rows);
      int room = STOCK_MAX - book.getStock();
      require(
          restock.getCopies() > 0 && restock.getCopies() <= room, "copies must be 1 to " + room);
      return save(book.toBuilder().setStock(book.getStock() + restock.getCopies()), rows);
    }
    PriceRequest price = (PriceRequest) command;
    require(price.getAmountCents() > 0, "a price is 0.01 at least");
    return save(
        book(price.getItem(), rows).toBuilder().setPriceCents(price.getAmountCents()), rows);
  }

  private static Order buy(Book book, String customer, RowWriter rows) throws Rejection {
    require(book.getStock() > 0, book.getTitle() + " is sold out");
    Book left = save(book.toBuilder().setStock(book.getStock() - 1), rows);
    long number = rows.get(LAST_ORDER, Order.parser()).map(Order::getOrder).orElse(0L) + 1;
    Order order = Order.newBuilder().setOrder(number).setCustomer(customer).setBook(left).build();
    rows.put(ORDERS + number, order);
    rows.put(LAST_ORDER, order);
    return order;
  }

  @Override
  public Message query(Message query, Context context, RowReader rows) throws Rejection {
    if (query instanceof SearchRequest search) {
      Books.Builder found = Books.newBuilder();
      rows.list(BOOKS, Book.parser()).stream()
          .filter(book -> book.getTopic().equalsIgnoreCase(search.getTopic()))
          .forEach(found::addBooks);
      return found.build();
    }
    return book(((LookupRequest) query).getItem(), rows);
  }

  private static Book book(int item, RowReader rows) throws Rejection {
    return rows.get(BOOKS + item, Book.parser())
        .orElseThrow(() -> new Rejection("there is no item " + item));
  }

  private static Book save(Book.Builder book, RowWriter rows) {
    rows.put(BOOKS + book.getItem(), book.build());
    return book.build();
  }

  private static void require(boolean holds, String rule) throws Rejection {
    if (!holds) {
      throw new Rejection(rule);
    }
  }
}

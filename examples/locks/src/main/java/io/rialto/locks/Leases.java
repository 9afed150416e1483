package io.rialto.locks;

import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of the claims. Each has a {@link Lease} under {@code lease/LOCK/OWNER/}, and a {@link
 * Place} in two indexes: {@code queue/LOCK/TOKEN} and {@code due/END/TOKEN}.
 */
final class Leases {
  private Leases() {}

  /** The last slash keeps it from being a prefix of another owner's key. */
  static String key(String lock, String owner) {
    return "lease/" + lock + "/" + owner + "/";
  }

  static Optional<Lease> find(String lock, String owner, RowReader rows) {
    return rows.get(key(lock, owner), Lease.parser());
  }

  static List<Place> queue(String lock, long fromToken, int countMax, RowReader rows) {
    return places("queue/" + lock + "/", queueKey(lock, Math.max(0, fromToken)), countMax, rows);
  }

  static Optional<Lease> firstToEnd(RowReader rows) {
    return places("due/", "", 1, rows).stream().findFirst().map(place -> at(place, rows));
  }

  static void add(Lease lease, RowWriter rows) {
    Place place = lease.getPlace();
    rows.put(queueKey(place.getLock(), place.getToken()), place);
    put(lease, rows);
  }

  static void extend(Lease lease, long endMillis, RowWriter rows) {
    rows.delete(dueKey(lease));
    put(lease.toBuilder().setEndMillis(endMillis).build(), rows);
  }

  /** If the claim held its lock, the next in the queue gets it. */
  static void end(Lease lease, RowWriter rows) {
    Place place = lease.getPlace();
    rows.delete(key(place.getLock(), place.getOwner()));
    rows.delete(queueKey(place.getLock(), place.getToken()));
    rows.delete(dueKey(lease));
    if (lease.getHeld()) {
      for (Place next : queue(place.getLock(), place.getToken(), 1, rows)) {
        put(at(next, rows).toBuilder().setHeld(true).build(), rows);
      }
    }
  }

  private static void put(Lease lease, RowWriter rows) {
    Place place = lease.getPlace();
    rows.put(key(place.getLock(), place.getOwner()), lease);
    rows.put(dueKey(lease), place);
  }

  private static Lease at(Place place, RowReader rows) {
    return find(place.getLock(), place.getOwner(), rows).orElseThrow();
  }

  private static List<Place> places(String prefix, String from, int countMax, RowReader rows) {
    List<Place> places = new ArrayList<>();
    rows.scanFrom(
        prefix,
        from,
        Place.parser(),
        (key, place) -> places.add(place) && places.size() < countMax);
    return places;
  }

  private static String queueKey(String lock, long token) {
    return "queue/" + lock + "/" + sortable(token);
  }

  private static String dueKey(Lease lease) {
    return "due/" + sortable(lease.getEndMillis()) + "/" + sortable(lease.getPlace().getToken());
  }

  /** Keys sort as text, so numbers need a fixed width. */
  private static String sortable(long number) {
    String digits = Long.toString(number);
    return "0".repeat(19 - digits.length()) + digits;
  }
}

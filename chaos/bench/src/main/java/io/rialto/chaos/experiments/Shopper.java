package io.rialto.chaos.experiments;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A client of one of the bookstore's front ends. Any thread. */
record Shopper(String address) {
  private static final Pattern TIMING =
      Pattern.compile("front-end;dur=([\\d.]+), nodes;dur=([\\d.]+)");
  private static final int ANSWER_MILLIS_MAX = 60_000;

  /** What is asked for. */
  enum Request {
    SEARCH("GET", "DS"),
    LOOKUP("GET", "1"),
    BUY("POST", "1");

    private final String method;
    private final String what;

    Request(String method, String what) {
      this.method = method;
      this.what = what;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Of one request, or the means of several; each time holds the next.
   *
   * @param hits how many the cache has answered
   */
  record Times(
      double clientMillis, double frontEndMillis, double nodesMillis, int count, int hits) {
    static Times mean(List<Times> all) {
      return new Times(
          meanOf(all, Times::clientMillis),
          meanOf(all, Times::frontEndMillis),
          meanOf(all, Times::nodesMillis),
          all.size(),
          all.stream().mapToInt(Times::hits).sum());
    }

    private static double meanOf(List<Times> all, ToDoubleFunction<Times> millis) {
      return Decimals.rounded(all.stream().mapToDouble(millis).average().orElseThrow());
    }
  }

  /** Fails unless it is done. */
  Times send(Request request) throws IOException {
    long began = System.nanoTime();
    HttpURLConnection call =
        (HttpURLConnection)
            URI.create(address + "/" + request.word() + "/" + request.what)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    call.setRequestMethod(request.method);
    call.setReadTimeout(ANSWER_MILLIS_MAX);
    try (InputStream answer = call.getInputStream()) {
      answer.transferTo(OutputStream.nullOutputStream());
    }
    double millis = (System.nanoTime() - began) / 1e6;
    Matcher timing = TIMING.matcher(call.getHeaderField("Server-Timing"));
    if (!timing.matches()) {
      throw new ExperimentException(address + " does not say where its time went");
    }
    double nodesMillis = Double.parseDouble(timing.group(2));
    return new Times(
        millis, Double.parseDouble(timing.group(1)), nodesMillis, 1, nodesMillis == 0 ? 1 : 0);
  }

  /** One after the other. */
  List<Times> send(Request request, int count) throws IOException {
    List<Times> all = new ArrayList<>();
    while (all.size() < count) {
      all.add(send(request));
    }
    return all;
  }
}

package io.rialto.quoteproxy.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A URL and headers with the placeholders {@code {symbol}} and {@code {key}}. */
public final class RequestTemplate {
  private static final String SYMBOL = "{symbol}";
  private static final String KEY = "{key}";
  private static final Pattern HEADER = Pattern.compile("([A-Za-z0-9_-]+): *([ -~]+)");
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

  private static final Pattern LITERAL_KEY =
      Pattern.compile(
          "(?i)([?&][a-z_-]*(key|token)=|^(authorization|[a-z_-]*(key|token)):)(?![^&]*\\{key})");

  private final String url;
  private final List<String> headers;

  /**
   * Checks a template.
   *
   * @param headers each as {@code Name: value}
   * @throws IllegalArgumentException whose message repeats neither, since they may hold a key
   */
  public RequestTemplate(String url, List<String> headers) {
    this.url = url;
    this.headers = List.copyOf(headers);
    if (!contains(SYMBOL)) {
      throw new IllegalArgumentException("--prices-url or --prices-header must contain " + SYMBOL);
    }
    if (parts().anyMatch(part -> LITERAL_KEY.matcher(part).find())) {
      throw new IllegalArgumentException(
          "write {key} instead of the API key in --prices-url and --prices-header, and put the key"
              + " into PRICES_API_KEY or --prices-key-file: others can read a command line");
    }
    URI sample = uri("A", "A");
    if (sample.getHost() == null || sample.getUserInfo() != null || sample.getFragment() != null) {
      throw new IllegalArgumentException(
          "--prices-url must be https://HOST[:PORT][/PATH], without a user name or a fragment");
    }
    if (!sample.getRawAuthority().equals(uri("B", "B").getRawAuthority())) {
      throw new IllegalArgumentException("the host of --prices-url cannot contain a placeholder");
    }
    boolean isLocal =
        "http".equalsIgnoreCase(sample.getScheme()) && LOOPBACK.matcher(sample.getHost()).matches();
    if (!"https".equalsIgnoreCase(sample.getScheme()) && !isLocal) {
      throw new IllegalArgumentException(
          "--prices-url must use https; plain http is accepted only for a loopback address");
    }
    request("A", "A");
  }

  /** Whether requests carry a key. */
  public boolean needsKey() {
    return contains(KEY);
  }

  private boolean contains(String text) {
    return parts().anyMatch(part -> part.contains(text));
  }

  private Stream<String> parts() {
    return Stream.concat(Stream.of(url), headers.stream());
  }

  /** The provider's host, which may be logged. */
  public String host() {
    return uri("A", "A").getHost();
  }

  HttpRequest request(String symbol, String key) {
    return withHeaders(uri(symbol, key), symbol, key).build();
  }

  static HttpRequest.Builder withoutKey(URI uri) {
    return HttpRequest.newBuilder(uri)
        .header("Accept", "application/json")
        .header("User-Agent", "rialto-quote-proxy");
  }

  /** The headers carry the key, so the address must be the provider's own. */
  HttpRequest.Builder withHeaders(URI uri, String symbol, String key) {
    HttpRequest.Builder request = withoutKey(uri);
    for (String header : headers) {
      Matcher parts = HEADER.matcher(header);
      if (!parts.matches()) {
        throw new IllegalArgumentException("--prices-header must have the form 'Name: value'");
      }
      request.setHeader(parts.group(1), parts.group(2).replace(SYMBOL, symbol).replace(KEY, key));
    }
    return request;
  }

  private URI uri(String symbol, String key) {
    try {
      return new URI(url.replace(SYMBOL, encoded(symbol)).replace(KEY, encoded(key)));
    } catch (URISyntaxException malformed) {
      // Not as the cause: its message has the URL.
      throw new IllegalArgumentException(
          "--prices-url is no URL, or has a placeholder other than {symbol} and {key}: "
              + malformed.getReason());
    }
  }

  /** Neither symbols nor keys hold a blank, which this would turn into a plus. */
  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.US_ASCII);
  }
}

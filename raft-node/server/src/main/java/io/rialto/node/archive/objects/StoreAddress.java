package io.rialto.node.archive.objects;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an object store is. Throws {@link IllegalArgumentException} if that is malformed.
 *
 * @param url an absolute folder, or {@code s3://BUCKET/PREFIX}; it loses a final slash
 * @param endpoint of an S3 store other than Amazon's, or empty
 * @param region empty for what the environment says
 */
public record StoreAddress(String url, String endpoint, String region) {
  private static final int LENGTH_MAX = 512;
  private static final Pattern S3 =
      Pattern.compile(
          "s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/(?!\\.\\.?(?:/|$))[\\w.=+@-]+)*)");

  /** It has no room for a password, which would be replicated and logged. */
  private static final Pattern ENDPOINT =
      Pattern.compile("https?://([a-zA-Z0-9][a-zA-Z0-9.-]*|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?");

  public StoreAddress {
    require(
        url.length() + endpoint.length() + region.length() <= LENGTH_MAX,
        "the store's address has over " + LENGTH_MAX + " characters");
    url = url.replaceFirst("(?<=.)/+$", "");
    endpoint = endpoint.replaceFirst("/+$", "");
    if (isUrl(url)) {
      require(
          S3.matcher(url).matches(),
          "'"
              + url
              + "' is not s3://BUCKET/PREFIX, with only A-Z a-z 0-9 _ . = + @ - and / in PREFIX");
      require(
          endpoint.isEmpty() || ENDPOINT.matcher(endpoint).matches(),
          "the S3 endpoint is not http://HOST[:PORT] or https://HOST[:PORT]");
      require(region.matches("[\\w-]*"), "'" + region + "' is not a region");
    } else {
      require(isAbsolute(url), "'" + url + "' is neither an absolute path nor s3://BUCKET/PREFIX");
      require(endpoint.isEmpty() && region.isEmpty(), "a folder takes no S3 endpoint or region");
    }
  }

  /** Whether a text is meant as a URL, so that a mistyped one never becomes a folder's name. */
  public static boolean isUrl(String text) {
    return text.matches("(?is)s3:.*|[a-z][a-z0-9+]+://.*");
  }

  private static boolean isAbsolute(String path) {
    try {
      return Path.of(path).isAbsolute() && path.chars().noneMatch(Character::isISOControl);
    } catch (InvalidPathException notInThisLocale) {
      return false;
    }
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw new IllegalArgumentException(fault);
    }
  }

  /** Connects at the first call. S3 credentials come from the AWS SDK's default chain. */
  public ObjectStore open() {
    Matcher s3 = S3.matcher(url);
    return s3.matches()
        ? new S3Store(
            this, s3.group(1), s3.group(2).isEmpty() ? "" : s3.group(2).substring(1) + "/")
        : new FolderStore(Path.of(url));
  }
}

package io.rialto.node.archive.objects;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Turns the AWS SDK's exceptions into one line with the store's own explanation. That line is
 * logged, replicated and shown, so it has no credentials, and the SDK's exception is not attached
 * to it. Thread-safe.
 */
final class S3Failures {
  private static final int EXPLANATION_CHARS_MAX = 400;
  private static final String HIDDEN = "[hidden]";

  /** A web identity token. */
  private static final Pattern JWT = Pattern.compile("eyJ[\\w.-]+");

  /** The SDK lists each source that it has tried as {@code NameCredentialsProvider(...): why}. */
  private static final Pattern SOURCE =
      Pattern.compile(
          "(?s)(\\w+)CredentialsProvider\\(.*?\\): (.*?)(?=, \\w+CredentialsProvider\\(|]$)");

  /** What sources say that nobody has set up. */
  private static final Pattern UNUSED_SOURCE =
      Pattern.compile(
          "Access key must be specified|AWS_WEB_IDENTITY_TOKEN_FILE|no credentials for profile"
              + " 'default'|from container - neither|IMDS");

  private volatile List<String> secrets = List.of();

  /** Notes the credentials in use, which a store may quote in its answer. */
  AwsCredentials hiding(AwsCredentials used) {
    secrets =
        used instanceof AwsSessionCredentials session
            ? List.of(session.sessionToken(), used.secretAccessKey())
            : List.of(used.secretAccessKey());
    return used;
  }

  /** For a request that the store has refused. */
  IOException ofStore(String object, S3Exception refused) {
    AwsErrorDetails details =
        Objects.requireNonNullElseGet(
            refused.awsErrorDetails(), () -> AwsErrorDetails.builder().build());
    String code = Objects.toString(details.errorCode(), "");
    if (code.equals("InvalidObjectState")) {
      return new ObjectStore.ColdException(object, null);
    }
    if (refused.statusCode() == 404 && !code.equals("NoSuchBucket")) {
      return new NoSuchFileException(object);
    }
    String message = Objects.toString(details.errorMessage(), "");
    String answer = (refused.statusCode() + " " + code).strip();
    return new IOException(
        object
            + ": the store answered "
            + shown(message.isBlank() ? answer : answer + ": " + message)
            + regionAdvice(details));
  }

  /** Amazon names the region in most refusals; these two statuses mean that it was the reason. */
  private static String regionAdvice(AwsErrorDetails details) {
    if (details.sdkHttpResponse() == null
        || !List.of(301, 400).contains(details.sdkHttpResponse().statusCode())) {
      return "";
    }
    return details
        .sdkHttpResponse()
        .firstMatchingHeader("x-amz-bucket-region")
        .filter(region -> region.matches("[\\w-]{1,64}"))
        .map(region -> " (the bucket is in the region " + region + "; see --s3-region)")
        .orElse("");
  }

  /** For a request that was not sent, or got no answer. */
  IOException ofClient(String object, String endpoint, RuntimeException failed) {
    String message = String.valueOf(failed.getMessage());
    String reason;
    if (message.startsWith("Unable to load credentials")) {
      reason = "no S3 credentials: " + whyNoCredentials(message);
    } else if (message.startsWith("Unable to load region")) {
      reason = "no S3 region: pass --s3-region, or set AWS_REGION";
    } else if (message.contains("No space left on device")) {
      reason = "the local disk has no space left for its copy";
    } else if (message.startsWith("Unable to execute HTTP request") && !endpoint.isEmpty()) {
      reason = withoutAttempts(message) + " (" + endpoint + ")";
    } else {
      reason = withoutAttempts(message);
    }
    return new IOException(object + ": " + shown(reason));
  }

  private static String whyNoCredentials(String message) {
    String faults =
        SOURCE
            .matcher(message.substring(message.indexOf(": [") + 1))
            .results()
            .filter(source -> !UNUSED_SOURCE.matcher(source.group(2)).find())
            .map(S3Failures::fault)
            .collect(Collectors.joining("; "));
    return faults.isEmpty()
        ? "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for this process, or give it a role"
        : faults;
  }

  private static String fault(MatchResult source) {
    String why = withoutAttempts(source.group(2)).replaceFirst("(?s): ProfileFile\\(.*", "");
    return source.group(1) + ": " + why;
  }

  private static String withoutAttempts(String message) {
    return message.replaceFirst("(?s) ?\\(SDK Attempt Count.*", "");
  }

  private String shown(String foreignText) {
    String text = foreignText;
    for (String secret : secrets) {
      text = text.replace(secret, HIDDEN);
    }
    text = JWT.matcher(text).replaceAll(HIDDEN).replaceAll("[\\p{Cc}\\p{Cf}\\s]+", " ").strip();
    return text.length() > EXPLANATION_CHARS_MAX
        ? text.substring(0, EXPLANATION_CHARS_MAX) + "..."
        : text;
  }
}

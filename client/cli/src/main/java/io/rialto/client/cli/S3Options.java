package io.rialto.client.cli;

import java.util.List;
import picocli.CommandLine.Option;

/** Which S3 store an {@code s3://} address is in. */
public final class S3Options {
  @Option(
      names = "--s3-endpoint",
      paramLabel = "URL",
      description = "An S3 store other than Amazon's, such as https://s3.example.com.")
  private String endpoint = "";

  @Option(
      names = "--s3-region",
      paramLabel = "REGION",
      description =
          "The bucket's region (default: AWS_REGION or the profile's; without either, us-east-1"
              + " for --s3-endpoint).")
  private String region = "";

  public String endpoint() {
    return endpoint;
  }

  public String region() {
    return region;
  }

  /** The same options for another program. */
  public List<String> words() {
    return List.of("--s3-endpoint=" + endpoint, "--s3-region=" + region);
  }
}

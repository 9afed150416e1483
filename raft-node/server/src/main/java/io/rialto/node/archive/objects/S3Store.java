package io.rialto.node.archive.objects;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.RestoreRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.StorageClass;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Objects below a prefix of an S3 bucket. Every call has a deadline, retries included.
 *
 * <p>Credentials come from the AWS SDK's default chain. Profiles with {@code credential_process} or
 * {@code aws login}, and an EC2 instance's role, are untested.
 */
final class S3Store implements ObjectStore {
  private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
  private static final Duration CALL_MAX = Duration.ofSeconds(20);
  private static final Duration TRANSFER_MAX = Duration.ofMinutes(15);

  /** For how long a restored copy stays readable. */
  private static final int RESTORE_DAYS = 7;

  private final StoreAddress address;
  private final String bucket;
  private final String prefix;
  private final DefaultCredentialsProvider credentials =
      DefaultCredentialsProvider.builder().build();
  private final S3Failures failures = new S3Failures();
  private S3Client client;

  S3Store(StoreAddress address, String bucket, String prefix) {
    this.address = address;
    this.bucket = bucket;
    this.prefix = prefix;
  }

  private synchronized S3Client client() {
    if (client == null) {
      S3ClientBuilder builder =
          S3Client.builder()
              .credentialsProvider(() -> failures.hiding(credentials.resolveCredentials()))
              .httpClientBuilder(
                  UrlConnectionHttpClient.builder()
                      .connectionTimeout(SILENCE_MAX)
                      .socketTimeout(SILENCE_MAX))
              .overrideConfiguration(calls -> calls.apiCallTimeout(CALL_MAX))
              // Other stores refuse the default checksums, and chunked signatures.
              .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
              .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
              .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
      if (!address.endpoint().isEmpty()) {
        builder.endpointOverride(URI.create(address.endpoint())).forcePathStyle(true);
        builder.region(configuredRegion());
      }
      if (!address.region().isEmpty()) {
        builder.region(Region.of(address.region()));
      }
      client = builder.build();
    }
    return client;
  }

  /** For a store other than Amazon's, to which the host's own EC2 region means nothing. */
  private static Region configuredRegion() {
    return new AwsRegionProviderChain(
            new SystemSettingsRegionProvider(),
            new AwsProfileRegionProvider(),
            () -> Region.US_EAST_1)
        .getRegion();
  }

  @Override
  public String nameOf(String key) {
    return "s3://" + bucket + "/" + prefix + key;
  }

  @Override
  public void put(String key, Path file) throws IOException {
    String md5 = md5Of(file);
    call(
        key,
        s3 ->
            s3.putObject(
                put ->
                    put.bucket(bucket)
                        .key(prefix + key)
                        .contentMD5(md5)
                        .overrideConfiguration(call -> call.apiCallTimeout(TRANSFER_MAX)),
                file));
  }

  /** A bucket with Object Lock demands a checksum, and this is the one that every store knows. */
  private static String md5Of(Path file) throws IOException {
    try (InputStream content = Files.newInputStream(file)) {
      return Md5Utils.md5AsBase64(content);
    }
  }

  @Override
  public void get(String key, Path file) throws IOException {
    call(
        key,
        s3 ->
            s3.getObject(
                get ->
                    get.bucket(bucket)
                        .key(prefix + key)
                        .overrideConfiguration(call -> call.apiCallTimeout(TRANSFER_MAX)),
                (response, body) -> save(body, response.contentLength(), file)));
  }

  /** The JDK takes a connection that ends early for the end of the body. */
  private static long save(InputStream body, Long bytes, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      long saved = body.transferTo(out);
      if (bytes != null && saved != bytes) {
        throw new IOException("the download was truncated");
      }
      return saved;
    }
  }

  @Override
  public Optional<Head> head(String key) throws IOException {
    try {
      HeadObjectResponse head = headOf(key);
      return Optional.of(new Head(head.contentLength(), temperature(head)));
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    }
  }

  private HeadObjectResponse headOf(String key) throws IOException {
    return call(
        key,
        s3 -> {
          try {
            return s3.headObject(head -> head.bucket(bucket).key(prefix + key));
          } catch (S3Exception refused) {
            throw explained(s3, key, refused);
          }
        });
  }

  /** The reply to HEAD has no body, so the store's explanation is asked for with a GET. */
  private S3Exception explained(S3Client s3, String key, S3Exception refused) {
    if (refused.statusCode() != 400 && refused.statusCode() != 403) {
      return refused;
    }
    try {
      s3.getObject(get -> get.bucket(bucket).key(prefix + key).range("bytes=0-0")).abort();
      return refused;
    } catch (S3Exception again) {
      return again.statusCode() == refused.statusCode() ? again : refused;
    }
  }

  private static Temperature temperature(HeadObjectResponse head) {
    if (head.restore() != null) {
      return head.restore().contains("\"true\"") ? Temperature.RESTORING : Temperature.READABLE;
    }
    boolean isCold =
        head.storageClass() == StorageClass.GLACIER
            || head.storageClass() == StorageClass.DEEP_ARCHIVE
            || head.archiveStatus() != null;
    return isCold ? Temperature.COLD : Temperature.READABLE;
  }

  @Override
  public List<Listed> list(String directory) throws IOException {
    return call(
        directory,
        s3 ->
            s3
                .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + directory))
                .contents()
                .stream()
                .map(
                    object ->
                        new Listed(
                            object.key().substring(prefix.length()),
                            object.size() + " " + object.eTag(),
                            object.lastModified()))
                .toList());
  }

  @Override
  public void delete(String key) throws IOException {
    call(key, s3 -> s3.deleteObject(delete -> delete.bucket(bucket).key(prefix + key)));
  }

  @Override
  public void restore(String key) throws IOException {
    HeadObjectResponse head = headOf(key);
    if (temperature(head) == Temperature.COLD) {
      // Intelligent-Tiering moves the object back for good, and refuses a number of days.
      RestoreRequest request =
          RestoreRequest.builder().days(head.archiveStatus() == null ? RESTORE_DAYS : null).build();
      call(
          key,
          s3 ->
              s3.restoreObject(
                  ask -> ask.bucket(bucket).key(prefix + key).restoreRequest(request)));
    }
  }

  private <T> T call(String key, Function<S3Client, T> request) throws IOException {
    try {
      return request.apply(client());
    } catch (S3Exception refused) {
      throw failures.ofStore(nameOf(key), refused);
    } catch (SdkException | UncheckedIOException | IllegalArgumentException failed) {
      throw failures.ofClient(nameOf(key), address.endpoint(), failed);
    }
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
    }
    credentials.close();
  }
}

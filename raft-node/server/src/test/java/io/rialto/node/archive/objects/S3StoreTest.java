package io.rialto.node.archive.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Replies that a real store gives only when it is large or broken. */
final class S3StoreTest {
  private static final String SECRET = "the-secret-key";

  @TempDir Path directory;
  private HttpServer server;
  private ObjectStore store;

  @BeforeEach
  void start() throws IOException {
    // First in the SDK's chain, so that it looks nowhere else.
    System.setProperty("aws.accessKeyId", "test");
    System.setProperty("aws.secretAccessKey", SECRET);
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.start();
    String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
    store = new StoreAddress("s3://bucket/in", endpoint, "us-east-1").open();
  }

  @AfterEach
  void stop() throws IOException {
    store.close();
    server.stop(0);
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
  }

  @Test
  void aListingHasEveryPage() throws IOException {
    serve(
        call ->
            reply(
                call,
                200,
                call.getRequestURI().getQuery().contains("continuation-token=next")
                    ? page("b", "<IsTruncated>false</IsTruncated>")
                    : page(
                        "a",
                        "<IsTruncated>true</IsTruncated>"
                            + "<NextContinuationToken>next</NextContinuationToken>")));

    assertThat(store.list("")).extracting(ObjectStore.Listed::key).containsExactly("a", "b");
  }

  @Test
  void aDownloadThatIsCutOffFailsAndNamesTheObject() {
    serve(
        call -> {
          call.sendResponseHeaders(200, 100);
          call.getResponseBody().write(new byte[40]);
          call.getResponseBody().flush();
          throw new IOException("closes the connection");
        });

    assertThatThrownBy(() -> store.get("a", directory.resolve("a")))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("s3://bucket/in/a: ");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
  void aFullLocalDiskIsNotBlamedOnTheStore() {
    serve(call -> reply(call, 200, "content"));

    assertThatThrownBy(() -> store.get("a", Path.of("/dev/full")))
        .hasMessage("s3://bucket/in/a: the local disk has no space left for its copy");
  }

  @Test
  void aStoreThatDoesNotAnswerIsNamed() {
    int port = server.getAddress().getPort();
    serve(HttpExchange::close);

    assertThatThrownBy(() -> store.list(""))
        .hasMessageEndingWith("(http://127.0.0.1:" + port + ")");
  }

  @Test
  void aMissingBucketIsNotAMissingObject() {
    serve(
        call -> {
          String code = call.getRequestURI().getPath().endsWith("a") ? "NoSuchKey" : "NoSuchBucket";
          reply(call, 404, "<Error><Code>" + code + "</Code></Error>");
        });

    assertThatThrownBy(() -> store.get("a", directory.resolve("a")))
        .isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(() -> store.get("b", directory.resolve("b")))
        .hasMessage("s3://bucket/in/b: the store answered 404 NoSuchBucket");
  }

  @Test
  void anUploadHasTheChecksumThatObjectLockDemands() throws IOException {
    List<String> checksums = new CopyOnWriteArrayList<>();
    serve(
        call -> {
          checksums.add(String.valueOf(call.getRequestHeaders().getFirst("Content-MD5")));
          call.getRequestBody().readAllBytes();
          reply(call, 200, "");
        });

    store.put("a", Files.writeString(directory.resolve("a"), "abc"));

    // RFC 1321's value for "abc".
    assertThat(checksums).containsExactly("kAFQmDzST7DWlj99KOF/cg==");
  }

  @Test
  void aRefusalHasTheStoresExplanationOnOneLineAndNoSecret() {
    refuse(403, "AccessDenied", "The key " + SECRET + "\nmay not " + "read ".repeat(500));

    assertThatThrownBy(() -> store.get("a", directory.resolve("a")))
        .hasMessageStartingWith(
            "s3://bucket/in/a: the store answered 403 AccessDenied: The key [hidden] may not read")
        .hasMessageEndingWith("...")
        .hasNoCause();
  }

  @Test
  void aRefusedHeadIsExplainedToo() {
    refuse(403, "SignatureDoesNotMatch", "Check your key.");

    assertThatThrownBy(() -> store.head("a"))
        .hasMessageEndingWith("403 SignatureDoesNotMatch: Check your key.");
  }

  @Test
  void aBucketInAnotherRegionNamesIt() {
    serve(
        call -> {
          call.getResponseHeaders().set("x-amz-bucket-region", "eu-west-1");
          reply(call, 301, "");
        });

    assertThatThrownBy(() -> store.head("a"))
        .hasMessageContaining("answered 301")
        .hasMessageEndingWith("(the bucket is in the region eu-west-1; see --s3-region)");
  }

  private void refuse(int status, String code, String message) {
    serve(
        call ->
            reply(
                call,
                status,
                call.getRequestMethod().equals("HEAD")
                    ? ""
                    : "<Error><Code>%s</Code><Message>%s</Message></Error>"
                        .formatted(code, message)));
  }

  private void serve(HttpHandler handler) {
    server.createContext("/", handler);
  }

  private static String page(String key, String more) {
    return "<ListBucketResult>%s<Contents><Key>in/%s</Key><Size>1</Size></Contents></ListBucketResult>"
        .formatted(more, key);
  }

  static void reply(HttpExchange call, int status, String xml) throws IOException {
    byte[] body = xml.getBytes(UTF_8);
    try (call) {
      call.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      call.getResponseBody().write(body);
    }
  }
}

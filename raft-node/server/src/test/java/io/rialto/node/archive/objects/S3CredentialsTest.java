package io.rialto.node.archive.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each source of the default credential chain, in a JVM with an environment of its own. One server
 * on loopback plays S3 and all of Amazon's token services.
 */
@Tag("full")
@Tag("suite-repair")
final class S3CredentialsTest {
  private static final String ROLE = "arn:aws:iam::123456789012:role/rialto";
  private static final String TOKEN = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJyaWFsdG8ifQ.c2ln";

  @TempDir Path home;
  private final List<String> signatures = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private String endpoint;
  private volatile boolean refusesTokens;

  /** Lists a bucket, and prints why that fails. */
  public static void main(String[] arguments) {
    try (ObjectStore store = new StoreAddress("s3://bucket", arguments[0], "").open()) {
      store.list("");
    } catch (IOException failure) {
      System.out.println(failure.getMessage());
    }
  }

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::answer);
    server.start();
    endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aServiceAccountsTokenIsExchangedForItsRole() throws Exception {
    assertSigned(list(webIdentity()), "AssumeRoleWithWebIdentity", "us-east-1");
  }

  @Test
  void aRefusedTokenIsExplainedAndNotShown() throws Exception {
    refusesTokens = true;

    assertThat(list(webIdentity()))
        .contains("no S3 credentials: WebIdentityToken", "Incorrect token audience in [hidden]")
        .doesNotContain(TOKEN, "Container");
  }

  @Test
  void aProfileAssumesItsRoleAndNamesTheRegion() throws Exception {
    write(
        ".aws/config",
        """
        [default]
        role_arn = %s
        source_profile = keys
        region = eu-north-1
        [profile keys]
        aws_access_key_id = own
        aws_secret_access_key = own-secret
        """
            .formatted(ROLE));

    assertSigned(list(Map.of()), "AssumeRole", "eu-north-1");
  }

  @Test
  void aSingleSignOnSessionIsUsedAndAwsRegionWins() throws Exception {
    write(
        ".aws/config",
        """
        [default]
        sso_session = abc
        sso_account_id = 123456789012
        sso_role_name = rialto
        region = eu-north-1
        [sso-session abc]
        sso_region = us-east-1
        sso_start_url = https://sso.invalid/start
        """);
    // Named by the SHA-1 of the session's name.
    write(
        ".aws/sso/cache/a9993e364706816aba3e25717850c26c9cd0d89d.json",
        "{\"accessToken\":\"t\",\"expiresAt\":\"2099-01-01T00:00:00Z\"}");

    assertSigned(list(Map.of("AWS_REGION", "eu-west-1")), "SSO", "eu-west-1");
  }

  @Test
  void aContainersAgentSuppliesCredentials() throws Exception {
    assertSigned(
        list(Map.of("AWS_CONTAINER_CREDENTIALS_FULL_URI", endpoint + "/agent")),
        "Agent",
        "us-east-1");
  }

  @Test
  void withoutAnySourceTheMessageSaysWhatToSet() throws Exception {
    assertThat(list(Map.of()))
        .contains("no S3 credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    assertThat(list(Map.of("AWS_PROFILE", "mistyped")))
        .contains("no credentials for profile 'mistyped'");
  }

  private void assertSigned(String output, String key, String region) {
    assertThat(signatures)
        .as(output)
        .singleElement()
        .asString()
        .containsPattern("Credential=" + key + "/\\d{8}/" + region + "/s3/");
  }

  private Map<String, String> webIdentity() throws IOException {
    // Without a region, which EKS sets too, the SDK ignores AWS_ENDPOINT_URL for this exchange.
    return Map.of(
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        write("token", TOKEN).toString(),
        "AWS_ROLE_ARN",
        ROLE,
        "AWS_REGION",
        "us-east-1");
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    return Files.writeString(home.resolve(name), text);
  }

  private String list(Map<String, String> variables) throws IOException, InterruptedException {
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Duser.home=" + home,
            // No name resolves, so nothing but the server here can be reached.
            "-Djdk.net.hosts.file=" + write("hosts", ""),
            "-cp",
            System.getProperty("java.class.path"),
            getClass().getName(),
            endpoint);
    jvm.environment().keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_proxy"));
    jvm.environment().putAll(variables);
    jvm.environment().put("HOME", home.toString());
    jvm.environment().put("AWS_ENDPOINT_URL", endpoint);
    jvm.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    Process process = jvm.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private void answer(HttpExchange call) throws IOException {
    String request = new String(call.getRequestBody().readAllBytes(), UTF_8);
    switch (call.getRequestURI().getPath()) {
      case "/" -> assumeRole(call, request.replaceFirst("(?s).*Action=(\\w+).*", "$1"));
      case "/federation/credentials" ->
          S3StoreTest.reply(
              call,
              200,
              """
              {"roleCredentials": {"accessKeyId": "SSO", "secretAccessKey": "secret",
                "sessionToken": "session", "expiration": 4070908800000}}
              """);
      case "/agent" ->
          S3StoreTest.reply(
              call,
              200,
              """
              {"AccessKeyId": "Agent", "SecretAccessKey": "secret", "Token": "session",
                "Expiration": "2099-01-01T00:00:00Z"}
              """);
      default -> {
        signatures.add(call.getRequestHeaders().getFirst("Authorization"));
        S3StoreTest.reply(call, 200, "<ListBucketResult/>");
      }
    }
  }

  /** The key that it grants is named after the action. */
  private void assumeRole(HttpExchange call, String action) throws IOException {
    if (refusesTokens) {
      S3StoreTest.reply(
          call,
          403,
          """
          <ErrorResponse><Error><Code>AccessDenied</Code>
          <Message>Incorrect token audience in %s</Message></Error></ErrorResponse>
          """
              .formatted(TOKEN));
      return;
    }
    S3StoreTest.reply(
        call,
        200,
        """
        <%1$sResponse><%1$sResult><Credentials><AccessKeyId>%1$s</AccessKeyId>
        <SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>
        <Expiration>2099-01-01T00:00:00Z</Expiration></Credentials></%1$sResult></%1$sResponse>
        """
            .formatted(action));
  }
}

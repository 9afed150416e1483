package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.atlassian.oai.validator.OpenApiInteractionValidator;
import com.atlassian.oai.validator.model.Request;
import com.atlassian.oai.validator.model.SimpleResponse;
import com.atlassian.oai.validator.report.LevelResolverFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Calls a gateway's HTTP API, and checks every answer against the OpenAPI file. */
record ValidatedApi(String gateway, String token) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final OpenApiInteractionValidator VALIDATOR =
      OpenApiInteractionValidator.createForSpecificationUrl(
              BuiltPrograms.root().resolve("docs/reference/openapi.yaml").toUri().toString())
          // The API may gain fields, and allOf cannot forbid them.
          .withLevelResolver(LevelResolverFactory.withAdditionalPropertiesIgnored())
          .build();

  record Answer(int status, JsonNode body) {
    String at(String pointer) {
      return body.at(pointer).asText();
    }
  }

  static boolean isValid(String path, Request.Method method, int status, String body) {
    SimpleResponse response =
        SimpleResponse.Builder.status(status)
            .withContentType("application/json")
            .withBody(body)
            .build();
    return !VALIDATOR.validateResponse("/api/v1" + path, method, response).hasErrors();
  }

  ValidatedApi loggedIn(String user, String password) throws IOException, InterruptedException {
    Answer login = post("/login", "{'user':'" + user + "','password':'" + password + "'}");
    assertThat(login.status()).isEqualTo(200);
    return new ValidatedApi(gateway, login.at("/token"));
  }

  Answer get(String path) throws IOException, InterruptedException {
    return send(request(path));
  }

  /** Single quotes in the body stand for double ones. */
  Answer post(String path, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        request(path).POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  Answer command(String key, String body) throws IOException, InterruptedException {
    return post("/commands", body, "Idempotency-Key", key);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(gateway + "api/v1" + path))
        .header("Authorization", "Bearer " + token);
  }

  private static Answer send(HttpRequest.Builder builder) throws IOException, InterruptedException {
    HttpRequest request = builder.build();
    HttpResponse<String> got = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    SimpleResponse.Builder response =
        SimpleResponse.Builder.status(got.statusCode()).withBody(got.body());
    got.headers().map().forEach(response::withHeader);
    assertThat(
            VALIDATOR
                .validateResponse(
                    request.uri().getPath(),
                    Request.Method.valueOf(request.method()),
                    response.build())
                .getMessages())
        .as(got.body())
        .isEmpty();
    return new Answer(got.statusCode(), new ObjectMapper().readTree(got.body()));
  }
}

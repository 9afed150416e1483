package io.rialto.client.console.access;

import io.rialto.client.cli.AccessChanges;
import io.rialto.client.console.web.PageCalls.Answer;
import io.rialto.client.console.web.PageCalls.Call;
import io.rialto.client.console.web.PageCalls.Question;
import io.rialto.client.sdk.AccessClient;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.ListTiersRequest;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.MakeCodeReply;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.shape.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** User management for administrators; the nodes check the visitor's own token. Thread-safe. */
public final class UserCalls {
  private static final int USERS_SHOWN = 100;
  private static final int EVENTS_SHOWN = 50;

  private final Visitors visitors;

  public UserCalls(Visitors visitors) {
    this.visitors = visitors;
  }

  /** By their names. */
  public Map<String, Call> all() {
    return Map.of(
        "users",
        this::list,
        "put-user",
        this::put,
        "reset-code",
        this::makeCode,
        "set-tier",
        this::setTier);
  }

  /** The users whose names contain a text, and the end of the access log. */
  private CompletableFuture<Answer> list(Question question) {
    return visitors.send(
        question.token(),
        client -> {
          ObjectNode json = JsonNodeFactory.instance.objectNode();
          putUsers(json, client.access(), question.text("search").toLowerCase(Locale.ROOT));
          putTiers(json.putArray("tiers"), client.access());
          try {
            putLog(json.putArray("log"), client.access());
          } catch (IOException inTheArchive) {
            json.put("logFault", inTheArchive.getMessage());
          }
          return Answer.of(json);
        });
  }

  private static void putUsers(ObjectNode json, AccessClient access, String search)
      throws IOException {
    List<UserEntry> found =
        access.list(AccessGrpc.getListUsersMethod(), ListUsersRequest.getDefaultInstance()).stream()
            .filter(user -> user.getUser().toLowerCase(Locale.ROOT).contains(search))
            .toList();
    ArrayNode users = json.put("count", found.size()).putArray("users");
    for (UserEntry user : found.subList(0, Math.min(found.size(), USERS_SHOWN))) {
      users
          .addObject()
          .put("user", user.getUser())
          .put("role", user.getRole().name().toLowerCase(Locale.ROOT))
          .put("isPremium", user.getIsPremium())
          .put("isDisabled", user.getIsDisabled())
          .put("hasPassword", user.getMayLogIn())
          .put("lastUsed", user.getLastUsedMillis());
    }
  }

  private static void putTiers(ArrayNode tiers, AccessClient access) throws IOException {
    for (TierLimits tier :
        access.list(AccessGrpc.getListTiersMethod(), ListTiersRequest.getDefaultInstance())) {
      long millis = tier.getHistoryMillis();
      tiers
          .addObject()
          .put("tier", tier.getIsPremium() ? "premium" : "free")
          .put("history", millis == 0 ? "" : DurationText.of(Duration.ofMillis(millis)))
          .put("commandsPerSecond", tier.getCommandsPerSecond())
          .put("burst", tier.getBurst())
          .put("quotesPerMinute", tier.getQuotesPerMinute());
    }
  }

  /** An empty field is no limit. */
  private CompletableFuture<Answer> setTier(Question question) {
    String history = question.text("history");
    Duration window =
        history.isEmpty()
            ? Duration.ZERO
            : DurationText.parse(history)
                .orElseThrow(
                    () -> new IllegalArgumentException("History is a time such as 30m or 90d."));
    TierLimits limits =
        TierLimits.newBuilder()
            .setIsPremium(question.flag("isPremium"))
            .setHistoryMillis(window.toMillis())
            .setCommandsPerSecond(limit(question, "commandsPerSecond"))
            .setBurst(limit(question, "burst"))
            .setQuotesPerMinute(limit(question, "quotesPerMinute"))
            .build();
    return visitors.send(
        question.token(),
        client -> {
          AccessReply reply =
              question.once(client.access()).call(AccessGrpc.getSetTierMethod(), limits);
          return Answer.of(AccessCalls.outcome(reply.getCode(), reply.getMessage()));
        });
  }

  private static int limit(Question question, String field) {
    String text = question.text(field);
    if (!text.matches("([1-9][0-9]{0,8})?")) {
      throw new IllegalArgumentException("A limit is a whole number from 1, or empty for none.");
    }
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }

  private static void putLog(ArrayNode log, AccessClient access) throws IOException {
    ReadLogRequest latest = ReadLogRequest.newBuilder().setLatest(EVENTS_SHOWN).build();
    for (AccessEvent event : access.list(AccessGrpc.getReadLogMethod(), latest)) {
      log.addObject()
          .put("time", event.getLogTimeMillis())
          .put("kind", event.getKind().name())
          .put("actor", event.getActor())
          .put("user", event.getUser())
          .put("count", event.getCount())
          .put("detail", event.getDetail());
    }
  }

  /** What the question leaves out stays as it is. */
  private CompletableFuture<Answer> put(Question question) {
    PutUserRequest.Builder request =
        PutUserRequest.newBuilder().setUser(question.text("user")).setIsNew(question.flag("isNew"));
    if (question.body().has("role")) {
      request.setRole(Role.valueOf(question.text("role").toUpperCase(Locale.ROOT)));
    }
    if (question.body().has("isPremium")) {
      request.setIsPremium(question.flag("isPremium"));
    }
    if (question.body().has("isDisabled")) {
      request.setIsDisabled(question.flag("isDisabled"));
    }
    return visitors.send(
        question.token(),
        client -> {
          AccessReply reply =
              request.getIsNew()
                  ? AccessChanges.addUser(question.once(client.access()), request.build())
                  : question
                      .once(client.access())
                      .call(AccessGrpc.getPutUserMethod(), request.build());
          return Answer.of(AccessCalls.outcome(reply.getCode(), reply.getMessage()));
        });
  }

  private CompletableFuture<Answer> makeCode(Question question) {
    MakeCodeRequest request = MakeCodeRequest.newBuilder().setUser(question.text("user")).build();
    return visitors.send(
        question.token(),
        client -> {
          MakeCodeReply reply =
              question.once(client.access()).call(AccessGrpc.getMakeCodeMethod(), request);
          return Answer.of(
              AccessCalls.outcome(reply.getCode(), reply.getMessage())
                  .put("code", reply.getPasswordCode()));
        });
  }
}

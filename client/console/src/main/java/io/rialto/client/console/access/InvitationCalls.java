package io.rialto.client.console.access;

import io.rialto.client.cli.InvitationJson;
import io.rialto.client.console.web.PageCalls.Answer;
import io.rialto.client.console.web.PageCalls.Call;
import io.rialto.client.console.web.PageCalls.Question;
import io.rialto.proto.shape.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Invitations, for administrators; the nodes check the visitor's own token. Thread-safe.
 *
 * @param publicUrl empty if browsers reach the console directly
 */
public record InvitationCalls(Visitors visitors, String publicUrl) {

  /** By their names. */
  public Map<String, Call> all() {
    return Map.of(
        "invitations",
        this::list,
        "create-invitation",
        this::create,
        "revoke-invitation",
        this::revoke);
  }

  private CompletableFuture<Answer> list(Question question) {
    return visitors.send(
        question.token(),
        client -> Answer.of(InvitationJson.of(client.access().listInvitations())));
  }

  private CompletableFuture<Answer> create(Question question) {
    if (!question.text("seats").matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException("Seats is a whole number from 1 to 10,000.");
    }
    int seats = Integer.parseInt(question.text("seats"));
    Duration life =
        DurationText.parse(question.text("expiresIn"))
            .orElseThrow(
                () -> new IllegalArgumentException("The expiry is a time such as 2h or 7d."));
    return visitors.send(
        question.token(),
        client ->
            Answer.of(
                InvitationJson.of(
                    question
                        .once(client.access())
                        .createInvitation(seats, life, question.text("group")),
                    publicUrl)));
  }

  private CompletableFuture<Answer> revoke(Question question) {
    String id = question.text("id");
    return visitors.send(
        question.token(),
        client ->
            Answer.of(
                InvitationJson.of(question.once(client.access()).revokeInvitation(id), publicUrl)));
  }
}

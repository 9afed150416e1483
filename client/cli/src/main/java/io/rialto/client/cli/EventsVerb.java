package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code events USER} and {@code events --all}. */
@Command(
    name = "events",
    description =
        "Prints the changes of orders, cash and shares, oldest first. It ends with the cursor"
            + " to continue from. At a gap in the feed it exits with code 1.")
@ReadOnly
final class EventsVerb extends CallVerb {
  private static final int PAGE_EVENTS = 1_000;
  private static final int WAIT_MILLIS = 3_000;

  @Parameters(paramLabel = "USER", arity = "0..1", description = "The user whose events to print.")
  private String user = "";

  @Option(names = "--all", description = "Print everyone's events.")
  private boolean all;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description =
          "Start after an event's cursor, or the cursor of summary --json (default: the"
              + " beginning).")
  private String after;

  @Option(
      names = "--follow",
      description = "Wait for new events until interrupted, across node failures.")
  private boolean follow;

  @Override
  int run(RialtoClient client) {
    require(all == user.isEmpty(), "name either a user or --all");
    ListEventsRequest.Builder request =
        ListEventsRequest.newBuilder()
            .setUser(user)
            .setAfter(filter("--after", after))
            .setLimit(PAGE_EVENTS)
            .setWaitMillis(follow ? WAIT_MILLIS : 0);
    while (true) {
      CallResult<EventPage> result = client.trading().events(request.build()).join();
      result.body().ifPresent(page -> request.setAfter(page.getCursor()));
      if (!result.isDone()) {
        return end(result, request.getAfter());
      }
      EventPage page = result.orElseThrow();
      page.getEventsList().forEach(this::print);
      // The JVM ignores SIGPIPE, and picocli's writer does not see the stream's errors. The main
      // method tells a closed pipe from a loss.
      if (System.out.checkError()) {
        return ExitCodes.DONE;
      }
      if (!follow && !page.getMore()) {
        return end(result, request.getAfter());
      }
    }
  }

  private void print(Event event) {
    if (json) {
      console().printJson(ResourceJson.of(event));
    } else {
      console().print(CallText.event(event));
    }
  }

  private int end(CallResult<EventPage> result, String cursor) {
    boolean isRejected = result.kind() == CommandResult.Kind.REJECTED;
    boolean canContinue = isRejected ? result.body().isPresent() : !cursor.isEmpty();
    return show(
        new CallResult<>(result.reply(), canContinue ? Optional.of(cursor) : Optional.empty()),
        (object, next) -> object.put("cursor", next),
        next -> List.of((isRejected ? "to skip the gap" : "to continue") + ": --after " + next));
  }
}

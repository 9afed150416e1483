package io.rialto.client.console.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.client.cli.RankingCsv;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Streams a whole ranking as CSV, with one page in memory. If a later page fails, the response is
 * aborted, so that no client takes a part for the whole.
 */
record RankingFile(GatewayClient cluster, ApiRequest request, Response response) {

  /** The answer is still to be written, unless the response is committed. */
  CompletableFuture<JsonAnswer> serve() {
    return serveAfter("", ApiRequest.consistency(request.parameters("consistency")));
  }

  private CompletableFuture<JsonAnswer> serveAfter(String after, Consistency consistency) {
    GetRankingRequest query =
        GetRankingRequest.newBuilder()
            .setAfter(after)
            .setLimit(ConsoleLimits.API_PAGE_ITEMS_MAX)
            .build();
    // Each page has a deadline of its own.
    return new TypedCalls(cluster, new ApiRequest(request.http(), ByteString.EMPTY))
        .read(query, consistency)
        .thenCompose(reply -> send(reply, consistency));
  }

  private CompletableFuture<JsonAnswer> send(QueryReply reply, Consistency consistency) {
    CompletableFuture<JsonAnswer> outcome =
        CompletableFuture.completedFuture(
            TypedCalls.answer(reply, body -> JsonNodeFactory.instance.objectNode()));
    if (reply.getCode() != ResultCode.OK) {
      return response.isCommitted()
          ? CompletableFuture.failedFuture(
              new IOException("the ranking is incomplete: " + reply.getMessage()))
          : outcome;
    }
    try {
      RankingPage page = RankingPage.parseFrom(reply.getBody());
      return write(page)
          .thenCompose(
              written ->
                  page.getNext().isEmpty() ? outcome : serveAfter(page.getNext(), consistency));
    } catch (InvalidProtocolBufferException malformed) {
      return CompletableFuture.failedFuture(malformed);
    }
  }

  private CompletableFuture<Void> write(RankingPage page) {
    boolean isFirst = !response.isCommitted();
    boolean isLast = page.getNext().isEmpty();
    if (isFirst) {
      response
          .getHeaders()
          .put(HttpHeader.CONTENT_TYPE, "text/csv; charset=utf-8")
          .put(HttpHeader.CACHE_CONTROL, "no-store")
          .put(HttpHeader.CONTENT_DISPOSITION, "attachment; filename=\"ranking.csv\"")
          .put("Rialto-Total", page.getTotal());
      if (!isLast) {
        // After "Connection: close", Jetty would send no chunks, and an abort would look like the
        // end.
        response.getHeaders().put(HttpHeader.TRANSFER_ENCODING, "chunked");
      }
    }
    Callback.Completable written = new Callback.Completable();
    Content.Sink.write(
        response, isLast, (isFirst ? RankingCsv.HEADER : "") + RankingCsv.rows(page), written);
    return written;
  }
}

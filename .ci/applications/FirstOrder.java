import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Consistency;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** ENDPOINT TLS_ENDPOINT TLS_FOLDER: orders at one cluster, and logs in to another with mTLS. */
public class FirstOrder {
  public static void main(String[] arguments) {
    try (RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(arguments[0])))) {
      client.add("alice", 10_000_00);
      PlaceOrderRequest buy =
          PlaceOrderRequest.newBuilder()
              .setClientId(UUID.randomUUID().toString())
              .setSide("buy")
              .setSymbol("ABC")
              .setShares(1)
              .setType("market")
              .build();
      System.out.println(
          "order " + client.trading().placeOrder("alice", buy).join().orElseThrow().getStatus());
      client.summary("alice", Consistency.STRICT).join();
    }
    ClientOptions secure =
        ClientOptions.of(List.of(arguments[1]))
            .withTls(Path.of(arguments[2]))
            .withCertificateOf("root");
    try (RialtoClient client = RialtoClient.connect(secure)) {
      client.trading().rules().join().orElseThrow();
    }
  }
}

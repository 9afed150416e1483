package io.rialto.quoteproxy.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.quoteproxy.Limits;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ListingsReaderTest {
  private static final String ROWS =
      """
      [{"symbol":"brk.b","description":" BERKSHIRE\\n\\u202eHATHAWAY\\u0000\\ud800 ","currency":"USD"},
       {"access":{"symbol":"NO"},"symbol":"SAN","name":"Santander <b>Ü</b>","isin":null},
       {"symbol":"SAN","name":"a second listing"}, null, [{"symbol":"NO","name":"nested"}],
       {"symbol":"SAP","name":"in euros","currency":"EUR"}, {"symbol":"VOD.L","name":"London"},
       {"symbol":"A B","name":"no symbol"}, {"symbol":7,"name":"a number"}, {"symbol":"X"}]""";

  private static List<ListedCompany> read(InputStream reply) throws ListingsException {
    ListingsReader reader = new ListingsReader(Provider.FINNHUB);
    reader.read(reply);
    return reader.companies();
  }

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  @Test
  void onlyTradableRowsAreKeptWithPlainNames() throws Exception {
    for (String reply : List.of(ROWS, "{\"meta\":[{}],\"data\":" + ROWS + ",\"count\":9}")) {
      assertThat(read(stream(reply)))
          .map(company -> company.getSymbol() + "=" + company.getName())
          .containsExactly("BRK.B=BERKSHIRE HATHAWAY", "SAN=Santander <b>Ü</b>");
    }
  }

  @Test
  void aLongNameIsCutBetweenCharacters() throws Exception {
    String name = "x" + "😀".repeat(100);

    assertThat(read(stream("[{\"symbol\":\"A\",\"name\":\"" + name + "\"}]")).get(0).getName())
        .isEqualTo("x" + "😀".repeat(59));
  }

  @Test
  void anEndlessReplyAndTooManyCompaniesAreRefused() {
    for (String beginning : List.of("[", "[{\"figi\":\"", "[{\"name\":\"", "[{\"")) {
      InputStream blanks =
          new InputStream() {
            @Override
            public int read() {
              return ' ';
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
              Arrays.fill(bytes, offset, offset + length, (byte) ' ');
              return length;
            }
          };
      assertThatThrownBy(() -> read(new SequenceInputStream(stream(beginning), blanks)))
          .hasMessageContaining("longer than");
    }
    String many =
        IntStream.rangeClosed(0, Limits.LISTINGS_MAX)
            .mapToObj(i -> "{\"symbol\":\"S" + i + "\",\"name\":\"n\"}")
            .collect(Collectors.joining(",", "[", "]"));
    assertThatThrownBy(() -> read(stream(many))).hasMessageContaining("more than");
  }

  @Test
  void aMutatedReplyIsRefusedOrGivesOnlyValidCompanies() {
    Random random = new Random(113);
    int accepted = 0;
    for (int round = 0; round < 3_000; round++) {
      byte[] reply = (round % 2 == 0 ? ROWS : "{\"data\":" + ROWS + "}").getBytes(UTF_8);
      for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
        reply[random.nextInt(reply.length)] =
            random.nextBoolean() ? (byte) random.nextInt() : reply[random.nextInt(reply.length)];
      }
      int length = random.nextInt(10) == 0 ? random.nextInt(reply.length) : reply.length;
      try {
        List<ListedCompany> companies = read(new ByteArrayInputStream(reply, 0, length));
        assertThat(length).isEqualTo(reply.length);
        assertThat(companies)
            .as("round %d", round)
            .allMatch(company -> company.getName().matches("\\P{C}{1,120}"))
            .map(ListedCompany::getSymbol)
            .doesNotHaveDuplicates()
            .allMatch(SymbolRules.EXCHANGE::accepts);
        accepted++;
      } catch (ListingsException refused) {
        assertThat(refused).hasMessageStartingWith("the reply ").hasNoCause();
      }
    }
    assertThat(accepted).isBetween(300, 2_700);
  }
}

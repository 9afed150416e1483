package io.rialto.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("P7")
class WorkloadParserTest {

  private static final long PLACE = 7;

  @Test
  void everyCommandsFieldsGoWhereTheyBelong() {
    assertThat(command("ADD,alice,63511.53"))
        .isEqualTo(of(CommandKind.ADD).setUser("alice").setAmountCents(6_351_153).build());
    assertThat(command("QUOTE,alice,ABC"))
        .isEqualTo(of(CommandKind.QUOTE).setUser("alice").setSymbol("ABC").build());
    assertThat(command("BUY,alice,S,276.83")).isEqualTo(order(CommandKind.BUY, "S", 27_683));
    assertThat(command("SELL,alice,S,0.5")).isEqualTo(order(CommandKind.SELL, "S", 50));
    assertThat(command("COMMIT_BUY,alice")).isEqualTo(plain(CommandKind.COMMIT_BUY));
    assertThat(command("CANCEL_BUY,alice")).isEqualTo(plain(CommandKind.CANCEL_BUY));
    assertThat(command("COMMIT_SELL,alice")).isEqualTo(plain(CommandKind.COMMIT_SELL));
    assertThat(command("CANCEL_SELL,alice")).isEqualTo(plain(CommandKind.CANCEL_SELL));
    assertThat(command("DISPLAY_SUMMARY,alice")).isEqualTo(plain(CommandKind.DISPLAY_SUMMARY));
    assertThat(command("SET_BUY_AMOUNT,alice,XY,1"))
        .isEqualTo(order(CommandKind.SET_BUY_AMOUNT, "XY", 100));
    assertThat(command("SET_SELL_AMOUNT,alice,XY,1.00"))
        .isEqualTo(order(CommandKind.SET_SELL_AMOUNT, "XY", 100));
    assertThat(command("SET_BUY_TRIGGER,alice,XY,0.01"))
        .isEqualTo(order(CommandKind.SET_BUY_TRIGGER, "XY", 1));
    assertThat(command("SET_SELL_TRIGGER,alice,XY,10000000000.00"))
        .isEqualTo(order(CommandKind.SET_SELL_TRIGGER, "XY", 1_000_000_000_000L));
    assertThat(command("CANCEL_SET_BUY,alice,XY"))
        .isEqualTo(of(CommandKind.CANCEL_SET_BUY).setUser("alice").setSymbol("XY").build());
    assertThat(command("CANCEL_SET_SELL,alice,XY"))
        .isEqualTo(of(CommandKind.CANCEL_SET_SELL).setUser("alice").setSymbol("XY").build());
    assertThat(command("DUMPLOG,alice,./her.xml"))
        .isEqualTo(of(CommandKind.DUMPLOG).setUser("alice").setFilename("./her.xml").build());
    assertThat(command("DUMPLOG,./testLOG"))
        .isEqualTo(of(CommandKind.DUMPLOG).setFilename("./testLOG").build());
  }

  @Test
  void onlyADumpWithoutUserIsADumpOfEveryone() {
    assertThat(wellFormed("DUMPLOG,./testLOG").isDumpOfEveryone()).isTrue();
    assertThat(wellFormed("DUMPLOG,alice,./testLOG").isDumpOfEveryone()).isFalse();
    assertThat(malformed("DUMPLOG,,./testLOG").reason()).contains("user is missing");
  }

  @Test
  void theNumberInBracketsIsTheLinesNumberElseItsPlaceIs() {
    assertThat(wellFormed("[99] COMMIT_BUY,alice").number()).isEqualTo(99);
    assertThat(wellFormed("[99] COMMIT_BUY,alice").command().getNumber()).isEqualTo(99);
    assertThat(wellFormed("COMMIT_BUY,alice").number()).isEqualTo(PLACE);
    assertThat(wellFormed("[999999999999] COMMIT_BUY,alice").number()).isEqualTo(999_999_999_999L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COMMIT_BUY,alice ",
        "COMMIT_BUY,alice  \t ",
        "COMMIT_BUY,alice\r",
        "COMMIT_BUY,alice \r"
      })
  void blanksAndACarriageReturnAtTheEndAreDropped(String text) {
    assertThat(command(text)).isEqualTo(plain(CommandKind.COMMIT_BUY));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\t \r", "\r", ",,,", ";; ;\r"})
  void emptyLinesAreSkipped(String text) {
    assertThat(WorkloadParser.parse(text, PLACE)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ADD,alice,1234.5,",
        "ADD, alice ,\t1234.50,,",
        "ADD,alice,,1234.50",
        "add,alice,1234.50",
        "Add,alice,$1234.50",
        "ADD,alice,\"$1,234.50\"",
        "ADD;alice;1\u00a0234,50\u00a0$",
        "ADD;alice;1\u202f234,5",
        "ADD,alice,1 234.50 USD",
        "ADD,alice,1'234.50",
        "ADD,alice,1.23450E+03",
        "ADD;alice;1,2345000e+03",
        "ADD;alice;1234,5",
        "ADD;alice;1.234,50",
        "ADD\talice\t1234.5",
        "\"ADD\",\"alice\",\"1,234.50\"",
        "\"ADD,alice,1234.5\"",
      })
  void whatSpreadsheetsMakeOfALineIsTheLine(String text) {
    assertThat(command(text))
        .isEqualTo(of(CommandKind.ADD).setUser("alice").setAmountCents(123_450).build());
  }

  @Test
  void aValueMayHoldWhatSeparatesOthers() {
    assertThat(command("ADD,a;b,1").getUser()).isEqualTo("a;b");
    assertThat(command("ADD,a\"b,1").getUser()).isEqualTo("a\"b");
    assertThat(command("DUMPLOG,alice,\"a, b.xml\"").getFilename()).isEqualTo("a, b.xml");
  }

  @Test
  void symbolsAreMadeUpperCase() {
    assertThat(command("QUOTE,alice,aBc").getSymbol()).isEqualTo("ABC");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "ADD,umhaEY4lil,-73280.58 | \"-73280.58\" is out of range",
        "ADD,alice,-1 | \"-1\" is out of range",
        "ADD,alice,+1 | \"+1\" is not an amount",
        "ADD,alice,1e9 | \"1e9\" is not an amount",
        "ADD,alice,0 | \"0\" is out of range",
        "ADD,alice,1.005 | \"1.005\" is not an amount",
        "ADD,alice,1. | \"1.\" is not an amount",
        "ADD,alice,99999999999999999999 | \"99999999999999999999\" is out of range",
        "ADD,alice,10000000000.01 | \"10000000000.01\" is out of range",
        "ADD,alice,$-1 | \"-1\" is not an amount",
        "ADD,alice,$$1 | \"$1\" is not an amount",
        "ADD,alice,12 34 | \"12 34\" is not an amount",
        "ADD,alice,1.2345E+01 | \"1.2345E+01\" is not an amount",
        "ADD,alice,- 1 | \"- 1\" is not an amount",
        "SET_BUY_TRIGGER,alice,ABC,0.00 | price \"0.00\" is out of range",
        "ADD,alice | ADD takes user,amount, which is 2 values, not 1",
        "ADD,alice,1,2 | ADD takes user,amount, which is 2 values, not 3",
        "BUY,alice,ABC | BUY takes user,symbol,amount, which is 3 values, not 2",
        "QUOTE,alice | QUOTE takes user,symbol, which is 2 values, not 1",
        "COMMIT_BUY | COMMIT_BUY takes user, which is 1 value, not 0",
        "COMMIT_BUY,alice,,x | COMMIT_BUY takes user, which is 1 value, not 3",
        "COMMIT_BUY:alice | unknown command \"COMMIT_BUY:alice\": commas, semicolons or tabs separate",
        "ADD,\"alice,1 | a quote is not closed",
        "ADD,\"alice\"s,1 | a value goes on behind its quotes",
        "DUMPLOG,alice, | whether \"alice\" is a user or a file stays open",
        "DUMPLOG | DUMPLOG takes file, which is 1 value, not 0",
        "DUMPLOG,a,b,c | DUMPLOG takes file, which is 1 value, not 3",
        "DUMPLOG, | the file name is missing",
        "QUOTE,alice,.AB | symbol \".AB\" is not 1 to 20 ASCII letters",
        "QUOTE,alice,A_1 | symbol \"A_1\" is not 1 to 20 ASCII letters",
        "QUOTE,alice, | the symbol is missing",
        "QUOTE,,ABC | the user is missing",
        "QUOTE,al ice,ABC | user \"al ice\" is not 1 to 64 printable ASCII",
        "FROBNICATE,alice | unknown command \"FROBNICATE\"",
        "UNRECOGNIZED,alice | unknown command \"UNRECOGNIZED\"",
        "COMMAND_KIND_UNSPECIFIED,alice | unknown command \"COMMAND_KIND_UNSPECIFIED\"",
        ",alice | unknown command \"\"",
        "hello | unknown command \"hello\"",
        "[12 ADD,alice,1 | bracket before the line's number is never closed",
        "[0] ADD,alice,1 | the line's number [0] is not 1 to 999999999999",
        "[-3] ADD,alice,1 | the line's number [-3] is not 1 to 999999999999",
        "[x] ADD,alice,1 | the line's number [x] is not 1 to 999999999999",
        "[] ADD,alice,1 | the line's number [] is not 1 to 999999999999",
        "[1000000000000] ADD,alice,1 | the line's number [1000000000000] is not",
        "[5]ADD,alice,1 | no blank follows the line's number",
        "[5] | no command follows the line's number",
      })
  void aMalformedLineSaysWhichValueBreaksWhichRule(String text, String reason) {
    MalformedLine line = malformed(text);
    assertThat(line.reason()).contains(reason.strip());
    assertThat(line.text()).isEqualTo(text.strip());
  }

  @Test
  void aMalformedLineIsNamedByItsPlaceInTheFileWithTheNumberThatItGivesBeside() {
    assertThat(malformed("[9962] ADD,alice,-1")).asString().startsWith("line 7 [9962]: amount");
    assertThat(malformed("[7] ADD,alice,-1")).asString().startsWith("line 7: amount");
    assertThat(malformed("ADD,alice,-1")).asString().startsWith("line 7: amount");
  }

  @Test
  void aMalformedLineKeepsTheNumberThatItGives() {
    assertThat(malformed("[9962] ADD,umhaEY4lil,-73280.58").number()).isEqualTo(9962);
    assertThat(malformed("ADD,umhaEY4lil,-73280.58").number()).isEqualTo(PLACE);
    assertThat(malformed("[x] ADD,alice,1").number()).isEqualTo(PLACE);
  }

  @Test
  void aUserOf65CharactersIsRefusedAndOneOf64IsNot() {
    assertThat(command("COMMIT_BUY," + "u".repeat(64)).getUser()).hasSize(64);
    assertThat(malformed("COMMIT_BUY," + "u".repeat(65)).reason()).contains("1 to 64 printable");
  }

  @Test
  void utf8BeyondAsciiIsRefusedByTheValueItStandsIn() {
    MalformedLine line = malformed("COMMIT_BUY,z\u00fcrich");
    assertThat(line.reason()).contains("user").contains("printable ASCII");
    assertThat(line.text()).isEqualTo("COMMIT_BUY,z\\u00fcrich");
  }

  @Test
  void controlCharactersInAValueAreRefused() {
    assertThat(malformed("COMMIT_BUY,a\u0000b").reason()).contains("printable ASCII");
    assertThat(malformed("COMMIT_BUY,a\rCOMMIT_BUY,b").reason()).contains("1 value, not 2");
  }

  private static Command command(String text) {
    WorkloadCommand line = wellFormed(text);
    return line.command().toBuilder().clearNumber().build();
  }

  private static WorkloadCommand wellFormed(String text) {
    WorkloadLine line = parse(text);
    assertThat(line).as(text).isInstanceOf(WorkloadCommand.class);
    return (WorkloadCommand) line;
  }

  private static MalformedLine malformed(String text) {
    WorkloadLine line = parse(text);
    assertThat(line).as(text).isInstanceOf(MalformedLine.class);
    return (MalformedLine) line;
  }

  private static WorkloadLine parse(String text) {
    return WorkloadParser.parse(text, PLACE).orElseThrow();
  }

  private static Command.Builder of(CommandKind kind) {
    return Command.newBuilder().setKind(kind);
  }

  private static Command plain(CommandKind kind) {
    return of(kind).setUser("alice").build();
  }

  private static Command order(CommandKind kind, String symbol, long cents) {
    return of(kind).setUser("alice").setSymbol(symbol).setAmountCents(cents).build();
  }
}

package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption.NamePart;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Value;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A method's fields by position and by name. Three of them have the names of options. */
class RequestFieldsTest {
  private static final String SCHEMA =
      """
      name: "put.proto" syntax: "proto3"
      message_type {
        name: "Put"
        field { name: "field" number: 1 type: TYPE_STRING }
        field { name: "json" number: 2 type: TYPE_INT32 proto3_optional: true oneof_index: 0 }
        field { name: "fee_cents" number: 3 type: TYPE_INT64 }
        field { name: "tags" number: 4 type: TYPE_STRING label: LABEL_REPEATED }
        field { name: "user" number: 5 type: TYPE_STRING proto3_optional: true oneof_index: 1 }
        field { name: "ttl" number: 6 type: TYPE_INT64 proto3_optional: true oneof_index: 2 }
        oneof_decl { name: "_json" } oneof_decl { name: "_user" } oneof_decl { name: "_ttl" }
      }
      """;

  private static Message put;
  private static ScriptedNode node;

  @BeforeAll
  static void start() throws IOException, DescriptorValidationException {
    FileDescriptorProto file = TextFormat.parse(SCHEMA, FileDescriptorProto.class);
    put =
        DynamicMessage.getDefaultInstance(
            FileDescriptor.buildFrom(file, new FileDescriptor[0]).getMessageTypes().get(0));
    node = new ScriptedNode(new ScriptedLog());
    node.refusal = () -> Reply.newBuilder().setCode(ResultCode.RULE_FAILED).build();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static CommandLineRun run(String typed) {
    node.requests.clear();
    Contract.Method method = new Contract.Method("Put", false, put, put);
    return CommandLineRun.run(
        new CommandLine(MachineVerb.spec(method, MachineVerbs.tradingCalls())),
        Stream.concat(
                Stream.of("--user", "ann", "--endpoints", node.endpoint()),
                Stream.of(typed.split(" ", -1)))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          k -5 1.50 ["a"] bob 010             | field:"k" json:-5 fee_cents:150 tags:"a" user:"bob" ttl:10
          k - 1 [] - -                        | field:"k" fee_cents:100
          k - 1 []                            | field:"k" fee_cents:100
          k - 1 [] bob                        | field:"k" fee_cents:100 user:"bob"
          -- --field - 1 []                   | field:"--field" fee_cents:100
          --field ttl=0                       | ttl:0
          k --field tags=["a","b"]            | field:"k" tags:["a","b"]
          --field user=bob --field=json=-1 k  | field:"k" json:-1 user:"bob"
          --field fee_cents=150               | fee_cents:150
          --field field=a=b --field user=     | field:"a=b" user:""
          --field field=--json --field user=- | field:"--json" user:"-"
          --field field=@pom.xml              | field:"@pom.xml"
          --field field="a,b"                 | field:'"a,b"'
          """)
  void theArgumentsMakeTheRequest(String typed, String request) throws IOException {
    Message.Builder expected = put.newBuilderForType();
    TextFormat.merge(request, expected);

    assertThat(run(typed).error()).isEmpty();

    assertThat(node.requests.get(0).getCommand().getUser()).isEqualTo("ann");
    assertThat(
            put.getParserForType().parseFrom(node.requests.get(0).getCommand().getCall().getBody()))
        .isEqualTo(expected.build());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          k - 1                             | Missing required parameter: 'TAGS'. With --field
          k                                 | Missing required parameters: 'JSON', 'FEE', 'TAGS'.
          k - 1 [] - - more                 | Unmatched argument
          --field fee=1.50                  | no field 'fee'; the fields are field, json, fee_cents,
          --field =1                        | there is no field ''
          --field ttl                       | --field takes NAME=VALUE, not 'ttl'
          --field ttl=1 --field ttl=1       | ttl is given twice
          --field tags="a" --field tags="b" | tags is given twice: give one [list]
          k - --field json=1                | json is given both by position and with --field
          --field fee_cents=1.50            | fee_cents '1.50' is not a whole number of cents
          --field ttl=-                     | ttl '-' is not of type int64
          --field ttl=                      | ttl '' is not of type int64
          --field json=3000000000           | is not of type int32
          --field ttl=1,json:2              | ttl '1,json:2' is not of type int64
          """)
  void aMistakeIsNamedAndNothingIsSent(String typed, String error) {
    CommandLineRun run = run(typed);

    assertThat(run.error()).contains(error);
    assertThat(run.exitCode()).isEqualTo(ExitCodes.USAGE);
    assertThat(node.requests).isEmpty();
  }

  @Test
  void theHelpShowsBothWays() {
    assertThat(run("--help").out())
        .contains("put [OPTIONS] FIELD JSON FEE TAGS [USER] [TTL]", "--field NAME=VALUE...");
  }

  @Test
  void aOneofAndARequiredFieldKeepTheirRules() {
    RequestFields oneof = new RequestFields(Value.getDefaultInstance());

    assertThat(oneof.requiredCount()).isEqualTo(oneof.all().size());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> oneof.parse(List.of(), List.of("string_value=a", "bool_value=true")))
        .withMessageContaining("exclude each other: give only one");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                new RequestFields(NamePart.getDefaultInstance())
                    .parse(List.of(), List.of("name_part=a")))
        .withMessage("the schema requires is_extension");
  }

  @Test
  void anyValueSetsAtMostItsOwnFieldOrIsRefused() {
    RequestFields fields = new RequestFields(put);
    String[] pool = {
      "=", "-", "@", "0", "7", " ", "\"", "[", "]", ",", "ttl:", "#", "\n", "\\", "é"
    };
    for (int seed = 0; seed < 2_000; seed++) {
      String value =
          new Random(seed)
              .ints(seed % 5, 0, pool.length)
              .mapToObj(i -> pool[i])
              .collect(Collectors.joining());
      var field = fields.all().get(seed % fields.all().size());
      boolean isText = field.getName().equals("field") || field.getName().equals("user");
      try {
        Message parsed = fields.parse(List.of(), List.of(field.getName() + "=" + value));
        assertThat(parsed.getAllFields().keySet()).as("seed %d", seed).isSubsetOf(field);
        assertThat(!isText || parsed.getField(field).equals(value)).as("seed %d", seed).isTrue();
      } catch (IllegalArgumentException refused) {
        assertThat(isText).as("seed %d", seed).isFalse();
        assertThat(refused).as("seed %d", seed).hasMessageContaining(" is not ");
      }
    }
  }
}

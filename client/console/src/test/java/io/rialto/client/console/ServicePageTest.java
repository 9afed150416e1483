package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.rialto.client.browser.Chromium;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.machine.plugin.ContractFiles;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.MachineStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The tab of a custom state machine, whose schema and replies come from a scripted node. */
@Timeout(120)
@Tag("full")
@Tag("suite-console")
class ServicePageTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  /** Protocol Buffers allows markup only in a JSON name. */
  private static final String SCHEMA =
      """
      name: "depot.proto" syntax: "proto3" dependency: "google/protobuf/duration.proto"
      enum_type { name: "Size" value { name: "SMALL" number: 0 } value { name: "LARGE" number: 1 } }
      message_type {
        name: "Box"
        field { name: "label" number: 1 type: TYPE_STRING json_name: "<img src=x>" }
        field { name: "serial_number" number: 2 type: TYPE_UINT64 }
        field { name: "size" number: 3 type: TYPE_ENUM type_name: ".Size" }
        field { name: "seal" number: 4 type: TYPE_BYTES }
        field { name: "floor" number: 5 type: TYPE_INT32 oneof_index: 1 proto3_optional: true }
        field { name: "street" number: 6 type: TYPE_STRING oneof_index: 0 }
        field { name: "is_collected" number: 7 type: TYPE_BOOL oneof_index: 0 }
        field { name: "inner" number: 8 type: TYPE_MESSAGE type_name: ".Box" }
        field { name: "items" number: 9 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Item" }
        field { name: "tags" number: 10 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Box.TagsEntry" }
        field { name: "keep" number: 11 type: TYPE_MESSAGE type_name: ".google.protobuf.Duration" }
        oneof_decl { name: "delivery" } oneof_decl { name: "_floor" }
        nested_type {
          name: "TagsEntry" options { map_entry: true }
          field { name: "key" number: 1 type: TYPE_STRING }
          field { name: "value" number: 2 type: TYPE_SINT64 }
        }
      }
      message_type { name: "Item" field { name: "weight" number: 1 type: TYPE_DOUBLE } }
      service {
        name: "Depot"
        method { name: "Store" input_type: ".Box" output_type: ".Box" }
        method { name: "Find" input_type: ".Item" output_type: ".Box" options { idempotency_level: NO_SIDE_EFFECTS } }
      }
      """;

  @AutoClose private static Chromium chromium;

  private final List<String> errors = new ArrayList<>();
  private ScriptedNode node;
  private ConsoleServer server;
  private Page page;
  private Descriptor box;

  @BeforeAll
  static void startBrowser() throws IOException {
    chromium = Chromium.start();
  }

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.refusal = Reply::getDefaultInstance;
    putInForce("first", SCHEMA);
    server =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
    page = chromium.browser().newPage();
    page.onPageError(errors::add);
  }

  @AfterEach
  void stop() {
    page.close();
    server.close();
    node.close();
    assertThat(errors).isEmpty();
  }

  private void putInForce(String digest, String schema) throws IOException {
    node.schema =
        GetSchemaReply.newBuilder()
            .setDigest(digest)
            .setName("depot")
            .addFiles(DurationProto.getDescriptor().toProto().toByteString())
            .addFiles(TextFormat.parse(schema, FileDescriptorProto.class).toByteString())
            .build();
    box =
        ContractFiles.parse("depot", node.schema.getFilesList(), false)
            .schema()
            .findMessageTypeByName("Box");
    node.status =
        Nodes.status("n1", 7, Role.LEADER, "")
            .setMachine(MachineStatus.newBuilder().setDigest(digest))
            .build();
  }

  private DynamicMessage box(String text) throws IOException {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(box);
    TextFormat.merge(text, message);
    return message.build();
  }

  private DynamicMessage sent() throws IOException {
    return DynamicMessage.parseFrom(box, node.requests.getLast().getCommand().getCall().getBody());
  }

  /** The innermost one of that name. */
  private Locator control(String name) {
    return page.locator("label:has(b:text-is('" + name + "')) > :is(input, textarea, select)")
        .last();
  }

  private void press(String name) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true))
        .click();
  }

  private Locator outcome() {
    return page.locator("#outcome");
  }

  @Test
  void nothingOfTradingIsShownOrAskedForEvenAtItsAddress() {
    List<String> asked = new ArrayList<>();
    page.onRequest(request -> asked.add(request.url()));
    page.onWebSocket(socket -> asked.add(socket.url()));
    page.addInitScript(
        """
        window.shown = "";
        new MutationObserver(() => (shown += document.body?.innerText))
          .observe(document, { subtree: true, childList: true, characterData: true });
        """);

    page.navigate(server.address() + "#trade/ada");

    assertThat(page.locator("header nav a"))
        .hasText(new String[] {"Depot", "Cluster", "Operations"});
    assertThat(page.locator("main nav :is(h3, a)"))
        .hasText(new String[] {"Commands", "Store", "Queries", "Find"});
    assertThat(page.locator("#misdirected")).containsText("has no such page");
    page.click("header [href='#cluster']");
    assertThat(page.locator(".verdict")).containsText("1 of 1 nodes are up");
    assertThat(page.evaluate("shown").toString())
        .contains("Depot")
        .doesNotContainPattern("(?i)trad(e|ing)|price|ranking|market|rules|quote|proxy");
    assertThat(asked).noneMatch(url -> url.matches(".*/(account(\\?.*)?|call/method)"));
  }

  @Test
  void theFormSendsEveryKindOfField() throws IOException {
    page.navigate(server.address());
    control("label").fill(" two\nlines ");
    control("serial_number").fill("18446744073709551615");
    control("size").selectOption("LARGE");
    control("seal").fill("aGk=");
    press("Set floor");
    control("floor").fill("0");
    page.locator("select[aria-label=delivery]").selectOption("street");
    control("street").fill("dropped");
    page.locator("select[aria-label=delivery]").selectOption("is_collected");
    press("Set keep");
    control("keep").fill("1.5s");
    for (int i = 1; i <= 3; i++) {
      press("Add to items");
      assertThat(page.locator("[role=group][aria-label='items " + i + "']")).isVisible();
      control("weight").fill(i + ".5");
    }
    press("Remove items 2");
    press("Add to tags");
    control("key").fill("__proto__");
    control("value").fill("-9007199254740993");
    press("Set inner");
    page.locator("[role=group][aria-label=inner] input").first().fill("7");
    press("Send");

    assertThat(outcome()).containsText("done");
    assertThat(sent())
        .isEqualTo(
            box(
                """
                label: " two\\nlines " serial_number: 18446744073709551615 size: LARGE seal: "hi" floor: 0
                is_collected: false keep { seconds: 1 nanos: 500000000 } inner { serial_number: 7 }
                items { weight: 1.5 } items { weight: 3.5 } tags { key: "__proto__" value: -9007199254740993 }
                """));
    assertThat(node.requests.getLast().getCommand().getUser()).isEqualTo("guest");
    assertThat(Chromium.faults(page)).isEmpty();
  }

  @Test
  void aRecursiveFormEndsAtItsLimitAndFitsAPhone() {
    page.setViewportSize(360, 800);
    page.navigate(server.address());
    for (int depth = 0; depth < 8; depth++) {
      press("Set inner");
      assertThat(page.locator("[aria-label='Unset inner']")).hasCount(depth + 1);
    }

    assertThat(page.locator("[aria-label='Set inner']")).hasCount(0);
    assertThat(page.locator("form")).containsText("The form ends at 8 levels.");
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
  }

  @Test
  void aReplyIsShownByFieldNameAndItsMarkupStaysText() throws IOException {
    DynamicMessage found =
        box(
            "label: '%1$s' serial_number: 9007199254740993 tags { key: '%1$s' value: 1 }"
                .formatted(MARKUP));
    node.queries =
        _ -> completedFuture(QueryReply.newBuilder().setBody(found.toByteString()).build());
    page.navigate(server.address() + "#service/Find");
    control("weight").fill("heavy");
    press("Send");
    assertThat(outcome()).containsText("weight: enter a number such as 1.5.");

    control("weight").fill("2");
    press("Send");

    assertThat(outcome().locator("dt"))
        .containsText(new String[] {"label", "serial_number", "size", "tags", MARKUP});
    assertThat(outcome().locator("dd"))
        .containsText(new String[] {MARKUP, "9007199254740993", "SMALL"});
    assertThat(page.locator("img")).hasCount(0);
    assertThat(node.requests).isEmpty();

    DynamicMessage large = box("items { weight: 1 } ".repeat(1_000));
    node.queries =
        _ -> completedFuture(QueryReply.newBuilder().setBody(large.toByteString()).build());
    press("Send");
    assertThat(outcome().locator("pre")).containsText("\"<img src=x>\": \"\"");
    assertThat(page.locator("img")).hasCount(0);
  }

  @Test
  void aRejectionHasItsReasonAndAMissingSignatureIsExplained() {
    Reply.Builder rejection = Reply.newBuilder().setCode(ResultCode.RULE_FAILED);
    node.refusal = rejection.setReason("FULL").setMessage(MARKUP)::build;
    page.navigate(server.address());
    press("Send");
    assertThat(outcome().locator("dd")).hasText(new String[] {"FULL", MARKUP});
    assertThat(page.locator("img")).hasCount(0);

    node.refusal =
        Reply.newBuilder()
                .setCode(ResultCode.INVALID_ARGUMENT)
                .setMessage("Box needs a valid signature from one of its signers")
            ::build;
    press("Send");
    assertThat(outcome()).containsText("This method needs a signature");
  }

  @Test
  void aCommandWhoseReplyIsLostIsRepeatedUnchangedUnderItsKeyAndTheNextHasAnother() {
    AtomicBoolean isLosing = new AtomicBoolean(true);
    page.route(
        "**/call/method",
        route -> {
          if (isLosing.get()) {
            route.fetch();
            route.abort();
          } else {
            route.resume();
          }
        });
    page.navigate(server.address());
    control("label").fill("first");
    press("Send");
    assertThat(outcome()).containsText("No reply yet");
    assertThat(page.locator("form button.main")).hasAttribute("aria-disabled", "true");
    control("label").fill("second");
    control("label").press("Enter");
    isLosing.set(false);
    assertThat(outcome()).containsText("done");
    List<ExecuteRequest> attempts = List.copyOf(node.requests);
    assertThat(attempts).hasSizeGreaterThan(1);
    assertThat(attempts)
        .extracting(ExecuteRequest::getRequestId)
        .containsOnly(attempts.getFirst().getRequestId());
    assertThat(attempts)
        .extracting(ExecuteRequest::getCommand)
        .containsOnly(attempts.getFirst().getCommand());

    press("Send");

    page.waitForCondition(() -> node.requests.size() > attempts.size());
    assertThat(node.requests.getLast().getRequestId())
        .isNotEqualTo(attempts.getFirst().getRequestId());
  }

  @Test
  void theFormFollowsANewJarAndKeepsWhatWasTyped() throws IOException {
    page.navigate(server.address());
    control("label").fill("kept");
    control("seal").fill("aGk=");

    putInForce("second", SCHEMA.replace("seal", "stamp").replace("Find", "Locate"));

    control("stamp").fill("eW8=");
    assertThat(page.locator("main nav a")).hasText(new String[] {"Store", "Locate"});
    press("Send");
    assertThat(outcome()).containsText("done");
    assertThat(sent()).isEqualTo(box("label: 'kept' stamp: 'yo'"));
  }
}

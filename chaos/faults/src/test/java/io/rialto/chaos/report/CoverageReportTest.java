package io.rialto.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.check.Coverage;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.report.RunReport.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class CoverageReportTest {
  private static final String GAP = "Put with if_revision != 0 never succeeded: 0 of 831 calls";

  @Test
  void theTextHasTheOutcomesAndNamesTheGapsBelowTheVerdict() {
    assertThat(text(Reports.passed()))
        .containsPattern("Put +5,000 +4,160 +9  831 CONFLICT")
        .containsPattern("  with if_revision != 0 +831 +0 +0  831 CONFLICT")
        .contains("Not part of this load, and so not checked: SplitSymbol.")
        .containsPattern("PASS: .*\\R  NOT COVERED: " + GAP)
        .contains(GAP + " (--allow-gap Put.if_revision accepts this)");
  }

  @Test
  void thePageNamesTheGapsInItsHeader() throws IOException {
    assertThat(ReportPage.html(Reports.passed()))
        .containsSubsequence("<header", GAP, "</header>", "Outcomes by method", "831 CONFLICT");
    assertThat(
            new CoverageSection(
                    new Coverage(
                        List.of(), List.of(new Coverage.Gap("Put", "<i>", true)), List.of()))
                .gaps())
        .contains("&lt;i&gt; (allowed)");
  }

  @Test
  void theJsonHasTheSame() {
    JsonNode json = ReportJson.summary(Reports.passed(), Path.of("report.html")).get("coverage");

    assertThat(json.toString())
        .isEqualTo(
            """
            {"methods":[{"name":"Put",\
            "outcomes":{"calls":5000,"succeeded":4160,"rejected":{"CONFLICT":831},"noResult":9},\
            "cases":[{"condition":"if_revision != 0",\
            "outcomes":{"calls":831,"succeeded":0,"rejected":{"CONFLICT":831},"noResult":0}}],\
            "waits":{"asked":0,"held":0,"woken":0}}],\
            "gaps":["Put with if_revision != 0 never succeeded: 0 of 831 calls"],\
            "notInLoad":["SplitSymbol"],"openGaps":["Put.if_revision"]}""");
  }

  @Test
  void aVerdictThatIsUnknownForGapsAloneSaysSo() throws IOException {
    RunReport report = Reports.report(Judgement.UNKNOWN, List.of(), List.of(), 0);

    assertThat(List.of(text(report), ReportPage.html(report)))
        .allSatisfy(
            shown ->
                assertThat(shown).contains("the coverage has gaps").doesNotContain("was violated"));
  }

  @Test
  void violationsThatWereNotPutIntoWordsAreCounted() throws IOException {
    List<Violation> described = Collections.nCopies(40, new Violation("READ", "wrong", List.of()));
    RunReport report = Reports.report(Judgement.FAIL, List.of(), described, 3_419);

    assertThat(text(report)).contains("and 3,409 more; the report describes 40 of all 3,419");
    assertThat(ReportPage.html(report)).contains("And 3,379 more.");
  }

  private static String text(RunReport report) {
    return new RunText(false, true).text(report, Path.of("report.html"));
  }
}

package dev.trimaran.server.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualTest {

  @Test
  void aPageHasAnchorsTablesAndLinksToOtherPages() throws IOException {
    assertThat(Manual.render("dashboard.md").orElseThrow())
        .contains("id=\"throughput-errors-and-latency\"", "<table>")
        .contains("href=\"operations/monitoring.md\"");
  }

  @Test
  void aLinkToSourceCodeBecomesText() throws IOException {
    assertThat(Manual.render("learn/week-01.md").orElseThrow())
        .contains("<code>Campaign</code>", "href=\"../dashboard.md\"")
        .doesNotContain("Campaign.java");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "missing.md", "learn", "../Manual.class", "learn/../dashboard.md"})
  void onlyPagesAreServed(String page) throws IOException {
    assertThat(Manual.render(page)).isEmpty();
  }
}

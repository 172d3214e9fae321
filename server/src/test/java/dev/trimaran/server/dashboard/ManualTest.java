package dev.trimaran.server.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualTest {

  private static final Pattern LOCAL_LINK =
      Pattern.compile("<(?:a href|img src)=\"(?!https?:|/)([^\"]+)");

  @Test
  void aPageHasAnchorsTablesAndLinksToOtherPages() throws IOException {
    assertThat(Manual.render("dashboard.md").orElseThrow())
        .contains("id=\"throughput-errors-and-latency\"", "<table>")
        .contains("href=\"operations/monitoring.md\"", "href=\"/manual/\"", "href=\"/\"");
  }

  @Test
  void aLinkToSourceCodeBecomesText() throws IOException {
    assertThat(Manual.render("learn/week-01.md").orElseThrow())
        .contains("<code>Campaign</code>", "href=\"../dashboard.md\"")
        .doesNotContain("Campaign.java");
  }

  @Test
  void noLinkThatTheIndexLeadsToIsDead() throws IOException {
    Map<String, String> pages = new HashMap<>(Map.of("", Manual.render("").orElseThrow()));
    Deque<String> unvisited = new ArrayDeque<>(pages.keySet());
    while (!unvisited.isEmpty()) {
      String page = unvisited.remove();
      Matcher link = LOCAL_LINK.matcher(pages.getOrDefault(page, ""));
      while (link.find()) {
        URI target = URI.create(page).resolve(link.group(1));
        String path = target.getPath();
        if (!pages.containsKey(path)) {
          String content = Manual.render(path).orElse(null);
          assertThat(content).as("%s in %s", target, page).isNotNull();
          pages.put(path, content);
          unvisited.add(path);
        }
        if (target.getFragment() != null) {
          assertThat(pages.getOrDefault(path, "").contains("id=\"" + target.getFragment() + '"'))
              .as("%s in %s", target, page)
              .isTrue();
        }
      }
    }
    assertThat(pages).containsKeys("learn/week-12.md", "images/benchmarks.svg");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "missing.md", "learn", "../Manual.class", "learn/../dashboard.md"})
  void onlyPagesAreServed(String page) throws IOException {
    assertThat(Manual.render(page)).isEmpty();
  }
}

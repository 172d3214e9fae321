package dev.trimaran.server.dashboard;

import static dev.trimaran.server.dashboard.ByteText.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.PortTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

class MemoryLimitsTest {

  @Test
  void aTraceShrinksWithTheHeap() {
    assertThat(Dashboard.traceBytes(16 << 20, 4L << 30)).isEqualTo(16 << 20);
    assertThat(Dashboard.traceBytes(16 << 20, 256 << 20)).isEqualTo(2 << 20);
    assertThat(Dashboard.traceBytes(8 << 20, 256 << 20)).isEqualTo(8 << 20);
    assertThat(Dashboard.traceBytes(1 << 30, 256 << 20)).isEqualTo(16 << 20);
  }

  @Test
  void theParsersMemoryIsReleasedBeforeAWrite() throws Exception {
    var memory = MemoryAccount.forRoles();
    Route reportUsage = request -> memory.pool(Purpose.HTTP).usedBytes();
    var listen = new HostPort("127.0.0.1", 0);
    var config = new ServerConfig.Dashboard(listen, new LinkedHashMap<>(), Optional.empty());
    var nodes = new DashboardNodes(config, "n1", null);
    var routes = Map.of("POST /api/data/entry", reportUsage);
    try (var server = new WebServer(config, PortTls.NONE, nodes, routes, memory);
        var client = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + server.port() + "/api/data/entry"))
              .POST(BodyPublishers.ofString("{\"value\":\"" + "v".repeat(1_000_000) + "\"}"))
              .build();
      long usedBytes = Long.parseLong(client.send(request, BodyHandlers.ofString()).body());
      assertThat(usedBytes).isBetween(8_000_000L, 9_000_000L);
    }
  }

  @Test
  void aRequestWithTooManyFieldsIsRejected() {
    var body = new StringJoiner(",", "{", "}");
    for (int i = 0; i < JsonFields.MAX_FIELDS; i++) {
      body.add("\"" + i + "\":1");
    }
    assertThat(JsonFields.ofRequest(utf8(body.toString()))).hasSize(JsonFields.MAX_FIELDS);

    body.add("\"extra\":1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JsonFields.ofRequest(utf8(body.toString())))
        .withMessageContaining("more than 100 fields");
  }

  @Test
  void onlyTheEndOfALongResponseIsKept() throws IOException {
    var last = new LastLines(1_000);
    for (int i = 0; i < 1_000; i++) {
      last.write(utf8(i + "\nline "));
    }
    last.write(utf8("x".repeat(2_000)));
    assertThat(last.lines())
        .hasSizeBetween(10, 20)
        .endsWith("line 999", "line " + "x".repeat(2_000));
  }

  @Test
  void aReportListsAsManyGroupsAsFit() {
    assertThat(NodeReport.shortened(Collections.nCopies(1_000, "x".repeat(1_022)))).hasSize(128);
  }

  @Test
  void aSearchFindsTextAcrossItsWindows() {
    for (int offset = 16_380; offset < 16_390; offset++) {
      assertThat(ByteText.containing(utf8("abc")).test(utf8("x".repeat(offset) + "abc"))).isTrue();
    }
  }

  @Test
  void onlyAShortTopLevelFieldOfAnEventIsRead() {
    String large = "x".repeat(200_000);
    byte[] json = utf8("{\"large\":\"" + large + "\",\"id\":7,\"nested\":[{\"id\":8}]}");
    assertThat(JsonFields.ofEvent(json, "id")).isEqualTo("7");
    assertThat(JsonFields.ofEvent(json, "large")).isEmpty();
    assertThat(JsonFields.ofEvent(json, "nested")).isEmpty();
    assertThat(JsonFields.isJson(json)).isTrue();
    assertThat(List.of("", "{", "[1", "1 2", "\"a", "{\"a\":}"))
        .noneMatch(text -> JsonFields.isJson(utf8(text)));
  }
}

package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.testsupport.Await;
import java.net.Socket;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class WebServerTest {

  record Report(List<String> lines) {}

  @Test
  void aClientThatLeavesDuringAReplyCausesNoError() throws Exception {
    var handler = new CompletableFuture<Thread>();
    Route endless =
        request -> {
          handler.complete(Thread.currentThread());
          return Map.of("report", new Report(Collections.nCopies(Integer.MAX_VALUE, "a line")));
        };
    var config =
        new ServerConfig.Dashboard(
            new HostPort("127.0.0.1", 0), new LinkedHashMap<>(), Optional.empty());
    var nodes = new DashboardNodes(config, "n1", null);
    var events = new ListAppender<ILoggingEvent>();
    events.start();
    Logger log = (Logger) LoggerFactory.getLogger(WebServer.class);
    log.addAppender(events);
    try (var server =
        new WebServer(
            config,
            PortTls.NONE,
            nodes,
            Map.of("GET /api/feed", endless),
            MemoryAccount.forRoles())) {
      try (var client = new Socket("127.0.0.1", server.port())) {
        client
            .getOutputStream()
            .write("GET /api/feed HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
        assertThat(client.getInputStream().readNBytes(12))
            .asString(US_ASCII)
            .isEqualTo("HTTP/1.1 200");
      }
      assertThat(handler.get().join(Await.TIMEOUT)).isTrue();
    } finally {
      log.detachAppender(events);
    }
    assertThat(events.list).noneMatch(event -> event.getLevel().equals(Level.ERROR));
  }
}

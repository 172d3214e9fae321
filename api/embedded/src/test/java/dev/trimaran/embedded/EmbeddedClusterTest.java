package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests three identically configured members, from their first start to a full restart. */
@Tag("slow")
@Timeout(600)
class EmbeddedClusterTest {

  @TempDir Path directory;

  private final int base = FreePorts.pickBase();
  private final String list =
      "a=127.0.0.1:%s,b=127.0.0.1:%s,c=127.0.0.1:%s".formatted(base, base + 10, base + 20);
  private final List<EmbeddedMember> started = new ArrayList<>();

  @AfterEach
  void closeAll() {
    started.forEach(EmbeddedMember::close);
  }

  @Test
  void survivesALostDiskAFailedDiskAndARestart() throws IOException {
    EmbeddedMember a = start();
    assertThat(a.state()).isEqualTo(new MemberState.Starting());
    assertThatThrownBy(() -> a.awaitReady(Duration.ZERO)).hasMessageContaining("not ready");
    EmbeddedMember b = start();
    EmbeddedMember c = start();
    started.forEach(member -> member.awaitReady(Await.TIMEOUT));
    assertThat(started.stream().map(member -> member.name().orElseThrow()))
        .containsExactly("a", "b", "c");
    assertThatThrownBy(this::start).hasMessageContaining("already run [a, b, c]");
    write(a, 1);
    useCache(a);
    try (EmbeddedMember fourth = builder().clientIfUnlisted().start()) {
      assertThat(fourth.state()).isEqualTo(new MemberState.ClientOnly());
      assertThat(fourth.client().counter("n").get()).isEqualTo(1);
    }

    c.close();
    Files.move(directory.resolve("c"), directory.resolve("lost"));
    EmbeddedMember replaced = start();
    replaced.awaitReady(Await.TIMEOUT);
    assertThat(replaced.client().counter("n").get()).isEqualTo(1);

    ListedMember first = ListedMember.parseAll(list).getFirst();
    failDisk(first);
    Await.until(
        "the member has failed",
        () -> {
          write(b, 2);
          return a.state() instanceof MemberState.Failed;
        });
    assertThatThrownBy(() -> a.awaitReady(Duration.ZERO)).hasMessageContaining("a has stopped");
    Leftovers.assertPortsAreFree(first);
    write(a, 3); // The quorum now includes the replaced member.
    useCache(a);

    // This time, no member is running that could report the lost directory at the start.
    closeAll();
    Files.move(directory.resolve("a"), directory.resolve("failed"));
    List<EmbeddedMember> restarted = List.of(start(), start(), start());
    restarted.forEach(member -> member.awaitReady(Await.TIMEOUT));
    assertThat(restarted.getFirst().client().counter("n").get()).isEqualTo(3);
    useCache(restarted.getFirst());

    closeAll();
    ListedMember.parseAll(list).forEach(Leftovers::assertPortsAreFree);
    Await.asserted(() -> assertThat(Leftovers.serverThreads()).isEmpty());
  }

  @Test
  void closesWithoutEverHavingHadAQuorum() {
    start().close();
    Leftovers.assertPortsAreFree(ListedMember.parseAll(list).getFirst());
    Await.asserted(() -> assertThat(Leftovers.serverThreads()).isEmpty());
  }

  private MemberBuilder builder() {
    return EmbeddedMember.builder()
        .members(list)
        .directory(directory)
        .dashboard()
        .setting("chaos.allowed", "true")
        .client(client -> client.timeout(Await.TIMEOUT));
  }

  private EmbeddedMember start() {
    started.add(builder().start());
    return started.getLast();
  }

  private static void write(EmbeddedMember member, long value) {
    Await.that("the write succeeds")
        .ignoreException(TrimaranException.OutcomeUnknown.class)
        .untilAsserted(() -> member.client().counter("n").set(value));
  }

  private static void useCache(EmbeddedMember member) {
    var cache = member.client().cache("c", String.class, String.class);
    Await.that("the cache works")
        .ignoreExceptionsInstanceOf(TrimaranException.class)
        .untilAsserted(() -> {
          cache.put("key", member.uri());
          assertThat(cache.get("key")).contains(member.uri());
        });
  }

  private static void failDisk(ListedMember member) {
    URI route = URI.create("http://" + member.address(Port.DASHBOARD) + "/api/disk");
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(route)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString("{\"fault\":\"failing\"}"))
              .build();
      // The fault can stop the member before it replies. The caller checks that it has stopped.
      var reply = http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
      if (reply.handle((response, failure) -> failure == null).join()) {
        assertThat(reply.join().statusCode()).isEqualTo(200);
      }
    }
  }
}

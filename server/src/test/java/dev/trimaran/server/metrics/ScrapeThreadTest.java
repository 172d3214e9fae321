package dev.trimaran.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.http.HttpReply;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class ScrapeThreadTest {

  @Test
  void aScrapeDoesNotRunOnTheThreadThatServesTheSocket() {
    var scraper = new AtomicReference<Thread>();
    HttpReply reply = HttpReply.text(200, "");
    var route =
        Exposition.route(() -> {
          scraper.set(Thread.currentThread());
          return reply;
        });

    assertThat(route.handle("").toCompletableFuture().join()).isSameAs(reply);
    assertThat(scraper.get()).isNotSameAs(Thread.currentThread());
  }
}

package dev.trimaran.events.node.vault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.node.api.SilentObserver;
import dev.trimaran.events.node.api.reply.FlowControlledSender;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Exports keys to a slow client. */
class KeyExportTest {

  /** Accepts one message at first, and further messages on request. */
  private static final class SlowObserver extends SilentObserver<SubjectKey> {

    private final List<SubjectKey> taken = new CopyOnWriteArrayList<>();
    private final CountDownLatch full = new CountDownLatch(1);
    private volatile boolean open;
    private Runnable onReady = () -> {};

    @Override
    public boolean isReady() {
      boolean ready = open || taken.isEmpty();
      if (!ready) {
        full.countDown();
      }
      return ready;
    }

    @Override
    public void onNext(SubjectKey key) {
      taken.add(key);
    }

    @Override
    public void setOnReadyHandler(Runnable handler) {
      onReady = handler;
    }
  }

  @Test
  void aKeyExportRespectsBackpressure() throws InterruptedException {
    SlowObserver client = new SlowObserver();
    var out = new FlowControlledSender<SubjectKey>(client);
    var key = new WrappedKey(new KeyId(1, 2), new byte[60]);
    var done = new CompletableFuture<Void>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            SubjectsService.send(
                List.of(Map.entry("anna", key), Map.entry("bert", key), Map.entry("carl", key)),
                out);
            done.complete(null);
          } catch (InterruptedException e) {
            done.completeExceptionally(e);
          }
        });
    client.full.await();
    assertThat(client.taken).hasSize(1);
    client.open = true;
    client.onReady.run();
    done.join();
    assertThat(client.taken)
        .extracting(SubjectKey::getSubject)
        .containsExactly("anna", "bert", "carl");
  }
}

package dev.trimaran.cache.node.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
import io.netty.buffer.Unpooled;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The input of a paused client on a node without free memory. */
final class ReceivedRequestsTest {

  private static final long HEAP_BYTES = 64 << 20;

  private final HeapShare heap = new HeapShare(HEAP_BYTES);
  private final RequestParser parser = new RequestParser(RequestLimits.DEFAULT);
  private final ReceivedRequests received = new ReceivedRequests(new InputPool(heap), heap, parser);

  private boolean isDiscarded(String beforePause, String duringPause) {
    heap.add(HEAP_BYTES);
    received.add(Unpooled.copiedBuffer(beforePause, US_ASCII));
    assertThat(parser.next(requireNonNull(received.input())))
        .isEqualTo(RequestParser.Outcome.INCOMPLETE);
    received.add(Unpooled.copiedBuffer(duringPause, US_ASCII));
    received.settle();
    assertThat(parser.next(requireNonNull(received.input())))
        .isEqualTo(RequestParser.Outcome.REQUEST);
    return ClientMemoryErrors.isDiscarded(parser.arguments());
  }

  @Test
  void keepsAShortRequestFollowedByALongPipeline() {
    assertThat(isDiscarded("*1\r\n$5\r\nMUL", "TI\r\n" + "INCR k\r\n".repeat(500))).isFalse();
  }

  @Test
  void discardsALongRequest() {
    assertThat(isDiscarded("*2\r\n$4\r\nECHO\r\n$4000\r\n", "x".repeat(4000) + "\r\n")).isTrue();
  }

  @Test
  void reportsAwaitedBytesWhileAnotherThreadDropsTheInput() {
    received.add(Unpooled.copiedBuffer("*1\r\n$4000\r\n", US_ASCII));
    assertThat(parser.next(requireNonNull(received.input())))
        .isEqualTo(RequestParser.Outcome.INCOMPLETE);
    received.settle();
    assertThat(received.awaitedBytes()).isEqualTo(4000);
    var dropping =
        CompletableFuture.runAsync(() -> {
          for (int i = 0; i < 200_000; i++) {
            received.add(Unpooled.EMPTY_BUFFER);
            received.clear();
          }
        });
    int minBytes = 0;
    while (!dropping.isDone()) {
      minBytes = Math.min(minBytes, received.awaitedBytes());
    }
    dropping.join();
    assertThat(minBytes).isZero();
    assertThat(received.awaitedBytes()).isZero();
  }
}

package dev.trimaran.server.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.raft.client.etcd.AuthUserListResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpReply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class JsonResponseTest {

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private static final int STALL_TICKS =
      (int) Policy.Stall.JSON_RESPONSE.timeout(0).dividedBy(Policy.TICK);

  private final MemoryAccount memory = new MemoryAccount(MemoryPlan.of(64 << 20, Set.of()));
  private final MemoryPool heap = memory.pool(Purpose.HTTP);
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private long nowNanos;
  private final Queue<Runnable> ticks = new ArrayDeque<>();
  private final Backlog backlog =
      new Backlog(memory, memory.guard(() -> nowNanos, (delay, task) -> ticks.add(task)));

  /** A client that reads only on request. */
  private final class Client implements HttpPostHandler.ResponseStream {
    final List<String> chunks = new ArrayList<>();
    final Queue<CompletableFuture<Void>> unread = new ArrayDeque<>();
    final CompletableFuture<String> done = new CompletableFuture<>();
    final JsonResponse response = new JsonResponse(this, backlog);

    void readAll() {
      for (runTasks(); !unread.isEmpty(); runTasks()) {
        unread.remove().complete(null);
      }
    }

    @Override
    public void sendWhole(HttpReply reply) {
      done.complete(new String(reply.body(), UTF_8));
    }

    @Override
    public CompletionStage<Void> sendChunk(byte[] part) {
      chunks.add(new String(part, UTF_8));
      var sent = new CompletableFuture<Void>();
      unread.add(sent);
      return sent;
    }

    @Override
    public void end() {
      done.complete(String.join("", chunks));
    }

    @Override
    public void abort() {
      done.complete("aborted");
    }

    @Override
    public Executor executor() {
      return tasks::add;
    }

    @Override
    public void onDone(Runnable callback) {
      done.thenRun(callback);
    }
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private void tick(int count) {
    for (int i = 0; i < count; i++) {
      nowNanos += Policy.TICK.toNanos();
      ticks.remove().run();
      runTasks();
    }
  }

  private static WatchResponse events(int count, int valueBytes) {
    byte[] value = new byte[valueBytes];
    Arrays.fill(value, (byte) 0xfb);
    var pair =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setLease(-1)
            .setValue(ByteString.copyFrom(value));
    Event event =
        Event.newBuilder()
            .setType(Event.EventType.DELETE)
            .setKv(KeyValue.getDefaultInstance())
            .setPrevKv(pair)
            .build();
    return WatchResponse.newBuilder()
        .setHeader(ResponseHeader.newBuilder().setClusterId(-1))
        .setFragment(true)
        .addAllEvents(Collections.nCopies(count, event))
        .build();
  }

  @Test
  void chunksAreSmallAndTogetherMatchProtobufsJsonOutput() throws IOException {
    var users =
        AuthUserListResponse.newBuilder()
            .addUsers("")
            .addUsers("<=\"\\\n\0é".repeat(999))
            .addUsers("x" + "😀".repeat(9_999));
    for (Message message :
        List.of(events(0, 0), events(300, 1), events(2, 3072), events(2, 30_001), users.build())) {
      var whole = new StringBuilder();
      for (var text = new JsonText("", message, ""); text.hasNext(); ) {
        byte[] piece = text.next(1);
        assertThat(piece.length).isLessThan(10_000);
        whole.append(new String(piece, UTF_8));
      }
      assertThat(whole).hasToString(PRINTER.print(message));
    }
  }

  @Test
  void aLargeResponseIsPrintedOnlyAsTheClientReads() throws IOException {
    var client = new Client();
    client.response.sendUnary(events(10, 100_000));
    runTasks();
    assertThat(client.chunks).hasSize(1);
    assertThat(heap.usedBytes()).isBetween(1L, 140_000L);
    assertThat(memory.usedBytes(Purpose.Kind.DIRECT)).isEqualTo(client.chunks.getFirst().length());

    client.readAll();

    assertThat(client.done).isCompletedWithValue(PRINTER.print(events(10, 100_000)));
    assertThat(heap.usedBytes()).isZero();
    assertThat(memory.usedBytes(Purpose.Kind.DIRECT)).isZero();
  }

  @Test
  void eachLineIsOneChunkWhileMemoryIsFree() {
    var client = new Client();
    client.response.sendLine(events(1, 300_000));
    client.response.sendLine(events(1, 1));
    client.response.end("error\n");
    assertThat(client.response.isReady()).isFalse();
    client.readAll();
    assertThat(client.chunks).hasSize(3).endsWith("error\n").allMatch(line -> line.endsWith("\n"));
  }

  @Test
  void aStalledClientIsDisconnectedOnlyWhenMemoryIsDenied() {
    var client = new Client();
    client.response.sendUnary(events(100, 100_000));
    tick(2 * STALL_TICKS);
    assertThat(client.done).isNotDone();

    memory.pool(Purpose.KV_CALLS).countDenial();
    tick(1);

    assertThat(client.done).isCompletedWithValue("aborted");
    assertThat(heap.usedBytes()).isZero();
    assertThat(ticks).isEmpty();
  }

  @Test
  void aSlowReaderCannotRetainALargeResponseWhileMemoryIsDenied() {
    var client = new Client();
    client.response.sendUnary(events(100, 100_000));
    tick(STALL_TICKS / 2);
    client.unread.remove().complete(null);
    tick(STALL_TICKS / 2);

    memory.pool(Purpose.KV_CALLS).countDenial();
    tick(1);

    assertThat(client.done).isCompletedWithValue("aborted");
  }

  @Test
  void chunksShrinkAsMoreClientsStall() {
    WatchResponse message = events(1, 1 << 20);
    for (int i = 0; i < 200; i++) {
      new Client().response.sendLine(message);
      runTasks();
    }
    assertThat(memory.usedBytes(Purpose.Kind.DIRECT)).isLessThan(memory.plan().directBytes() / 2);
  }
}

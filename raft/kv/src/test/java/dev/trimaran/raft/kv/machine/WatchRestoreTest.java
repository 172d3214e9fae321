package dev.trimaran.raft.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.watch.WatchSink;
import dev.trimaran.raft.kv.watch.WatchSpec;
import dev.trimaran.raft.kv.watch.Watcher;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A node restores a newer snapshot while a watch is still catching up on earlier events. */
class WatchRestoreTest {

  private static final int BEFORE = 100;
  private static final int AFTER = 150;

  private static final class Slow implements WatchSink {
    private final List<Long> told = new ArrayList<>();
    private volatile boolean ready;

    @Override
    public boolean hasRoom(long bytes) {
      return ready;
    }

    @Override
    public boolean events(Watcher watch, List<Event> events, long revision) {
      events.forEach(event -> told.add(event.getKv().getModRevision()));
      return true;
    }

    @Override
    public void compacted(Watcher watch, long compactRevision, long revision) {
      throw new AssertionError("nothing was compacted");
    }
  }

  private static KvMachine filled(int keys) {
    var machine = new KvMachine(KvLimits.DEFAULT);
    for (int i = 1; i <= keys; i++) {
      ByteString key = ByteString.copyFromUtf8("k" + i);
      machine.apply(i, 1, KvCommand.put(PutRequest.newBuilder().setKey(key).build()));
      machine.batchApplied(i);
    }
    return machine;
  }

  private static byte[] snapshot(KvMachine machine) throws Exception {
    var all = new ByteArrayOutputStream();
    try (StateMachine.Snapshot chunks = machine.snapshot()) {
      for (byte[] chunk = chunks.next(); chunk.length > 0; chunk = chunks.next()) {
        all.write(chunk);
      }
    }
    return all.toByteArray();
  }

  @Test
  void aWatchThatCatchesUpDuringARestoreDoesNotMissEvents() throws Exception {
    KvMachine machine = filled(BEFORE);
    var sink = new Slow();
    KeySpan span = KeySpan.of("k".getBytes(UTF_8), "l".getBytes(UTF_8));
    machine.watches().register(new WatchSpec(span, 2, false, false, false), sink);
    var caughtUp = new FutureTask<>(() -> catchUp(machine), true);
    Thread catchingUp = new Thread(caughtUp);
    machine.restore(
        new ByteArrayInputStream(snapshot(filled(AFTER))) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            if (pos == 0) {
              // The format and the auth state are read before the store is locked.
              return super.read(into, offset, Integer.BYTES);
            }
            if (!sink.ready) {
              sink.ready = true;
              catchingUp.start();
              Await.until(
                  "the watch waits for the store",
                  () -> {
                    assertThat(catchingUp.isAlive())
                        .as("the watch must wait for the restore")
                        .isTrue();
                    return catchingUp.getState() == Thread.State.WAITING;
                  });
            }
            return super.read(into, offset, length);
          }
        });
    caughtUp.get();
    catchUp(machine);
    assertThat(sink.told).isEqualTo(LongStream.rangeClosed(2, AFTER + 1).boxed().toList());
  }

  private static void catchUp(KvMachine machine) {
    while (machine.watches().catchUp(1000)) {
      // Each call delivers one batch of events.
    }
  }
}

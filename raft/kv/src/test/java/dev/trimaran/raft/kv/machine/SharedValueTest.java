package dev.trimaran.raft.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.txn.Ranges;
import dev.trimaran.raft.kv.txn.ResultBudget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A put's value stays inside its log entry if the value makes up most of that entry. */
class SharedValueTest {

  private static final int HEADER_BYTES = 25;
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  private final MvccStore store = new MvccStore();
  private final KvMachine machine = machine(store);

  @Test
  void aLargeValueIsNotCopied() {
    byte[] entry = apply(KvCommand.put(put(value(256)).setPrevKv(true).build()));

    assertThat(read(store)).isEqualTo(value(256));
    assertThat(refersTo(entry)).isTrue();
  }

  @Test
  void aSmallValueDoesNotKeepItsEntryAlive() {
    byte[] entry = apply(KvCommand.put(put(value(64)).build()));

    assertThat(read(store)).isEqualTo(value(64));
    assertThat(refersTo(entry)).isFalse();
  }

  @Test
  void aValueThatIsEncodedBeforeItsKeyIsCopied() {
    ByteString command =
        ByteString.copyFrom(new byte[] {KvCommand.PUT})
            .concat(PutRequest.newBuilder().setValue(value(256)).build().toByteString())
            .concat(PutRequest.newBuilder().setPrevKv(true).setKey(KEY).build().toByteString());

    apply(command.toByteArray());

    assertThat(read(store)).isEqualTo(value(256));
  }

  @Test
  void ignoreValueKeepsOnlyTheValueOfASharedEntry() {
    apply(KvCommand.put(put(value(256)).build()));
    apply(KvCommand.put(put(ByteString.EMPTY).setIgnoreValue(true).build()));

    assertThat(read(store)).isEqualTo(value(256));
  }

  @Test
  void aSharedValueHasTheSameSizeAndContentAfterASnapshot() throws IOException {
    apply(KvCommand.put(put(value(256)).setPrevKv(true).build()));
    var bytes = new ByteArrayOutputStream();
    try (var snapshot = machine.snapshot()) {
      for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
        bytes.write(chunk);
      }
    }

    var restored = new MvccStore();
    machine(restored).restore(new ByteArrayInputStream(bytes.toByteArray()));

    assertThat(read(restored)).isEqualTo(value(256));
    assertThat(restored.sizeBytes()).isEqualTo(store.sizeBytes());
  }

  /** Overwrites the entry, and returns whether the stored value has changed as a result. */
  private boolean refersTo(byte[] entry) {
    ByteString before = ByteString.copyFrom(read(store).toByteArray());
    Arrays.fill(entry, (byte) 0);
    return !read(store).equals(before);
  }

  private byte[] apply(byte[] command) {
    byte[] entry =
        ByteBuffer.allocate(HEADER_BYTES + command.length).put(HEADER_BYTES, command).array();
    assertThat(machine.applyInPlace(store.revision(), 1, entry, HEADER_BYTES).error()).isNull();
    machine.batchApplied(store.revision());
    return entry;
  }

  private static KvMachine machine(MvccStore store) {
    return new KvMachine(KvLimits.DEFAULT, store, new LeaseTable(), AuthState.UNUSED);
  }

  private static ByteString read(MvccStore store) {
    RangeRequest request = RangeRequest.newBuilder().setKey(KEY).build();
    return ((RangeResponse) Ranges.read(store, request, store.revision(), ResultBudget.unlimited()))
        .getKvs(0)
        .getValue();
  }

  private static PutRequest.Builder put(ByteString value) {
    return PutRequest.newBuilder().setKey(KEY).setValue(value);
  }

  private static ByteString value(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(1).nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }
}

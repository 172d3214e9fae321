package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Optional;

/** A counter that is stored as a decimal number in one key. */
final class StoredCounter implements Counter {
  private static final Codec<Long> NUMBERS = Codec.of(Long.class);

  private final Writer writer;
  private final ByteString key;

  StoredCounter(Writer writer, ByteString key) {
    this.writer = writer;
    this.key = key;
  }

  @Override
  public long get() {
    return number(writer.read(key));
  }

  @Override
  public void set(long value) {
    writer.write(putting(value));
  }

  @Override
  public long addAndGet(long delta) {
    return writer.change(
        key,
        current -> {
          long sum = Math.addExact(number(current), delta);
          return new Writer.Step<>(Optional.of(putting(sum)), sum);
        });
  }

  @Override
  public boolean compareAndSet(long expected, long value) {
    return writer.update(
        key,
        current ->
            number(current) == expected
                ? new Writer.Step<>(Optional.of(putting(value)), true)
                : new Writer.Step<>(Optional.empty(), false));
  }

  private RequestOp putting(long value) {
    return Requests.put(key, ByteString.copyFrom(NUMBERS.encode(value)), 0);
  }

  private static long number(Optional<KeyValue> current) {
    return current.map(entry -> MapLayout.decode(NUMBERS, entry.getValue(), entry)).orElse(0L);
  }

  @Override
  public String toString() {
    return "Counter[" + key.toStringUtf8() + "]";
  }
}

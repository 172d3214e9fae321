package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;
import java.util.SplittableRandom;

/**
 * A workload that writes keys, either in random or in ascending order. The values are random bytes.
 */
public final class Puts implements Workload {

  private final KeySpace keys;
  private final byte[] value;
  private final boolean inOrder;
  private final SplittableRandom random = new SplittableRandom(42);
  private long next;

  private Puts(KeySpace keys, int valueBytes, boolean inOrder) {
    this.keys = keys;
    this.inOrder = inOrder;
    this.value = new byte[valueBytes];
    random.nextBytes(value);
  }

  /** Returns a workload that chooses keys uniformly at random. */
  public static Puts random(KeySpace keys, int valueBytes) {
    return new Puts(keys, valueBytes, false);
  }

  /** Returns a workload that writes the keys in ascending order. */
  public static Puts inOrder(KeySpace keys, int valueBytes) {
    return new Puts(keys, valueBytes, true);
  }

  @Override
  public String path() {
    return "/etcdserverpb.KV/Put";
  }

  @Override
  public void write(ByteBuf out, int client) {
    int message = GrpcMessage.begin(out);
    long key = inOrder ? next++ % keys.size() : random.nextLong(keys.size());
    keys.writeField(out, key);
    out.writeByte(Protobuf.tag(2));
    Protobuf.writeVarint(out, value.length);
    // Randomize the first bytes, so that every value is different.
    int start = out.writerIndex();
    out.writeBytes(value);
    if (value.length >= Long.BYTES) {
      out.setLong(start, random.nextLong());
    }
    GrpcMessage.end(out, message);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return bytes >= GrpcMessage.PREFIX_BYTES + 2;
  }
}

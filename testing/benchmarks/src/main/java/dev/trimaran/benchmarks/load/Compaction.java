package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;

/** A request that discards the history before a revision, and completes when it is removed. */
public record Compaction(long revision) implements Workload {
  private static final int REVISION_FIELD = 1;
  private static final int PHYSICAL_FIELD = 2;

  @Override
  public String path() {
    return "/etcdserverpb.KV/Compact";
  }

  @Override
  public void write(ByteBuf out, int client) {
    int message = GrpcMessage.begin(out);
    Protobuf.number(out, REVISION_FIELD, revision);
    Protobuf.number(out, PHYSICAL_FIELD, 1);
    GrpcMessage.end(out, message);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return bytes > GrpcMessage.PREFIX_BYTES;
  }
}

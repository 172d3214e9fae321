package dev.trimaran.cache.cluster.model;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes {@link StreamMessage}s. Their codes share one sequence with those of {@link
 * RecordKind}. A node stops at an unknown code, so a new message may be sent only to peers that are
 * known to understand it.
 */
public final class StreamCodec {

  private static final int BEGIN = 3;
  private static final int END = 4;
  private static final int DROP = 5;
  private static final int PROBE = 7;
  private static final int COMPARE = 8;
  private static final int CHECKSUMS = 9;
  private static final int CLEAR = 10;
  private static final int CHECK = 11;
  private static final int VERIFY = 12;

  private StreamCodec() {}

  public static void write(StreamMessage message, Wire out) {
    switch (message) {
      case StreamMessage.Probe probe -> {
        out.number(PROBE).number(probe.stamp());
        for (StreamMessage.Expectation each : probe.replicas()) {
          out.number(each.shard()).number(each.epoch()).fixed(each.token());
        }
      }
      case StreamMessage.Checksums sums -> {
        out.number(CHECKSUMS).number(sums.shard()).fixed(sums.token()).number(sums.ranges().size());
        sums.ranges().forEach(out::fixed);
      }
      case StreamMessage.Compare compare ->
          out.number(COMPARE).number(compare.shard()).fixed(compare.token());
      case StreamMessage.Begin begin ->
          out.number(BEGIN).number(begin.shard()).fixed(begin.token()).fixed(begin.version());
      case StreamMessage.Clear clear ->
          out.number(CLEAR).number(clear.shard()).number(clear.range());
      case StreamMessage.End end -> out.number(END).number(end.shard()).fixed(end.version());
      case StreamMessage.Drop drop -> out.number(DROP).number(drop.shard());
      case StreamMessage.Check check -> {
        out.number(CHECK).number(check.shard()).fixed(check.version());
        out.number(check.range()).fixed(check.checksum());
      }
      case StreamMessage.Verify verify -> {
        out.number(VERIFY).number(verify.shard()).fixed(verify.version());
        out.number(verify.key().database()).bytes(verify.key().bytes()).fixed(verify.keyVersion());
      }
    }
  }

  /** Reads the rest of a message whose code the caller has already read. */
  public static StreamMessage read(int code, WireReader in) {
    return switch (code) {
      case PROBE -> probe(in);
      case CHECKSUMS -> checksums(in);
      case COMPARE -> new StreamMessage.Compare(in.small(), in.fixed());
      case BEGIN -> new StreamMessage.Begin(in.small(), in.fixed(), in.fixed());
      case CLEAR -> new StreamMessage.Clear(in.small(), in.small());
      case END -> new StreamMessage.End(in.small(), in.fixed());
      case DROP -> new StreamMessage.Drop(in.small());
      case CHECK -> new StreamMessage.Check(in.small(), in.fixed(), in.small(), in.fixed());
      case VERIFY ->
          new StreamMessage.Verify(
              in.small(), in.fixed(), new DatabaseKey(in.small(), in.bytes()), in.fixed());
      default -> throw new InvariantViolation("unknown replication message kind " + code);
    };
  }

  private static StreamMessage probe(WireReader in) {
    long stamp = in.number();
    List<StreamMessage.Expectation> replicas = new ArrayList<>();
    while (in.hasMore()) {
      replicas.add(new StreamMessage.Expectation(in.small(), in.small(), in.fixed()));
    }
    return new StreamMessage.Probe(stamp, replicas);
  }

  private static StreamMessage checksums(WireReader in) {
    int shard = in.small();
    long token = in.fixed();
    List<Long> ranges = new ArrayList<>();
    for (int count = in.small(); count > 0; count--) {
      ranges.add(in.fixed());
    }
    return new StreamMessage.Checksums(shard, token, ranges);
  }
}

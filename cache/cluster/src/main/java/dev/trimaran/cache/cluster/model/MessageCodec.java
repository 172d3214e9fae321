package dev.trimaran.cache.cluster.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.core.model.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Encodes and decodes frames. A frame consists of its {@link FrameKind}, a {@link FrameHeader} and
 * the fields of its {@link Message}. A list has no length; it extends to the end of the frame.
 */
public final class MessageCodec {

  private MessageCodec() {}

  /** Writes the start of a frame. */
  public static Wire writeHeader(FrameKind kind, FrameHeader header, Wire out) {
    return out.number(kind.ordinal())
        .number(header.from())
        .number(header.to())
        .number(header.tableVersion());
  }

  /** Reads the header, which follows the number of the frame's kind. */
  public static FrameHeader readHeader(WireReader in) {
    return new FrameHeader(in.small(), in.small(), in.number());
  }

  /** Writes a whole frame. */
  public static Wire write(FrameHeader header, Message message, Wire out) {
    return switch (message) {
      case Message.Ping _ -> writeHeader(FrameKind.PING, header, out);
      case Message.Pong(long wallMs) -> writeHeader(FrameKind.PONG, header, out).number(wallMs);
      case Message.Alive _ -> writeHeader(FrameKind.ALIVE, header, out);
      case Message.Hello _ -> writeHeader(FrameKind.HELLO, header, out);
      case Message.Table table ->
          writeHeader(FrameKind.TABLE, header, out).bytes(TableCodec.encode(table.table()));
      case Message.Proposal(byte[] command) ->
          writeHeader(FrameKind.PROPOSAL, header, out).bytes(command);
      case Message.Gossip(byte[] payload) ->
          writeHeader(FrameKind.GOSSIP, header, out).bytes(payload);
      case Message.Segment(FrameKind link, WireReader body) ->
          writeHeader(link, header, out).raw(body.array(), body.offset(), body.length());
      case Message.Acknowledgements all -> writeAcknowledgements(header, all, out);
      case Message.DiskReport(DiskState disk) ->
          writeHeader(FrameKind.DISK_REPORT, header, out).number(disk.ordinal());
      case Message.MemoryReport(long bytes) ->
          writeHeader(FrameKind.MEMORY_REPORT, header, out).number(bytes);
      case Message.Missing missing -> {
        writeHeader(FrameKind.MISSING, header, out);
        missing.primaries().forEach(each -> out.number(each.shard()).number(each.rowVersion()));
        yield out;
      }
      case Message.Fence fence -> {
        writeHeader(FrameKind.FENCE, header, out);
        for (Message.NextEpoch each : fence.epochs()) {
          out.number(each.shard()).number(each.rowVersion()).number(each.epoch());
        }
        yield out;
      }
      case Message.Fenced fenced -> {
        writeHeader(FrameKind.FENCED, header, out).flag(fenced.loading());
        for (Message.FencedReplica each : fenced.replicas()) {
          out.number(each.shard())
              .number(each.rowVersion())
              .flag(each.complete())
              .fixed(each.last());
        }
        yield out;
      }
      case Message.Query(long id, Message.Topic topic, boolean resp3) ->
          writeHeader(FrameKind.QUERY, header, out).number(id).number(topic.ordinal()).flag(resp3);
      case Message.Answer(long id, byte[] payload) ->
          writeHeader(FrameKind.ANSWER, header, out).number(id).bytes(payload);
      case Message.Busy busy -> writeHeader(FrameKind.BUSY, header, out).flag(busy.isFunction());
      case Message.FailoverWaits(List<String> reasons) -> {
        writeHeader(FrameKind.FAILOVER_WAITS, header, out);
        reasons.forEach(reason -> out.bytes(reason.getBytes(UTF_8)));
        yield out;
      }
      case Message.ReplicaRequests all -> {
        writeHeader(FrameKind.REPLICA_REQUESTS, header, out).number(all.bytesPerShard());
        all.requests().forEach(each -> write(each, out));
        yield out;
      }
      case Message.ReplicaDecisions all -> {
        writeHeader(FrameKind.REPLICA_DECISIONS, header, out);
        all.decisions().forEach(each -> out.number(each.shard()).number(each.verdict().ordinal()));
        yield out;
      }
      case Message.LimitRaised _ -> writeHeader(FrameKind.LIMIT_RAISED, header, out);
      case Message.Convert(Slots slots, int lastRun) ->
          writeHeader(FrameKind.CONVERT, header, out).number(slots.shards()).number(lastRun);
      case Message.Unused(int shard) -> writeHeader(FrameKind.UNUSED, header, out).number(shard);
    };
  }

  /**
   * Reads the rest of a frame, after its header.
   *
   * @throws DecodeException if it contains a table or a table command that this release cannot read
   */
  public static Message read(FrameKind kind, WireReader in) throws DecodeException {
    return switch (kind) {
      case PING -> new Message.Ping();
      case PONG -> new Message.Pong(in.number());
      case ALIVE -> new Message.Alive();
      case HELLO -> new Message.Hello();
      case TABLE -> new Message.Table(TableCodec.decodeTable(in.bytes()));
      case PROPOSAL -> {
        byte[] command = in.bytes();
        TableCodec.decodeCommand(command); // Every voter must be able to apply what is logged.
        yield new Message.Proposal(command);
      }
      case GOSSIP -> new Message.Gossip(in.bytes());
      case STREAM, CLIENTS -> new Message.Segment(kind, in.remainder());
      case ACKNOWLEDGEMENT -> readAcknowledgements(DiskState.WRITABLE, in);
      case UNWRITABLE_ACKNOWLEDGEMENT -> readAcknowledgements(diskState(in.small()), in);
      case DISK_REPORT -> new Message.DiskReport(diskState(in.small()));
      case MEMORY_REPORT -> new Message.MemoryReport(in.number());
      case MISSING ->
          new Message.Missing(list(in, () -> new Message.MissingPrimary(in.small(), in.number())));
      case FENCE ->
          new Message.Fence(
              list(in, () -> new Message.NextEpoch(in.small(), in.number(), in.small())));
      case FENCED ->
          new Message.Fenced(
              in.flag(),
              list(
                  in,
                  () -> new Message.FencedReplica(in.small(), in.number(), in.flag(), in.fixed())));
      case QUERY -> new Message.Query(in.number(), topic(in.small()), in.flag());
      case ANSWER -> new Message.Answer(in.number(), in.bytes());
      case BUSY -> new Message.Busy(in.flag());
      case FAILOVER_WAITS ->
          new Message.FailoverWaits(list(in, () -> new String(in.bytes(), UTF_8)));
      case REPLICA_REQUESTS ->
          new Message.ReplicaRequests(in.number(), list(in, () -> readReplicaRequest(in)));
      case REPLICA_DECISIONS -> new Message.ReplicaDecisions(list(in, () -> readDecision(in)));
      case LIMIT_RAISED -> new Message.LimitRaised();
      case CONVERT -> new Message.Convert(new Slots(in.small()), in.small());
      case UNUSED -> new Message.Unused(in.small());
    };
  }

  private static Message.Topic topic(int number) throws DecodeException {
    Message.Topic[] all = Message.Topic.values();
    if (number >= all.length) {
      throw new DecodeException("unknown query topic " + number);
    }
    return all[number];
  }

  private static DiskState diskState(int number) throws DecodeException {
    DiskState[] all = DiskState.values();
    if (number >= all.length) {
      throw new DecodeException("unknown disk state " + number);
    }
    return all[number];
  }

  private static Wire writeAcknowledgements(
      FrameHeader header, Message.Acknowledgements all, Wire out) {
    if (all.disk() == DiskState.WRITABLE) {
      writeHeader(FrameKind.ACKNOWLEDGEMENT, header, out);
    } else {
      writeHeader(FrameKind.UNWRITABLE_ACKNOWLEDGEMENT, header, out).number(all.disk().ordinal());
    }
    out.number(all.excessBytes()).flag(all.pastReserve());
    all.replicas().forEach(each -> write(each, out));
    return out;
  }

  private static Message readAcknowledgements(DiskState disk, WireReader in) {
    return new Message.Acknowledgements(
        in.number(), in.flag(), list(in, () -> readAcknowledgement(in)), disk);
  }

  private static void write(Acknowledgement replica, Wire out) {
    out.number(replica.shard()).number(replica.epoch()).number(replica.promised());
    out.fixed(replica.last()).flag(replica.complete());
    out.number(replica.stamp()).flag(replica.agrees());
  }

  private static Acknowledgement readAcknowledgement(WireReader in) {
    return new Acknowledgement(
        in.small(), in.small(), in.small(), in.fixed(), in.flag(), in.number(), in.flag());
  }

  private static void write(Message.ReplicaRequest request, Wire out) {
    out.number(request.shard()).number(request.purpose().ordinal());
    out.number(request.keys()).number(request.bytes());
  }

  private static Message.ReplicaRequest readReplicaRequest(WireReader in) {
    return new Message.ReplicaRequest(
        in.small(), Message.Purpose.values()[in.small()], in.number(), in.number());
  }

  private static Message.ReplicaDecision readDecision(WireReader in) {
    return new Message.ReplicaDecision(in.small(), Message.Verdict.values()[in.small()]);
  }

  private static <T> List<T> list(WireReader in, Supplier<T> element) {
    List<T> all = new ArrayList<>();
    while (in.hasMore()) {
      all.add(element.get());
    }
    return all;
  }
}

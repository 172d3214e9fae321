package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.cache.core.model.Slots;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Encodes the table and its commands, for the Raft group's log and snapshots and for frames between
 * nodes. Each encoding begins with the format version.
 */
public final class TableCodec {

  /** The version of the format. */
  public static final int VERSION = 1;

  private static final int JOIN = 1;
  private static final int SET_ROWS = 2;
  private static final int SET_STATE = 3;
  private static final int FORGET = 4;
  private static final int SET_PLAN = 5;
  private static final int DEFINE = 6;
  private static final int RECOVER = 7;
  private static final int SET_REPLICATION_FACTOR = 8;
  private static final int SET_SHARDS = 9;
  private static final List<NodeEntry.State> STATES = List.of(NodeEntry.State.values());

  private interface Reader<T> {
    T read(Decoder in) throws DecodeException;
  }

  private TableCodec() {}

  public static byte[] encode(TableCommand command) {
    Encoder out = new Encoder(256).u8(VERSION);
    switch (command) {
      case TableCommand.Join join -> {
        facts(out.u8(JOIN), join.facts());
        shape(out.i64(join.nonce()).varint(join.previousRun()), join.shape());
      }
      case TableCommand.SetRows(SortedMap<Integer, Row> rows) ->
          list(
              out.u8(SET_ROWS),
              rows.entrySet(),
              (encoder, row) -> row(out.varint(row.getKey()), row.getValue()));
      case TableCommand.SetState(Member member, NodeEntry.State state) ->
          member(out.u8(SET_STATE).u8(state.ordinal()), member);
      case TableCommand.Forget(Member member) -> member(out.u8(FORGET), member);
      case TableCommand.SetPlan(long previous, List<List<String>> holders) ->
          plan(out.u8(SET_PLAN).varint(previous), holders);
      case TableCommand.SetReplicationFactor(int copies, int lastRun, TableCommand.SetPlan set) -> {
        out.u8(SET_REPLICATION_FACTOR).varint(copies).varint(lastRun);
        plan(out.varint(set.previous()), set.holders());
      }
      case TableCommand.SetShards(Slots slots, int lastRun, Row row) ->
          row(out.u8(SET_SHARDS).varint(slots.shards()).varint(lastRun), row);
      case TableCommand.Define(long previous, SortedMap<String, String> changes) ->
          texts(out.u8(DEFINE).varint(previous), changes);
      case TableCommand.Recover(String survivor) -> out.u8(RECOVER).string(survivor);
    }
    return bytes(out);
  }

  public static TableCommand decodeCommand(byte[] bytes) throws DecodeException {
    return decode(bytes, TableCodec::command);
  }

  private static TableCommand command(Decoder in) throws DecodeException {
    int kind = in.u8();
    return switch (kind) {
      case JOIN -> new TableCommand.Join(facts(in), in.i64(), number(in), shape(in));
      case SET_ROWS ->
          new TableCommand.SetRows(sorted(list(in, _ -> Map.entry(number(in), row(in)))));
      case SET_STATE -> {
        NodeEntry.State state = state(in);
        yield new TableCommand.SetState(member(in), state);
      }
      case FORGET -> new TableCommand.Forget(member(in));
      case SET_PLAN -> new TableCommand.SetPlan(in.varint(), plan(in));
      case SET_REPLICATION_FACTOR ->
          new TableCommand.SetReplicationFactor(
              number(in), number(in), new TableCommand.SetPlan(in.varint(), plan(in)));
      case SET_SHARDS -> new TableCommand.SetShards(new Slots(number(in)), number(in), row(in));
      case RECOVER -> new TableCommand.Recover(in.string());
      case DEFINE -> new TableCommand.Define(in.varint(), texts(in));
      default -> throw new DecodeException("unknown command kind " + kind);
    };
  }

  public static byte[] encode(OwnershipTable table) {
    Encoder out = new Encoder(1024).u8(VERSION).varint(table.version()).i64(table.id());
    shape(out, table.shape());
    list(
        out.varint(table.lastRun()),
        table.nodes().values(),
        (encoder, node) -> {
          facts(out, node.facts());
          out.varint(node.run()).i64(node.nonce()).u8(node.state().ordinal());
        });
    list(out, table.rows(), TableCodec::row);
    plan(out.varint(table.plan().number()), table.plan().value());
    texts(out.varint(table.definitions().number()), table.definitions().value());
    return bytes(out);
  }

  public static OwnershipTable decodeTable(byte[] bytes) throws DecodeException {
    return decode(
        bytes,
        in ->
            new OwnershipTable(
                in.varint(),
                in.i64(),
                shape(in),
                number(in),
                sorted(list(in, TableCodec::node)),
                list(in, TableCodec::row),
                new OwnershipTable.Numbered<>(in.varint(), plan(in)),
                new OwnershipTable.Numbered<>(in.varint(), texts(in))));
  }

  private static <T> T decode(byte[] bytes, Reader<T> reader) throws DecodeException {
    Decoder in = new Decoder(ByteBuffer.wrap(bytes));
    int version = in.u8();
    if (version != VERSION) {
      throw new DecodeException(
          "the cache's ownership table has format "
              + version
              + ", but this release supports format "
              + VERSION
              + "; run the newer release");
    }
    try {
      T value = reader.read(in);
      in.end();
      return value;
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  private static Map.Entry<String, NodeEntry> node(Decoder in) throws DecodeException {
    NodeEntry node = new NodeEntry(facts(in), number(in), in.i64(), state(in));
    return Map.entry(node.name(), node);
  }

  private static NodeEntry.State state(Decoder in) throws DecodeException {
    int state = in.u8();
    if (state >= STATES.size()) {
      throw new DecodeException("unknown node state " + state);
    }
    return STATES.get(state);
  }

  private static void facts(Encoder out, NodeFacts facts) {
    out.string(facts.name()).string(facts.plain()).string(facts.cluster()).string(facts.bus());
    out.string(facts.zone())
        .varint(facts.weight())
        .u8(facts.voter() ? 1 : 0)
        .varint(facts.release());
  }

  private static NodeFacts facts(Decoder in) throws DecodeException {
    return new NodeFacts(
        in.string(),
        in.string(),
        in.string(),
        in.string(),
        in.string(),
        number(in),
        in.u8() == 1,
        number(in));
  }

  private static void shape(Encoder out, ClusterShape shape) {
    out.varint(shape.shards()).varint(shape.copies()).varint(shape.founders());
  }

  private static ClusterShape shape(Decoder in) throws DecodeException {
    return new ClusterShape(new Slots(number(in)), number(in), number(in));
  }

  private static void row(Encoder out, Row row) {
    member(out.varint(row.version()).varint(row.epoch()), row.primary());
    list(out, row.inSync(), TableCodec::member);
  }

  private static Row row(Decoder in) throws DecodeException {
    return new Row(in.varint(), number(in), member(in), list(in, TableCodec::member));
  }

  private static void member(Encoder out, Member member) {
    out.string(member.node()).varint(member.run());
  }

  private static Member member(Decoder in) throws DecodeException {
    return new Member(in.string(), number(in));
  }

  private static void plan(Encoder out, List<List<String>> holders) {
    list(out, holders, (encoder, names) -> list(out, names, Encoder::string));
  }

  private static List<List<String>> plan(Decoder in) throws DecodeException {
    return list(in, _ -> list(in, Decoder::string));
  }

  private static void texts(Encoder out, SortedMap<String, String> texts) {
    list(
        out,
        texts.entrySet(),
        (encoder, text) -> out.string(text.getKey()).string(text.getValue()));
  }

  private static SortedMap<String, String> texts(Decoder in) throws DecodeException {
    return sorted(list(in, _ -> Map.entry(in.string(), in.string())));
  }

  private static <T> void list(Encoder out, Collection<T> items, BiConsumer<Encoder, T> writer) {
    out.varint(items.size());
    items.forEach(item -> writer.accept(out, item));
  }

  private static <T> List<T> list(Decoder in, Reader<T> reader) throws DecodeException {
    List<T> items = new ArrayList<>();
    for (int left = in.count(1); left > 0; left--) {
      items.add(reader.read(in));
    }
    return List.copyOf(items);
  }

  private static <K extends Comparable<K>, V> SortedMap<K, V> sorted(
      List<Map.Entry<K, V>> entries) {
    SortedMap<K, V> map = new TreeMap<>();
    entries.forEach(entry -> map.put(entry.getKey(), entry.getValue()));
    return Collections.unmodifiableSortedMap(map);
  }

  private static int number(Decoder in) throws DecodeException {
    long value = in.varint();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new DecodeException("number exceeds 31 bits");
    }
    return (int) value;
  }

  private static byte[] bytes(Encoder out) {
    byte[] bytes = new byte[out.size()];
    out.toBuffer().get(bytes);
    return bytes;
  }
}

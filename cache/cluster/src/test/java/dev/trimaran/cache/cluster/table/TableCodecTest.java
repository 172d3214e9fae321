package dev.trimaran.cache.cluster.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.ring.HashRing;
import dev.trimaran.cache.core.model.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TableCodecTest {

  private static final ClusterShape WHOLE = new ClusterShape(new Slots(1), 2, 3);
  private static final Member A = new Member("a", 1);
  private static final Member B = new Member("ß", 2);

  /** Commands of each kind. */
  private static final List<TableCommand> COMMANDS =
      List.of(
          new TableCommand.Join(
              new NodeFacts("a", "h:1", "h:2", "h:3", "east", 7, true, 1), -2, 0, WHOLE),
          new TableCommand.Join(new NodeFacts("ß", "", "", "", "", 1, false, 1), 5, 1, WHOLE),
          new TableCommand.SetRows(new TreeMap<>(Map.of(0, new Row(1, 300, A, List.of(A, B))))),
          new TableCommand.SetState(A, NodeEntry.State.STOPPING),
          new TableCommand.SetState(B, NodeEntry.State.LEAVING),
          new TableCommand.SetState(B, NodeEntry.State.LOST),
          new TableCommand.Forget(B),
          new TableCommand.SetPlan(0, List.of(List.of("ß", "a"))),
          new TableCommand.Define(0, new TreeMap<>(Map.of("user ann", "on", "user bob", ""))));

  /** Logs and snapshots hold these bytes, so every later release must read them. */
  private static final String COMMANDS_IN_FORMAT_1 =
      """
      0101016103683a3103683a3203683a330465617374070101fffffffffffffffe00010203
      010102c39f00000000010001000000000000000501010203
      0102010001ac020161010201610102c39f02
      010301016101
      01030202c39f02
      01030302c39f02
      010402c39f02
      010500010202c39f0161
      01060002087573657220616e6e026f6e087573657220626f6200
      """;

  private static final String TABLE_IN_FORMAT_1 =
      """
      0108ffffffffffffffff0102030202016103683a3103683a3203683a33046561737407010101ffffffffffff
      fffe0102c39f00000000010001020000000000000005030101ac020161010201610102c39f0201010202c39f
      01610101087573657220616e6e026f6e
      """;

  private interface Decoding {
    void of(byte[] bytes) throws DecodeException;
  }

  private static OwnershipTable table() {
    OwnershipTable table = OwnershipTable.EMPTY;
    for (TableCommand command : COMMANDS) {
      table = table.apply(command);
    }
    return table;
  }

  @Test
  void aChangeOfTheReplicationFactorKeepsItsEncoding() throws DecodeException {
    var plan = new TableCommand.SetPlan(5, List.of(List.of("a")));
    var command = new TableCommand.SetReplicationFactor(3, 9, plan);
    byte[] released = HexFormat.of().parseHex("010803090501010161");
    assertThat(TableCodec.encode(command)).isEqualTo(released);
    assertThat(TableCodec.decodeCommand(released)).isEqualTo(command);
  }

  @Test
  void commandsAndTablesRoundTrip() throws DecodeException {
    OwnershipTable table = OwnershipTable.EMPTY;
    for (TableCommand command : COMMANDS) {
      assertThat(TableCodec.decodeTable(TableCodec.encode(table))).isEqualTo(table);
      assertThat(TableCodec.decodeCommand(TableCodec.encode(command))).isEqualTo(command);
      table = table.apply(command);
    }
  }

  @Test
  void aShardedTableRoundTrips() throws DecodeException {
    ClusterShape shape = new ClusterShape(new Slots(Slots.SHARDED), 2, 3);
    OwnershipTable table = OwnershipTable.EMPTY;
    for (String name : List.of("a", "b", "c")) {
      NodeFacts facts = new NodeFacts(name, "", "", "", "", 1, true, 1);
      table = table.apply(new TableCommand.Join(facts, 1, 0, shape));
    }
    List<NodeFacts> nodes = table.nodes().values().stream().map(NodeEntry::facts).toList();
    table = table.apply(new TableCommand.SetPlan(0, HashRing.plan(table.plan().value(), nodes, 2)));
    assertThat(TableCodec.decodeTable(TableCodec.encode(table))).isEqualTo(table);
  }

  @Test
  void format1StaysReadable() throws DecodeException {
    List<TableCommand> commands = new ArrayList<>();
    for (String line : COMMANDS_IN_FORMAT_1.lines().toList()) {
      commands.add(TableCodec.decodeCommand(HexFormat.of().parseHex(line)));
    }
    assertThat(commands).isEqualTo(COMMANDS);
    assertThat(TableCodec.decodeTable(HexFormat.of().parseHex(TABLE_IN_FORMAT_1.replace("\n", ""))))
        .isEqualTo(table());
  }

  @Test
  void aNewerFormatIsRejectedWithAdvice() {
    byte[] bytes = TableCodec.encode(table());
    bytes[0]++;
    assertThatExceptionOfType(DecodeException.class)
        .isThrownBy(() -> TableCodec.decodeTable(bytes))
        .withMessageContaining("run the newer release");
  }

  @Test
  void unknownKindsAndStatesAreRejected() {
    assertRejected(TableCodec::decodeCommand, new byte[] {1, 7});
    assertRejected(TableCodec::decodeCommand, new byte[] {1, 3, 4, 1, 'a', 1});
  }

  @Test
  void tooFewAndTooManyBytesAreRejected() {
    assertOtherLengthsRejected(TableCodec::decodeTable, TableCodec.encode(table()));
    COMMANDS.forEach(
        c -> assertOtherLengthsRejected(TableCodec::decodeCommand, TableCodec.encode(c)));
  }

  /**
   * The format relies on the checksums of the log and the frames, so some corrupt inputs decode.
   */
  @Test
  void aCorruptByteCausesNoUnexpectedException() {
    OwnershipTable table = table();
    assertThat(refusals(TableCodec::decodeTable, TableCodec.encode(table))).isPositive();
    for (TableCommand command : COMMANDS) {
      Decoding applied = bytes -> table.apply(TableCodec.decodeCommand(bytes));
      assertThat(refusals(applied, TableCodec.encode(command))).isPositive();
    }
  }

  private static void assertRejected(Decoding decoding, byte[] bytes) {
    assertThatExceptionOfType(DecodeException.class).isThrownBy(() -> decoding.of(bytes));
  }

  private static void assertOtherLengthsRejected(Decoding decoding, byte[] bytes) {
    for (int length = 0; length < bytes.length; length++) {
      assertRejected(decoding, Arrays.copyOf(bytes, length));
    }
    assertRejected(decoding, Arrays.copyOf(bytes, bytes.length + 1));
  }

  private static int refusals(Decoding decoding, byte[] bytes) {
    int refusals = 0;
    for (int bit = 0; bit < 8 * bytes.length; bit++) {
      byte[] damaged = bytes.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      try {
        decoding.of(damaged);
      } catch (DecodeException e) {
        refusals++;
      }
    }
    return refusals;
  }
}

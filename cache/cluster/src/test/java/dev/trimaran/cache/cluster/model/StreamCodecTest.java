package dev.trimaran.cache.cluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StreamCodecTest {

  private static final String TWO = "0200000000000000";
  private static final String THREE = "0300000000000000";

  private static void check(StreamMessage message, String hex) {
    Wire out = new Wire();
    StreamCodec.write(message, out);
    assertThat(HexFormat.of().formatHex(out.copy())).isEqualTo(hex);
    WireReader in = new WireReader(out.copy());
    assertThat(StreamCodec.read(in.small(), in)).isEqualTo(message);
  }

  @Test
  void messagesHaveTheLayoutOfRelease020() {
    check(
        new StreamMessage.Probe(9, List.of(new StreamMessage.Expectation(1, 4, 2))),
        "07090104" + TWO);
    check(new StreamMessage.Compare(1, 2), "0801" + TWO);
    check(new StreamMessage.Checksums(1, 2, List.of(3L)), "0901" + TWO + "01" + THREE);
    check(new StreamMessage.Begin(1, 2, 3), "0301" + TWO + THREE);
    check(new StreamMessage.Clear(1, 2), "0a0102");
    check(new StreamMessage.End(1, 2), "0401" + TWO);
    check(new StreamMessage.Drop(1), "0501");
    check(new StreamMessage.Check(1, 2, 4, 3), "0b01" + TWO + "04" + THREE);
    check(
        new StreamMessage.Verify(1, 2, new DatabaseKey(4, new byte[] {'k'}), 3),
        "0c01" + TWO + "04016b" + THREE);
  }
}

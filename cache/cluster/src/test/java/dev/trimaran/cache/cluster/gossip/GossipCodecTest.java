package dev.trimaran.cache.cluster.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Metadata;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GossipCodecTest {

  private static final Metadata METADATA = new Metadata(2, new byte[] {-1});
  private static final List<GossipMessage.Body> BODIES =
      List.of(
          new GossipMessage.Ping(9, METADATA),
          new GossipMessage.Ack(9, METADATA),
          new GossipMessage.PingRequest(9, 2),
          new GossipMessage.Nack(9),
          new GossipMessage.OnlyRumors(),
          new GossipMessage.Push(false, List.of()),
          new GossipMessage.Push(
              true, List.of(new GossipMessage.Known(Rumor.alive(2, 1), METADATA))));

  /** These bytes must not change, because two releases gossip with each other during an upgrade. */
  private static final List<String> BODIES_IN_FORMAT_1 =
      List.of("01090201ff", "02090201ff", "030902", "0409", "05", "0600", "07010201000201ff");

  private static byte[] encode(GossipMessage.Body body) {
    List<Rumor> rumors = List.of(Rumor.alive(1, 2), Rumor.suspect(2, 3, 1), Rumor.dead(0, 4));
    return GossipCodec.encode(new GossipMessage(7, body, rumors));
  }

  private static void assertRejected(byte[] bytes) {
    assertThatExceptionOfType(DecodeException.class).isThrownBy(() -> GossipCodec.decode(bytes));
  }

  @Test
  void format1DoesNotChange() throws DecodeException {
    for (int i = 0; i < BODIES.size(); i++) {
      String hex = "0107" + BODIES_IN_FORMAT_1.get(i) + "03" + "010200" + "02030101" + "000402";
      byte[] bytes = HexFormat.of().parseHex(hex);
      assertThat(encode(BODIES.get(i))).isEqualTo(bytes);
      assertThat(GossipCodec.encode(GossipCodec.decode(bytes))).isEqualTo(bytes);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "02000500", // format
        "01000800", // kind
        "01000501010003", // health
        "01000301808080800800", // run id
        "01ffffffffffffffffff010500" // incarnation
      })
  void valuesOutsideTheFormatAreRejected(String hex) {
    assertRejected(HexFormat.of().parseHex(hex));
  }

  @Test
  void wrongLengthsAreRejected() {
    assertRejected(encode(new GossipMessage.Ping(1, new Metadata(1, new byte[65]))));
    for (GossipMessage.Body body : BODIES) {
      byte[] bytes = encode(body);
      for (int length = 0; length < bytes.length; length++) {
        assertRejected(Arrays.copyOf(bytes, length));
      }
      assertRejected(Arrays.copyOf(bytes, bytes.length + 1));
    }
  }

  @Test
  void aFlippedBitCausesAtMostADecodeException() {
    SimulatedGossip cluster = new SimulatedGossip(3, 1);
    int refusals = 0;
    for (GossipMessage.Body body : BODIES) {
      for (int bit = 0; bit < 8 * encode(body).length; bit++) {
        byte[] damaged = encode(body);
        damaged[bit / 8] ^= (byte) (1 << (bit % 8));
        try {
          cluster.member(0).received(1, damaged, cluster.nowMs);
        } catch (DecodeException e) {
          refusals++;
        }
        cluster.step();
        cluster.member(0).check();
      }
    }
    assertThat(refusals).isPositive();
  }

  @Test
  void theLargestNumbersKeepMessagesWithinTheirLimit() throws DecodeException {
    List<byte[]> sent = new ArrayList<>();
    int last = Integer.MAX_VALUE;
    long large = Long.MAX_VALUE - 1;
    Gossip gossip =
        new Gossip(0, GossipTimes.LAN, new SeededRandomness(1), (run, bytes) -> sent.add(bytes));
    Set<Integer> runs = new TreeSet<>();
    List<Rumor> rumors = new ArrayList<>(List.of(Rumor.suspect(0, large, last)));
    for (int i = 0; i < 500; i++) {
      runs.add(last - i);
      rumors.add(Rumor.suspect(last - i, large, last));
    }
    gossip.members(runs, 0);
    gossip.facts(new byte[Gossip.MAX_METADATA_BYTES]);
    for (GossipMessage.Body body :
        List.of(new GossipMessage.Ping(large, METADATA), new GossipMessage.Push(true, List.of()))) {
      gossip.received(last, GossipCodec.encode(new GossipMessage(0, body, rumors)), 0);
    }
    assertThat(sent).hasSizeGreaterThan(5).allMatch(b -> b.length <= Gossip.MAX_MESSAGE_BYTES);
  }
}

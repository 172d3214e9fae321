package dev.trimaran.cache.core.commands.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.commands.dump.DumpCommands;
import dev.trimaran.cache.core.harness.CommandHarness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Payloads of redis-server 6.2.6, 7.0.15 and 7.2.11 for one stream: the entries 1-1, 2-1 and 3-1,
 * the second deleted, the others pending for a consumer.
 */
class StreamPayloadTest {

  private static final String ENTRIES =
      "0110000000000000000100000000000000013737000000160002010101010181660200010201000100018176020401"
          + "0301010100010701040100010201000101018161028162020601ff020301";
  private static final String COUNTS = "0101020103";
  private static final String GROUP = "0101670301";
  private static final String READ = "03";
  private static final String FIRST = "00000000000000010000000000000001";
  private static final String THIRD = "00000000000000030000000000000001";
  private static final String TIME = "04dd9eaea2010000";
  private static final String PENDING =
      "02" + FIRST + TIME + "01" + THIRD + TIME + "01" + "0103616e6e" + TIME;
  private static final String OWN = "02" + FIRST + THIRD;

  private static final String OF_6_2 = "0f" + ENTRIES + GROUP + PENDING + OWN;
  private static final String OF_7_0 = "13" + ENTRIES + COUNTS + GROUP + READ + PENDING + OWN;
  private static final String OF_7_2 =
      "15" + ENTRIES + COUNTS + GROUP + READ + PENDING + TIME + OWN;

  private final CommandHarness redis = new CommandHarness();

  @BeforeEach
  void register() {
    StreamCommands.register(redis.table(), new ValueLimits());
    DumpCommands.register(redis.table(), new ValueLimits());
  }

  private static byte[] sealed(byte[] value) {
    byte[] rest = Arrays.copyOfRange(value, 1, value.length);
    return new RdbOutput().type(value[0]).raw(rest, rest.length).finish();
  }

  private static byte[] payload(String hex) {
    return sealed(HexFormat.of().parseHex(hex));
  }

  private String restore(byte[] payload) {
    return redis.run(
        Arguments.of(ascii("RESTORE"), ascii("s"), ascii("0"), payload, ascii("REPLACE")));
  }

  private static byte[] ascii(String text) {
    return text.getBytes(US_ASCII);
  }

  private byte[] dump() {
    redis.run("DUMP s");
    return redis.bulk();
  }

  @ParameterizedTest
  @ValueSource(strings = {OF_7_0, OF_7_2})
  void dumpsTheSamePayloadAsRedis70(String hex) {
    assertThat(restore(payload(hex))).isEqualTo("+OK");
    assertThat(dump()).isEqualTo(payload(OF_7_0));
  }

  @Test
  void estimatesTheCountersMissingFromARedis62Payload() {
    assertThat(restore(payload(OF_6_2))).isEqualTo("+OK");
    assertThat(dump())
        .isEqualTo(payload("13" + ENTRIES + "0101000002" + GROUP + "02" + PENDING + OWN));
  }

  @Test
  void aCorruptPayloadIsRejectedOrRestoresAValidStream() {
    byte[] whole = HexFormat.of().parseHex(OF_7_0);
    int refused = 0;
    for (int at = 1; at < whole.length; at++) {
      assertThat(restore(sealed(Arrays.copyOf(whole, at)))).isEqualTo("-ERR Bad data format");
      for (int value : new int[] {0, 1, 2, 3, 0x7F, 0x80, 0x81, 0xC0, 0xDF, 0xF0, 0xF4, 0xFF}) {
        byte[] damaged = whole.clone();
        damaged[at] = (byte) value;
        if (restore(sealed(damaged)).equals("+OK")) {
          use();
          assertThat(restore(dump())).as("%02x at %d", value, at).isEqualTo("+OK");
        } else {
          refused++;
        }
      }
    }
    assertThat(refused).isGreaterThan(1000);
  }

  private void use() {
    redis.run("XINFO STREAM s FULL");
    redis.run("XADD s * f v");
    redis.run("XREADGROUP GROUP g ann STREAMS s s 0 >");
    redis.run("XREVRANGE s + -");
    redis.run("XTRIM s MAXLEN 2");
    redis.run("XAUTOCLAIM s g bob 0 0");
  }
}

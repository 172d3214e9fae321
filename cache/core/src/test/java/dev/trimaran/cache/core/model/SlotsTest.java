package dev.trimaran.cache.core.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The slots in this test are the answers of Redis 7.0 to CLUSTER KEYSLOT. */
class SlotsTest {

  @ParameterizedTest
  @CsvSource({
    "'', 0",
    "a, 15495",
    "foo, 12182",
    "bar, 5061",
    "123456789, 12739",
    "user:1000, 1649",
    "user1000, 3443",
    "{user1000}.following, 3443",
    "foo{}{bar}, 8363",
    "foo{{bar}}zap, 4015",
    "foo{bar}{zap}, 5061",
    "{, 4092",
    "}, 12090",
    "{}, 15257",
    "}{, 12793",
    "a{b, 13340",
    "a}b{c}, 7365",
    "{a}, 15495",
    "größe, 9425",
    "{ключ}x, 10303"
  })
  void aKeyHasTheSlotThatRedisGivesIt(String key, int slot) {
    byte[] alone = key.getBytes(UTF_8);
    assertThat(Slots.of(alone, 0, alone.length)).isEqualTo(slot);

    byte[] request = ("{x}{" + key + "y}{z}").getBytes(UTF_8);
    assertThat(Slots.of(request, 4, alone.length)).as("between other bytes").isEqualTo(slot);
    assertThat(new Slots(Slots.SHARDED).shard(request, 4, alone.length)).isEqualTo(slot / 64);
    assertThat(new Slots(1).shard(request, 4, alone.length)).isZero();
  }

  @Test
  void agreesWithTheDefinitionOfTheChecksumAtEveryLength() {
    byte[] key = new byte[40];
    int crc = 0;
    for (int length = 1; length <= key.length; length++) {
      key[length - 1] = (byte) (-38 * length);
      crc ^= (key[length - 1] & 0xFF) << 8;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ 0x1021;
      }
      assertThat(Slots.of(key, 0, length)).isEqualTo(crc & (Slots.COUNT - 1));
    }
  }

  @Test
  void findsAHashTagAtEveryPosition() {
    for (int before = 0; before < 20; before++) {
      byte[] key =
          ("é".repeat(before % 3) + "x".repeat(before) + "{user1000}.following").getBytes(UTF_8);
      assertThat(Slots.of(key, 0, key.length)).isEqualTo(3443);
    }
  }

  @Test
  void hashesKeyBytesAsUnsigned() {
    assertThat(Slots.of(new byte[] {0, (byte) 0xff, (byte) 0x80}, 0, 3)).isEqualTo(4727);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, Slots.SHARDED})
  void shardsCoverEachSlotOnce(int shards) {
    Slots slots = new Slots(shards);
    int next = 0;
    for (int shard = 0; shard < shards; shard++) {
      assertThat(slots.firstSlot(shard)).isEqualTo(next);
      assertThat(slots.shard(slots.firstSlot(shard))).isEqualTo(shard);
      assertThat(slots.shard(slots.lastSlot(shard))).isEqualTo(shard);
      next = slots.lastSlot(shard) + 1;
    }
    assertThat(next).isEqualTo(Slots.COUNT);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 3, 255, 512})
  void rejectsInvalidShardCounts(int shards) {
    assertThatIllegalArgumentException().isThrownBy(() -> new Slots(shards));
  }
}

package dev.trimaran.cache.core.commands.set;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.testsupport.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a set value with a reference set, in each encoding. */
class SetValuePropertyTest {

  private final View member = new View();

  @ParameterizedTest
  @CsvSource({"50, true", "5000, true", "50, false", "5000, false", "300, true", "120, false"})
  @Tag("slow")
  @Tag("seeded")
  void behavesAsASet(int names, boolean integers) {
    Seeds.forEach(1, seed -> compare(seed, names, integers));
  }

  private void compare(long seed, int names, boolean integers) {
    SeededRandomness random = new SeededRandomness(seed);
    SetValue set = new SetValue(seed);
    Set<String> model = new HashSet<>();
    for (int step = 0; step < 100_000; step++) {
      long number = random.nextInt(names) - names / 2;
      number <<= random.nextInt(50) == 0 ? random.nextInt(50) : 0;
      String name = (integers && random.nextInt(20_000) > 0 ? "" : "m") + number;
      member.of(name.getBytes(StandardCharsets.UTF_8));
      if (random.nextInt(100) < (step / 10_000 % 2 == 0 ? 30 : 60)) {
        assertThat(set.remove(member)).isEqualTo(model.remove(name));
      } else {
        assertThat(set.add(member, new ValueLimits())).isEqualTo(model.add(name));
      }
      assertThat(set.has(member)).isEqualTo(model.contains(name));
      if (step % 5_000 == 0) {
        assertSame(set, model);
        assertSame(set.copy(), model);
      }
    }
  }

  private static void assertSame(SetValue set, Set<String> model) {
    List<String> found = new ArrayList<>();
    set.forEach((m, none) -> found.add(new String(m.copy(), StandardCharsets.UTF_8)));
    assertThat(found).hasSize(model.size());
    assertThat(new HashSet<>(found)).isEqualTo(model);
    assertThat(set.size()).isEqualTo(model.size());
  }

  @Test
  void usesTheIntsetEncodingForUpTo512Integers() {
    SetValue set = new SetValue(1);
    for (int i = 0; i < 512; i++) {
      set.add(member.ofInteger(1000 - i), new ValueLimits());
    }
    assertThat(set.encoding()).isEqualTo("intset");
    SetValue.Cursor cursor = set.cursor();
    cursor.next(member);
    assertThat(member.integer()).isEqualTo(489);
    set.add(member.ofInteger(5000), new ValueLimits());
    assertThat(set.encoding()).isEqualTo("hashtable");
    assertThat(set.size()).isEqualTo(513);
  }

  @Test
  void aNonIntegerMemberConvertsAnIntsetToAHashtable() {
    SetValue set = new SetValue(1);
    set.add(member.ofInteger(Long.MIN_VALUE), new ValueLimits());
    set.add(member.of(new byte[] {'0', '1'}), new ValueLimits());
    assertThat(set.encoding()).isEqualTo("hashtable");
    assertThat(set.has(member.ofInteger(Long.MIN_VALUE))).isTrue();
  }
}

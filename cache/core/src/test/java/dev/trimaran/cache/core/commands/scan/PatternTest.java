package dev.trimaran.cache.core.commands.scan;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.testsupport.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class PatternTest {

  /** Pattern elements and the equivalent regular expressions. */
  private static final String[][] ELEMENTS = {
    {"*", ".*"}, {"*", ".*"}, {"?", "."}, {"a", "a"}, {"b", "b"}, {"[^a]", "[^a]"}, {"\\*", "\\*"}
  };

  @Test
  void matchesLikeARegularExpression() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 5_000; round++) {
            StringBuilder glob = new StringBuilder();
            StringBuilder regex = new StringBuilder();
            for (int left = random.nextInt(6); left > 0; left--) {
              String[] element = ELEMENTS[random.nextInt(ELEMENTS.length)];
              glob.append(element[0]);
              regex.append(element[1]);
            }
            StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(7), 0, 3).forEach(i -> text.append("ab*".charAt(i)));
            assertThat(Pattern.matches(view(glob), view(text)))
                .as("%s on %s", glob, text)
                .isEqualTo(text.toString().matches(regex.toString()));
          }
        });
  }

  private static View view(CharSequence text) {
    return new View().of((" " + text).getBytes(US_ASCII), 1, text.length());
  }
}

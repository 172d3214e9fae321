package dev.trimaran.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the examples of codecs and failures in {@code docs/java/README.md}. */
class JavaApiPageTest {

  void useCustomCodec(Trimaran trimaran) {
    Codec<BitSet> bits = Codec.of(BitSet::toByteArray, BitSet::valueOf);
    var takenSeats = trimaran.map("taken-seats", Codec.of(String.class), bits);
    takenSeats.put("flight-42", new BitSet());
  }

  boolean reserve(DistributedMap<String, String> seats, String seat, String order) {
    try {
      seats.putIfAbsent(seat, order);
    } catch (TrimaranException.OutcomeUnknown e) {
      // Seats are never removed, so at most one attempt takes effect.
      // If this attempt fails too, the caller can call reserve again.
      seats.putIfAbsent(seat, order);
    }
    return seats.get(seat).orElseThrow().equals(order);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Codec", "OutcomeUnknown"})
  void containsTheExampleOfThePage(String keyword) throws IOException {
    String page = Files.readString(Path.of("../../docs/java/README.md"));
    String source =
        Files.readString(
            Path.of("src/test/java/" + getClass().getName().replace('.', '/') + ".java"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .filteredOn(example -> example.group(1).contains(keyword))
        .isNotEmpty()
        .allSatisfy(example -> assertThat(source).containsIgnoringWhitespaces(example.group(1)));
  }
}

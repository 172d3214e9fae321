package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.api.Codec;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.testsupport.FieldText;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Maps and caches find the keys of release 0.8.0, and read its keys and values as that release did,
 * even if this release would not store them.
 *
 * <p>Each file has a line for each of the {@link MapSamples} that the release accepted: the name,
 * the stored JSON, and the {@link FieldText} of the copy that the release read. A key need not be
 * readable, so its last column can be empty. Do not regenerate the files with a later build.
 */
@Tag("slow")
class ReleasedValuesTest {

  private static final String DIRECTORY = "src/test/resources/released/c0412c9/";

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(files = DIRECTORY + "values.tsv", delimiter = '\t', quoteCharacter = '\'')
  void readsAValueAsRelease080Did(String name, String json, String copy) {
    assertThat(read(name, json)).isEqualTo(copy);
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(files = DIRECTORY + "keys.tsv", delimiter = '\t', quoteCharacter = '\'')
  void aKeyHasTheBytesOfRelease080(String name, String json, @Nullable String copy) {
    assertThat(Codecs.forLookup(codec(name), sample(name))).asString(UTF_8).isEqualTo(json);
    if (copy != null) {
      assertThat(read(name, json)).isEqualTo(copy);
    }
  }

  /** Writes both files into a directory, with the release that is on the class path. */
  public static void main(String[] directory) throws IOException {
    List<String> keys = new ArrayList<>();
    List<String> values = new ArrayList<>();
    MapSamples.ALL.forEach((name, sample) -> {
      attempt(() -> Codecs.forNewKey(codec(name), sample))
          .ifPresent(it -> keys.add(line(name, it)));
      attempt(() -> codec(name).encode(sample)).ifPresent(it -> values.add(line(name, it)));
    });
    Files.write(Path.of(directory[0], "keys.tsv"), keys);
    Files.write(Path.of(directory[0], "values.tsv"), values);
  }

  private static String line(String name, byte[] stored) {
    String json = new String(stored, UTF_8);
    return String.join("\t", name, json, attempt(() -> read(name, json)).orElse(""));
  }

  private static <T> Optional<T> attempt(Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (TrimaranException rejected) {
      return Optional.empty();
    }
  }

  private static String read(String name, String json) {
    return FieldText.of(codec(name).decode(json.getBytes(UTF_8)));
  }

  private static Object sample(String name) {
    return requireNonNull(MapSamples.ALL.get(name), name);
  }

  private static Codec<Object> codec(String name) {
    return Codec.of((Type) sample(name).getClass());
  }
}

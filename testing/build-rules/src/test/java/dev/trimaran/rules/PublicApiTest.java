package dev.trimaran.rules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.rules.canary.api.Before;
import dev.trimaran.rules.canary.api.Latest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs that were written against any release still compile and run.
 *
 * <p>{@code src/test/resources/released} has the API of each release. Every run writes the current
 * API to {@code target/released}; to record a release, copy those files under its version number
 * and add the number to the tests below.
 */
@Tag("slow")
class PublicApiTest {

  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Path PRESENT = Path.of("target/released");

  private static PublicApi api;
  private static List<String> properties;

  @BeforeAll
  static void record() throws IOException {
    api = PublicApi.present();
    properties = StarterProperties.of(api.starterClasses());
    Files.createDirectories(PRESENT);
    Files.write(PRESENT.resolve("api.jar"), api.jar(Set.of()));
    Files.write(PRESENT.resolve("starter-properties.txt"), properties);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
  void thePublicApiIsCompatibleWithEachRelease(String release) throws IOException {
    Path jar = RELEASED.resolve(release).resolve("api.jar");
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      Set<String> released = zip.stream().map(ZipEntry::getName).collect(Collectors.toSet());
      assertThat(Compatibility.breaks(Files.readAllBytes(jar), api.jar(released)))
          .filteredOn(line -> !isNestedInHiddenType(line, released))
          .containsExactlyInAnyOrderElementsOf(shippedBreaks(release));
    }
  }

  /** A type nested in an interface is public, but is accessible only if the interface is public. */
  private static boolean isNestedInHiddenType(String line, Set<String> released) {
    Matcher outer = Pattern.compile("([\\w.]+)\\$").matcher(line);
    return outer.lookingAt() && !released.contains(outer.group(1).replace('.', '/') + ".class");
  }

  /** Breaking changes that a later release made. Reverting them would break its users. */
  private static List<String> shippedBreaks(String release) throws IOException {
    List<String> breaks = new ArrayList<>();
    try (var files = Files.newDirectoryStream(RELEASED.resolve(release), "broken-by-*.txt")) {
      for (Path file : files) {
        breaks.addAll(Files.readAllLines(file));
      }
    }
    return breaks;
  }

  /** The starter rejects unknown properties, so losing one stops applications from starting. */
  @ParameterizedTest
  @ValueSource(strings = {"0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
  void theStartersPropertiesKeepTheirNamesTypesAndDefaults(String release) throws IOException {
    Path released = RELEASED.resolve(release).resolve("starter-properties.txt");
    assertThat(properties).containsAll(Files.readAllLines(released));
  }

  @Test
  void detectsBreakingApiChanges() throws IOException {
    String name = Before.class.getName();
    assertThat(Compatibility.breaks(canary(Before.class), canary(Latest.class)))
        .containsExactlyInAnyOrder(
            name + ".names(): METHOD_RETURN_TYPE_GENERICS_CHANGED",
            name + ".forget(): METHOD_REMOVED",
            name + "$First.Before$First(java.lang.String): CONSTRUCTOR_REMOVED",
            name + "$First: RECORD_COMPONENTS_CHANGED [name, age]",
            name + "$Exercise.required(): METHOD_ADDED_TO_INTERFACE",
            name + "$Exercise.optional(): METHOD_NOW_ABSTRACT",
            name + "$Marker.required(): METHOD_ABSTRACT_ADDED_TO_CLASS",
            name + ": VARIANT_ADDED " + name + "$Second");
  }

  /** The class files of a type and its variants, under the name of the first. */
  private static byte[] canary(Class<?> type) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Class<?> part : Stream.concat(Stream.of(type), Stream.of(type.getClasses())).toList()) {
      String file = part.getName().replace('.', '/') + ".class";
      try (InputStream bytes = requireNonNull(ClassLoader.getSystemResourceAsStream(file))) {
        // Both names have the same length, so the class file stays valid.
        String renamed = new String(bytes.readAllBytes(), ISO_8859_1).replace("Latest", "Before");
        files.put(file.replace("Latest", "Before"), renamed.getBytes(ISO_8859_1));
      }
    }
    return PublicApi.jar(files);
  }
}

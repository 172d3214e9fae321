package dev.trimaran.rules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.rules.canary.api.Before;
import dev.trimaran.rules.canary.api.Latest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs that were written against the last release still compile and run.
 *
 * <p>{@code src/test/resources/released} has the API of that release, and the accepted breaks, each
 * of which needs an upgrade step. Every run writes the current API to {@code target/released}; to
 * record a release, copy those files and empty the list of breaks.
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
    Files.write(PRESENT.resolve("api.jar"), api.jar());
    Files.write(PRESENT.resolve("starter-properties.txt"), properties);
  }

  @Test
  void thePublicApiIsCompatibleWithTheLastRelease() throws IOException {
    List<String> breaks =
        Compatibility.breaks(Files.readAllBytes(RELEASED.resolve("api.jar")), api.jar());
    Files.write(PRESENT.resolve("breaks.txt"), breaks);
    assertThat(breaks)
        .containsExactlyInAnyOrderElementsOf(
            Files.readAllLines(RELEASED.resolve("accepted-breaks.txt")));
  }

  @Test
  void onlyDocumentedTypesAndMethodsAreFrozen() throws IOException {
    try (var jar = FileSystems.newFileSystem(PRESENT.resolve("api.jar"))) {
      Path client = jar.getPath("dev/trimaran/client");
      assertThat(client.resolve("failure/TrimaranException$Rejected.class")).exists();
      assertThat(client.resolve("failure/Failures.class")).doesNotExist();
      assertThat(client.resolve("config")).doesNotExist();
      assertThat(ClassFile.of().parse(client.resolve("TrimaranBuilder.class")).methods())
          .extracting(method -> method.methodName().stringValue())
          .contains("build")
          .doesNotContain("localMember");
    }
  }

  /** The starter rejects unknown properties, so losing one stops applications from starting. */
  @Test
  void theStartersPropertiesKeepTheirNamesTypesAndDefaults() throws IOException {
    Path released = RELEASED.resolve("starter-properties.txt");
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

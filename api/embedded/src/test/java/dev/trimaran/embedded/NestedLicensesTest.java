package dev.trimaran.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NestedLicensesTest {

  @Test
  void theServerJarsContainTheLicenseOfEachNestedLibrary() throws IOException {
    List<String[]> table =
        read("licenses/README")
            .lines()
            .map(line -> line.split(" {2,}", -1))
            .filter(row -> row.length == 3)
            .toList();
    // The table's patterns expect a version, which the names of the nested jars omit.
    List<String> libraries =
        Stream.of(read("trimaran/server.classpath").strip().split(":", -1))
            .map(path -> path.replaceAll(".*/|\\.jar$", "") + "-")
            .filter(name -> !name.startsWith("trimaran-"))
            .toList();
    assertThat(libraries).contains("protobuf-java-");
    for (String library : libraries) {
      List<String> licenses =
          table.stream()
              .filter(row -> library.matches(row[0].replace("*", ".*")))
              .map(row -> row[1])
              .toList();
      assertThat(licenses).as("the license of %s", library).hasSize(1);
      if (licenses.getFirst().endsWith(".txt")) {
        assertThat(read("licenses/" + licenses.getFirst())).contains("Copyright");
      }
    }
  }

  private static String read(String name) throws IOException {
    try (InputStream in = NestedLicensesTest.class.getResourceAsStream("/META-INF/" + name)) {
      return new String(requireNonNull(in, name).readAllBytes(), UTF_8);
    }
  }
}

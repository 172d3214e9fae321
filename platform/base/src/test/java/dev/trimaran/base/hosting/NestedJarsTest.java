package dev.trimaran.base.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NestedJarsTest {

  @Test
  void findsTheClassesOfAPackageThatSpansTwoJars(@TempDir Path directory) throws IOException {
    Path index = Files.createDirectories(directory.resolve("META-INF/trimaran"));
    Files.writeString(index.resolve("server.classpath"), "A.jar:B.jar");
    for (String name : List.of("A", "B")) {
      try (var jar = new ZipOutputStream(Files.newOutputStream(directory.resolve(name + ".jar")))) {
        jar.putNextEntry(new ZipEntry("split/" + name + ".class"));
        jar.write(name.getBytes(UTF_8));
      }
    }
    try (var program = new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
      var jars = new NestedJars(program);
      for (String name : List.of("A", "B", "B", "A")) {
        assertThat(jars.openClass("split/" + name + ".class")).hasContent(name);
      }
      assertThat(jars.openClass("split/C.class")).isNull();
    }
  }
}

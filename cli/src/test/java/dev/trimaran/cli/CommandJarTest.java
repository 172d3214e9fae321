package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CommandJarTest {

  @TempDir Path directory;

  /** A class is verified when it is initialized. */
  @Test
  void everyClassOfPicocliCanBeLoadedInTheNewFormat() throws Exception {
    Path picocli =
        Path.of(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path made = directory.resolve("cli.jar");
    CommandJar.main(new String[] {picocli.toString(), "a.jar\n../lib/b.jar", made.toString()});
    List<String> names = new ArrayList<>();
    try (JarFile jar = new JarFile(made.toFile())) {
      assertThat(jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
          .isEqualTo("a.jar ../lib/b.jar");
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith(".class")) {
          names.add(entry.getName().replace('/', '.').replaceAll("\\.class$", ""));
        }
      }
    }
    assertThat(names).hasSizeGreaterThan(200);
    URL[] only = {URI.create("jar:" + made.toUri() + "!/").toURL()};
    try (URLClassLoader loader = new URLClassLoader(only, ClassLoader.getPlatformClassLoader())) {
      for (String name : names) {
        assertThat(Class.forName(name, true, loader).getClassLoader()).isSameAs(loader);
      }
    }
  }
}

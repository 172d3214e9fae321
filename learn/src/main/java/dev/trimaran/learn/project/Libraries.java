package dev.trimaran.learn.project;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.simulation.Shrinker;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The libraries that are needed to compile and grade an exercise. They must include every library
 * that the lab's {@code pom.xml} offers to the learner's classes.
 */
final class Libraries {

  /** One class from each library, used to locate that library on the class path. */
  private static final List<Class<?>> LIBRARY_CLASSES =
      List.of(
          Libraries.class,
          NodeId.class,
          Consensus.class,
          ConsensusFactory.class,
          Decider.class,
          Shrinker.class,
          Checker.class,
          LoggerFactory.class,
          Nullable.class);

  private Libraries() {}

  /** Returns the JAR file or class directory of each library. */
  static List<Path> paths() {
    return LIBRARY_CLASSES.stream().map(Libraries::location).distinct().toList();
  }

  static Path location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate " + type + " on the class path", e);
    }
  }

  /**
   * Packs the libraries into one JAR file for the learner's project. Maven and IDEs can then build
   * the project without access to Trimaran's build output.
   */
  static void pack(Path jar) throws IOException {
    Files.createDirectories(jar.getParent());
    try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      out.setLevel(1);
      Set<String> packed = new HashSet<>();
      for (Path library : paths()) {
        if (Files.isDirectory(library)) {
          copy(library, out, packed);
        } else {
          copyJar(library, out, packed);
        }
      }
    }
  }

  private static boolean isNeeded(String name) {
    return name.endsWith(".class") || name.startsWith("META-INF/LICENSE");
  }

  /** Reads the JAR file as a stream, because the container image has no ZIP file system. */
  private static void copyJar(Path jar, JarOutputStream out, Set<String> packed)
      throws IOException {
    try (var in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (isNeeded(entry.getName()) && packed.add(entry.getName())) {
          out.putNextEntry(new JarEntry(entry.getName()));
          in.transferTo(out);
        }
      }
    }
  }

  private static void copy(Path root, JarOutputStream out, Set<String> packed) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted().toList()) {
        String name = root.relativize(file).toString().replace(File.separatorChar, '/');
        if (isNeeded(name) && packed.add(name)) {
          out.putNextEntry(new JarEntry(name));
          Files.copy(file, out);
        }
      }
    }
  }
}

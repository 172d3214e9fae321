package dev.trimaran.learn.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Compiles a learner's classes in this process, which is faster than running Maven. */
public final class Compilation {

  private Compilation() {}

  /**
   * Compiles only the given classes and their dependencies, so that an unfinished class from
   * another week causes no errors.
   *
   * @param classes the fully qualified class names
   * @return a class loader for the compiled classes
   * @throws LearnException if compilation fails; the message includes the compiler's output
   */
  public static URLClassLoader compile(Path sources, Path output, List<String> classes)
      throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    if (javac == null) {
      throw new LearnException(
          "this Java runtime has no compiler\n  next: set TRIMARAN_JAVA_HOME to a JDK");
    }
    String libraries =
        Libraries.paths().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    List<String> arguments =
        new ArrayList<>(List.of("-g", "-proc:none", "-nowarn", "-Xmaxerrs", "5", "-cp", libraries));
    arguments.addAll(List.of("-sourcepath", sources.toString(), "-d", output.toString()));
    for (String name : classes) {
      Path file = sources.resolve(name.replace('.', '/') + ".java");
      if (!Files.exists(file)) {
        throw new LearnException(
            file + " is missing\n  next: run `trimaran learn init WEEK DIR` to create it");
      }
      arguments.add(file.toString());
    }
    deleteClassFiles(output);
    var messages = new ByteArrayOutputStream();
    if (javac.run(null, messages, messages, arguments.toArray(String[]::new)) != 0) {
      throw new LearnException("your code does not compile\n" + messages.toString(UTF_8).strip());
    }
    return new URLClassLoader(
        new URL[] {output.toUri().toURL()}, Compilation.class.getClassLoader());
  }

  private static void deleteClassFiles(Path directory) throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(file -> file.toString().endsWith(".class")).toList()) {
        Files.delete(file);
      }
    }
  }
}

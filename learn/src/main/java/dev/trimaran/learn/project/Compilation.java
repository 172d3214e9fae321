package dev.trimaran.learn.project;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    requireCompiler();
    String libraries =
        Libraries.paths().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    List<String> arguments =
        new ArrayList<>(List.of("-g", "-proc:none", "-nowarn", "-Xmaxerrs", "5", "-cp", libraries));
    arguments.addAll(List.of("-d", output.toString()));
    List<Path> files = new ArrayList<>();
    for (String name : classes) {
      Path file = sources.resolve(name.replace('.', '/') + ".java");
      if (!Files.exists(file)) {
        throw new LearnException(
            file + " is missing\n  next: run `trimaran learn init WEEK DIR` to create it");
      }
      files.add(file);
    }
    deleteClassFiles(output);
    var messages = new StringWriter();
    // The compiler looks for a class only in the file of that name. Maven compiles all files, so it
    // also finds a class that is declared in another file.
    if (!Javac.run(arguments, sources, files, messages)
        && !Javac.run(arguments, sources, filesEndingWith(".java", sources), Writer.nullWriter())) {
      throw new LearnException("your code does not compile\n" + explained(messages.toString()));
    }
    return new URLClassLoader(
        new URL[] {output.toUri().toURL()}, Compilation.class.getClassLoader());
  }

  /** Fails on a runtime without a compiler, such as the one in the container image. */
  public static void requireCompiler() {
    if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
      throw new LearnException(
          "this Java runtime has no compiler\n  next: set TRIMARAN_JAVA_HOME to a JDK 25 or newer");
    }
  }

  private static String explained(String messages) {
    String advice = "";
    if (messages.contains("illegal character: '\\u")) {
      advice =
          "\n  next: retype the marked character. Text that is copied from a web page or a PDF"
              + " often has invisible characters, non-breaking spaces or curly quotes";
    }
    return messages.strip() + advice;
  }

  private static void deleteClassFiles(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Path file : filesEndingWith(".class", directory)) {
      Files.delete(file);
    }
  }

  private static List<Path> filesEndingWith(String suffix, Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
          .toList();
    }
  }
}

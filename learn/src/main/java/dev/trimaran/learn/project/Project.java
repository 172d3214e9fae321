package dev.trimaran.learn.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.learn.grader.Week;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * A learner's project, which is one directory for all weeks. Files that the learner may have edited
 * are never overwritten.
 */
public final class Project {

  private static final String PROGRESS_FILE = ".learn/progress.properties";

  private final Path root;
  private final Properties progress = new Properties();

  private Project(Path root) throws IOException {
    this.root = root;
    if (Files.exists(root.resolve(PROGRESS_FILE))) {
      try (Reader reader = Files.newBufferedReader(root.resolve(PROGRESS_FILE))) {
        progress.load(reader);
      } catch (IllegalArgumentException | CharacterCodingException _) {
        throw corruptProgressFile();
      }
    }
  }

  /** Returns the project in this directory or its nearest ancestor. */
  public static Project find(Path directory) throws IOException {
    for (Path at = directory.toAbsolutePath().normalize(); at != null; at = at.getParent()) {
      if (Files.isRegularFile(at.resolve(PROGRESS_FILE))) {
        return new Project(at);
      }
    }
    throw new LearnException(
        "there is no exercise in "
            + directory.toAbsolutePath().normalize()
            + "\n"
            + "  next: create a project with `trimaran learn init 1 DIR`, then change to DIR or"
            + " pass --dir");
  }

  /** Creates a project or adds a week to it, and makes that week the current week. */
  public static Project init(Path directory, Week week) throws IOException {
    Path root = directory.toAbsolutePath().normalize();
    if (Files.exists(root)
        && !Files.exists(root.resolve(PROGRESS_FILE))
        && !isEmptyDirectory(root)) {
      throw new LearnException(
          root + " is neither empty nor an exercise project\n  next: choose a new directory");
    }
    var project = new Project(root);
    project.set("week", week.number());
    project.set("hint.for", "");
    project.save();
    Map<String, String> placeholders =
        Map.of(
            "WEEK", String.valueOf(week.number()),
            "CLASS", week.exercise(),
            "PAGE", week.page());
    project.add("README.md", "README.md.txt", placeholders);
    project.add("pom.xml", "pom.xml.txt", placeholders);
    project.add(".gitignore", "gitignore.txt", placeholders);
    project.add(source(week.exercise()), week.exercise() + ".java.txt", placeholders);
    project.add(
        "src/test/java/lab/Week" + week.number() + "Test.java", "Test.java.txt", placeholders);
    if (week.number() == 4) {
      project.add(source("Finale"), "Finale.java.txt", placeholders);
    }
    Libraries.pack(root.resolve("lib/trimaran-learn.jar"));
    return project;
  }

  private static boolean isEmptyDirectory(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return false;
    }
    try (Stream<Path> files = Files.list(path)) {
      return files.allMatch(file -> file.endsWith(".git"));
    }
  }

  /** Returns the path of a class's source file, relative to the project's root. */
  public static String source(String simpleName) {
    return "src/main/java/lab/" + simpleName + ".java";
  }

  private void add(String path, String template, Map<String, String> placeholders)
      throws IOException {
    Path file = root.resolve(path);
    if (Files.exists(file)) {
      return;
    }
    String text;
    try (InputStream in = Project.class.getResourceAsStream(template)) {
      text = new String(requireNonNull(in, template).readAllBytes(), UTF_8);
    }
    for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
      text = text.replace("{{" + placeholder.getKey() + "}}", placeholder.getValue());
    }
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  public Path root() {
    return root;
  }

  public Path sources() {
    return root.resolve("src/main/java");
  }

  /** Returns the directory for compiled classes and traces. */
  public Path output() {
    return root.resolve("target/learn");
  }

  public String text(String key) {
    return progress.getProperty(key, "");
  }

  /** Returns a number from the progress file, or 0 if it is not set. */
  public int number(String key) {
    try {
      return Integer.parseInt(progress.getProperty(key, "0"));
    } catch (NumberFormatException _) {
      throw corruptProgressFile();
    }
  }

  private LearnException corruptProgressFile() {
    return new LearnException(
        root.resolve(PROGRESS_FILE)
            + " is damaged\n"
            + "  next: empty that file, and run `trimaran learn init` again; your code is not"
            + " affected");
  }

  public void set(String key, Object value) {
    progress.setProperty(key, String.valueOf(value));
  }

  /** Writes the progress file atomically. */
  public void save() throws IOException {
    Path file = root.resolve(PROGRESS_FILE);
    Files.createDirectories(file.getParent());
    Path draft = file.resolveSibling("draft-" + ProcessHandle.current().pid());
    try (Writer writer = Files.newBufferedWriter(draft)) {
      progress.store(writer, "Written by trimaran learn");
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }
}

package dev.trimaran.learn.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * A learner's project, which is one directory for all weeks. Files that the learner may have edited
 * are never overwritten.
 */
public final class Project {

  /** The directory of the learner's code, relative to the project's root. */
  public static final String SOURCES = "src/main/java";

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
    return new Project(root).addWeeks(List.of(week));
  }

  /** Creates a project with several weeks, of which the first is the current week. */
  public static Project handout(Path directory, List<Week> weeks) throws IOException {
    Path root = directory.toAbsolutePath().normalize();
    if (Files.exists(root) && !isEmptyDirectory(root)) {
      throw new LearnException(
          root + " is not empty, so it could contain solutions\n  next: choose a new directory");
    }
    return new Project(root).addWeeks(weeks);
  }

  private Project addWeeks(List<Week> weeks) throws IOException {
    set("week", weeks.getFirst().number());
    set("hint.for", "");
    save();
    add("pom.xml", "pom.xml.txt");
    add(".gitignore", "gitignore.txt");
    var skeletons = new StringBuilder();
    for (Week week : weeks) {
      add(source(week.exercise()), week.exercise() + ".java.txt");
      skeletons.append(template(week.exercise() + ".java.txt"));
      if (Course.isOptional(week.number())) {
        // The optional exercises run on top of the learner's Raft.
        add(source("MyRaft"), "MyRaft.java.txt");
        skeletons.append(template("MyRaft.java.txt"));
      }
      if (week.number() == 4) {
        add(source("Finale"), "Finale.java.txt");
      }
    }
    Map<String, byte[]> supplied = Materials.collect(skeletons.toString());
    supplied.put("README.md", template("README.md.txt").getBytes(UTF_8));
    // The tests of earlier weeks are updated too, because a newer grader may have more steps.
    for (int number = 1; number <= Course.LAST; number++) {
      Week week = Course.week(number);
      String path = "src/test/java/lab/Week" + number + "Test.java";
      if (Files.exists(root.resolve(path))
          || weeks.stream().anyMatch(added -> added.number() == week.number())) {
        supplied.put(path, tests(week).getBytes(UTF_8));
      }
    }
    SuppliedFiles.write(root, supplied);
    Libraries.pack(root.resolve("lib/trimaran-learn.jar"));
    return this;
  }

  /** Each step gets its own method, because Maven reports a dynamic test only by its index. */
  private static String tests(Week week) throws IOException {
    var methods = new StringBuilder();
    int order = 0;
    for (Step step : Course.steps(week)) {
      methods.append(
          String.format(
              Locale.ROOT,
              "\n  @Test\n  @Order(%d)\n  void step_%s() {\n    Lab.check(%d, \"%s\", %s.class);\n  }\n",
              ++order,
              step.name().replaceAll("\\W", "_"),
              week.number(),
              step.name(),
              week.exercise()));
    }
    return template("Test.java.txt")
        .replace("{{WEEK}}", String.valueOf(week.number()))
        .replace("{{TESTS}}", methods);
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
    return SOURCES + "/lab/" + simpleName + ".java";
  }

  private void add(String path, String template) throws IOException {
    Path file = root.resolve(path);
    if (!Files.exists(file)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, template(template));
    }
  }

  private static String template(String name) throws IOException {
    try (InputStream in = Project.class.getResourceAsStream(name)) {
      return new String(requireNonNull(in, name).readAllBytes(), UTF_8);
    }
  }

  public Path root() {
    return root;
  }

  public Path sources() {
    return root.resolve(SOURCES);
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
    var text = new StringWriter();
    progress.store(text, "Written by trimaran learn");
    DurableFiles.writePublic(root.resolve(PROGRESS_FILE), text.toString());
  }
}

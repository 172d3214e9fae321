package dev.trimaran.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A learner's project is self-contained, has no solutions, and keeps the learner's work. */
@Tag("slow")
class ProjectTest {

  private static final List<Week> WEEKS =
      IntStream.rangeClosed(1, Course.LAST).mapToObj(Course::week).toList();

  @SuppressWarnings("NullAway.Init")
  @TempDir
  static Path handout;

  @TempDir Path scratch;

  @BeforeAll
  static void createHandout() throws IOException {
    Project.handout(handout, WEEKS);
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).filter(f -> f.toString().endsWith(suffix)).toList();
    }
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(MatchResult::group).toList();
  }

  @Test
  void everyLinkLeadsToAFileInTheProject() throws IOException {
    for (Path page : files(handout, ".md")) {
      String prose = Files.readString(page).replaceAll("(?ms)^```.*?^```|`[^`\\n]*`", "");
      for (String link : matches("(?<=\\]\\()[^):#]+(?=[)#])", prose)) {
        assertThat(page.resolveSibling(link).normalize())
            .as("the link %s in %s", link, page)
            .startsWithRaw(handout)
            .exists();
      }
    }
  }

  @Test
  void everyWeekHasTheSourcesOfItsImportsAndATestForEachStep() throws IOException {
    for (Week week : WEEKS) {
      String skeleton = Files.readString(handout.resolve(Project.source(week.exercise())));
      for (String type : matches("(?<=import )dev(\\.[a-z]+)+\\.\\w+", skeleton)) {
        assertThat(handout.resolve("lib/src/" + type.replace('.', '/') + ".java")).exists();
      }
      Path tests = handout.resolve("src/test/java/lab/Week" + week.number() + "Test.java");
      assertThat(matches("void step_\\w+", Files.readString(tests)))
          .doesNotHaveDuplicates()
          .hasSameSizeAs(Lab.steps(week.number()));
    }
    assertThat(handout.resolve("docs/learn/week-01.md"))
        .content()
        .contains("../../lib/src/dev/trimaran/learn/raft/Raft.java");
  }

  @Test
  void theHandoutHasNoTestSourceOrTestResource() throws IOException {
    List<String> texts = new ArrayList<>();
    for (Path file : files(handout, "")) {
      texts.add(Files.readString(file, ISO_8859_1));
    }
    // Lessons quote a few lines of a solution, so only a file with most of the lines counts.
    for (Path secret : files(Path.of("src/test"), "")) {
      if (!secret.toString().matches(".*/(resources/.*|solutions/My.*)")) {
        continue;
      }
      List<String> lines =
          Files.readAllLines(secret, ISO_8859_1).stream()
              .map(String::strip)
              .filter(line -> line.length() > 30 && !line.matches("(import|public|/\\*|\\*).*"))
              .toList();
      for (String text : texts) {
        assertThat(lines.stream().filter(text::contains).count())
            .as("lines of %s in the file that starts with %.80s", secret, text)
            .isLessThanOrEqualTo(lines.size() * 2L / 3);
      }
    }
    assertThat(texts).noneMatch(text -> text.contains("\n<!-- trace:"));
    try (var jar = new ZipFile(handout.resolve("lib/trimaran-learn.jar").toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .allMatch(name -> name.endsWith(".class") || name.startsWith("META-INF/LICENSE"))
          .noneMatch(name -> name.matches(".*/(solutions/|My[A-Z]|Variant|Mutant).*"));
    }
  }

  /** Maven runs the grader from this JAR file alone. */
  @Test
  void theProjectsJarHasEveryClassThatTheGraderUses() throws IOException {
    try (var jar = new ZipFile(handout.resolve("lib/trimaran-learn.jar").toFile())) {
      for (ZipEntry entry : jar.stream().toList()) {
        if (!entry.getName().matches("dev/trimaran/learn/(?!finale/)\\w+/.*\\.class")) {
          continue;
        }
        byte[] bytes = jar.getInputStream(entry).readAllBytes();
        for (PoolEntry constant : ClassFile.of().parse(bytes).constantPool()) {
          String used = constant instanceof ClassEntry type ? type.asInternalName() : "";
          if (used.startsWith("dev/")) {
            assertThat(jar.getEntry(used + ".class"))
                .as("%s, which %s uses", used, entry)
                .isNotNull();
          }
        }
      }
    }
  }

  @Test
  void aHandoutIsNeverWrittenOverAProject() {
    assertThatThrownBy(() -> Project.handout(handout, WEEKS)).hasMessageContaining("is not empty");
  }

  @Test
  void initUpdatesOnlyTheFilesThatTheLearnerHasNotChanged() throws IOException {
    write(".learn/progress.properties", "week=1\npassed.1=3\n");
    List<String> own =
        List.of(
            "README.md",
            "pom.xml",
            "docs/learn/week-01.md",
            "src/test/java/lab/Week1Test.java",
            Project.source("MyRaft"));
    for (String path : own) {
      write(path, "mine");
    }
    write("docs/learn/week-02.md", "outdated");
    var checksum = new CRC32();
    checksum.update("outdated".getBytes(UTF_8));
    String recorded = " " + Long.toHexString(checksum.getValue()) + "\n";
    write(
        ".learn/checksums",
        "docs/learn/week-01.md" + recorded + "docs/learn/week-02.md" + recorded);

    assertThat(Project.init(scratch, Course.week(1)).number("passed.1")).isEqualTo(3);

    own.forEach(path -> assertThat(scratch.resolve(path)).hasContent("mine"));
    for (String path : List.of("docs/learn/week-02.md", "docs/learn/week-03.md")) {
      assertThat(scratch.resolve(path)).hasSameBinaryContentAs(handout.resolve(path));
    }
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(scratch.resolve(path).getParent());
    Files.writeString(scratch.resolve(path), text);
  }

  @Test
  void sourcesCompileInADirectoryWhoseNameContainsAColon() throws IOException {
    write("ann 12:30/lab/A.java", "package lab; class A { B b; }");
    write("ann 12:30/lab/B.java", "package lab; class B {}");
    Path project = scratch.resolve("ann 12:30");
    Compilation.compile(project, project.resolve("out"), List.of("lab.A")).close();
    assertThat(project.resolve("out/lab/B.class")).exists();
  }

  @Test
  void sourcesMayUseTheAnnotationsThatThePomOffers() throws IOException {
    write("lab/A.java", "package lab; class A { @org.jspecify.annotations.Nullable Object o; }");
    Compilation.compile(scratch, scratch.resolve("out"), List.of("lab.A")).close();
    // Any further library must also be added to Libraries.
    String pom = Files.readString(handout.resolve("pom.xml"));
    assertThat(matches("(?<=<groupId>)[^<]+", pom))
        .containsExactly("lab", "dev.trimaran", "org.jspecify", "org.junit.jupiter");
  }

  @Test
  void aClassMayBeDeclaredInAFileWithAnotherName() throws IOException {
    write("lab/A.java", "package lab; class A { Ballot ballot; }");
    write("lab/Helpers.java", "package lab; record Ballot() {}");
    Compilation.compile(scratch, scratch.resolve("out"), List.of("lab.A")).close();
    assertThat(scratch.resolve("out/lab/Ballot.class")).exists();
  }

  @Test
  void acceptsAByteOrderMarkAndExplainsInvalidText() throws IOException {
    write("lab/A.java", "\uFEFFpackage lab; class A { B b; C c; }");
    write("lab/B.java", "\uFEFFpackage lab; class B {}");
    Files.writeString(
        scratch.resolve("lab/C.java"),
        "\uFEFFpackage lab; class C {}",
        Charset.forName("UTF-16LE"));
    Compilation.compile(scratch, scratch.resolve("out"), List.of("lab.A")).close();

    Files.writeString(scratch.resolve("lab/B.java"), "package lab;\nclass B {} // é", ISO_8859_1);
    assertThatThrownBy(() -> Compilation.compile(scratch, scratch.resolve("out"), List.of("lab.A")))
        .hasMessageContainingAll("line 2 of", "B.java", "save it as UTF-8");

    write("lab/B.java", "package lab; class\u00A0B {}");
    assertThatThrownBy(() -> Compilation.compile(scratch, scratch.resolve("out"), List.of("lab.A")))
        .hasMessageContainingAll("B.java:1", "retype the marked character");
  }
}

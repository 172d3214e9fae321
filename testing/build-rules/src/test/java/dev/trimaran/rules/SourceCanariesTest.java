package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each source rule rejects a violation, and accepts similar code that is just within the limit. */
@Tag("slow")
class SourceCanariesTest {

  private static final String CORE = "raft/core/src/main/java/dev/trimaran/raft/core/A.java";
  private static final String TEST = "raft/core/src/test/java/dev/trimaran/raft/core/ATest.java";

  @Test
  void rejectsAFileThatIsTooLong() {
    String text = "class A {}\n" + "//\n".repeat(SizeLimits.FILE_LINES - 1);
    assertThat(sizes(text)).isEmpty();
    assertThat(sizes(text + "//\n")).singleElement().asString().contains("601 lines in a file");
  }

  @Test
  void rejectsALineThatIsTooLong() {
    String text = "//" + "x".repeat(SizeLimits.LINE_COLUMNS - 2);
    assertThat(sizes(text + "\nclass A {}")).isEmpty();
    assertThat(sizes(text + "x\nclass A {}")).singleElement().asString().contains("111 columns");
  }

  @Test
  void rejectsAMethodThatIsTooLong() {
    String body = "    int x;\n".repeat(SizeLimits.METHOD_LINES - 2);
    assertThat(sizes("class A {\n  void m() {\n" + body + "  }\n}\n")).isEmpty();
    assertThat(sizes("class A {\n  void m() {\n" + body + "    ;\n  }\n}\n"))
        .singleElement()
        .asString()
        .contains("m has 71 lines");
  }

  @Test
  void rejectsTooManyParameters() {
    String five = "int a, int b, int c, int d, int e";
    String six = five + ", int f";
    String eight = six + ", int g, int h";
    assertThat(sizes("class A { public void m(" + five + ") {} }")).isEmpty();
    assertThat(sizes("class A { public void m(" + six + ") {} }"))
        .singleElement()
        .asString()
        .contains("m takes 6 parameters");
    assertThat(sizes("class A { protected A(" + six + ") {} }")).hasSize(1);
    assertThat(sizes("interface A { void m(" + six + "); }")).hasSize(1);
    assertThat(sizes("class A { void m(" + eight + ") {} }")).isEmpty();
    assertThat(sizes("class A { void m(" + eight + ", int i) {} }")).hasSize(1);
    assertThat(sizes("record A(" + six + ") { public A {} }")).isEmpty();
    String many = " public void m(" + six + ") {} }";
    assertThat(sizes("class A extends B { @Override" + many)).isEmpty();
    assertThat(sizes("class A extends B { @Deprecated" + many)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "package dev.trimaran.raft.util; class A {}",
        "package dev.trimaran.impl.raft; class A {}",
        "class LogImpl {}",
        "class LogUtils {}",
        "class Outer { interface PeerManager {} }",
        "record RingHelper() {}"
      })
  void rejectsVagueClassAndPackageNames(String text) {
    assertThat(new ForbiddenNames().violations(SourceFile.of(CORE, text))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class A { void m() { System.out.println(); } }",
        "class A { void m() { System.err.println(); } }",
        "class A { void m(Exception e) { e.printStackTrace(); } }"
      })
  void rejectsConsoleOutputInALibrary(String text) {
    assertThat(new ForbiddenCode().violations(SourceFile.of(CORE, text))).hasSize(1);
    assertThat(new ForbiddenCode().violations(SourceFile.of("cli/src/main/java/A.java", text)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class A { void m() throws Exception { Thread.sleep(1); } }",
        "class A { void m() throws Exception { TimeUnit.SECONDS.sleep(1); } }",
        "class A { void m() { LockSupport.parkNanos(1); } }",
        "class A { void m() { Thread.onSpinWait(); } }",
        "class A { void m() { Awaitility.await(); } }",
        "class A { Object s = new ServerSocket(0, 1, loopback); }",
        "class A { Object r = new Random(); }",
        "class A { long s = Long.getLong(\"fuzz.seed\", 1); }",
        "@Tag(\"seedd\") class A {}",
        "@Disabled class A {}"
      })
  void rejectsATestThatBreaksAConvention(String text) {
    assertThat(new TestConventions().violations(SourceFile.of(TEST, text))).hasSize(1);
    assertThat(new TestConventions().violations(SourceFile.of(CORE, text))).isEmpty();
  }

  @Test
  void rejectsASynchronizedBlockInACore() {
    String text = "class A { void m() { synchronized (this) {} } }";
    assertThat(new ForbiddenCode().violations(SourceFile.of(CORE, text))).hasSize(1);
  }

  @Test
  void rejectsAPackageWithoutJavadocOrNullMarked() {
    SourceFile type = SourceFile.of("io/src/main/java/a/A.java", "package a; class A {}");
    String info = "io/src/main/java/a/package-info.java";
    SourceFile good = SourceFile.of(info, "/** For a. */\n@NullMarked package a;");
    SourceFile unmarked = SourceFile.of(info, "/** For a. */\npackage a;");
    SourceFile silent = SourceFile.of(info, "@NullMarked package a;");
    assertThat(NullMarkedPackages.missing(List.of(type, good))).isEmpty();
    assertThat(NullMarkedPackages.missing(List.of(type))).containsExactly("io: a");
    assertThat(NullMarkedPackages.missing(List.of(type, unmarked))).containsExactly("io: a");
    assertThat(NullMarkedPackages.missing(List.of(type, silent))).containsExactly("io: a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "see /home/jane/notes.md",
        "`/work/tree/pom.xml`",
        "http://registry.internal/maven",
        "as issue 12 says",
        "Ticket #12",
        "Co-Authored-By: somebody"
      })
  void rejectsTextUnrelatedToTheProject(String text) {
    assertThat(ForbiddenText.violations("README.md", text)).hasSize(1);
  }

  @Test
  void rejectsALinkToAMissingFile() {
    String text = "[a](gone.md) [b](here.md#part) [c](https://example.org/x) [d](gone.md#part)";
    assertThat(DocLinks.broken("p.md", text, "here.md"::equals))
        .containsExactly("p.md: gone.md", "p.md: gone.md");
  }

  @Test
  void rejectsALinkToAMissingHeading() {
    String text = "# Top\n[a](#top) [b](#old) [c](q.md#redis-70-and-info) [d](q.md#comment)";
    String other = "## Redis 7.0, and `INFO`\n```sh\n# comment\n```\n";
    assertThat(DocLinks.brokenAnchors("p.md", text, _ -> other))
        .containsExactly("p.md: #old", "p.md: q.md#comment");
  }

  @Test
  void rejectsADependencyWithoutAnExplanatoryComment() {
    String pom =
        """
        <project>
          <dependencyManagement><dependencies>
            <!-- logs -->
            <dependency>
              <groupId>org.a</groupId><artifactId>a</artifactId><version>1</version>
            </dependency>
            <dependency>
              <groupId>org.a</groupId><artifactId>b</artifactId><version>1</version>
            </dependency>
            <dependency>
              <groupId>org.c</groupId><artifactId>c</artifactId><version>1</version>
            </dependency>
          </dependencies></dependencyManagement>
          <dependencies>
            <dependency><groupId>org.c</groupId><artifactId>c</artifactId></dependency>
          </dependencies>
        </project>
        """;
    assertThat(Dependencies.unexplained(pom)).containsExactly("org.c:c");
  }

  private static List<String> sizes(String text) {
    return new SizeLimits().violations(SourceFile.of(CORE, text));
  }

  @Test
  void operationsNeitherExitNorBuildChannels() {
    String code = "import io.grpc.ManagedChannelBuilder; class A { void a() { System.exit(1); } }";
    assertThat(
            new ForbiddenCode().violations(SourceFile.of("operations/src/main/java/A.java", code)))
        .satisfiesExactly(
            found -> assertThat(found).contains("connect through api/client"),
            found -> assertThat(found).contains("acts as a program"));
  }
}

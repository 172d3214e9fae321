package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the portability and timeout rules detect violations. */
@Tag("slow")
class PortabilityCanariesTest {
  private static final String TEST = "raft/core/src/test/java/a/ATest.java";
  private static final SourceFile FIXTURES =
      SourceFile.of(
          "testing/test-support/src/main/java/b/Shell.java",
          """
          package b;
          class Shell {
            static final String NAME = "sh";
            static void run() { start(NAME); }
            static void portable() {}
          }
          class Server { Server() { Shell.run(); } }
          class Resource { @Override void close() { Shell.run(); } }
          class Contract { @Test void inherited() { Shell.run(); } }
          @Tag("slow") class SlowContract extends Contract {}
          @DisabledOnOs(WINDOWS) class GuardedContract extends Contract {}
          """);

  private static Set<String> violations(String text) {
    return PortableTests.violations(
        List.of(FIXTURES, SourceFile.of(TEST, "package a; import b.Shell; " + text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Path.of(\"/proc/self/stat\")",
        "List.of(\"sh\", \"-c\")",
        "write(\"#!/bin/sh\")",
        "new ProcessBuilder(\"kill\")",
        "List.of(\"touch\", file)",
        "Files.getPosixFilePermissions(file)",
        "Files.createSymbolicLink(link, file)",
        "file.setExecutable(true)",
        "Shell.run()",
        "call(Shell::run)",
        "new b.Server()",
        "new b.Resource()"
      })
  void aNonPortableQuickTestNeedsAnOperatingSystemCondition(String code) {
    String test = " @Test void m() { " + code + "; } }";
    assertThat(violations("class ATest {" + test)).isNotEmpty();
    assertThat(violations("@Tag(\"seeded\") class ATest {" + test)).isNotEmpty();
    assertThat(violations("@DisabledOnOs(OS.MAC) class ATest {" + test)).isNotEmpty();
    assertThat(violations("class AnIT {" + test)).isEmpty();
    for (String guard : List.of("@Tag(\"slow\")", "@EnabledOnOs(OS.LINUX)")) {
      assertThat(violations(guard + " class ATest {" + test)).isEmpty();
      assertThat(violations("class ATest {" + guard + test)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class ATest extends b.Contract {}",
        "class ATest extends b.GuardedContract {}",
        "class ATest { Object server = new b.Server(); }",
        "class ATest { @BeforeEach void start() { Shell.run(); } }",
        "class ATest { @Nested class B { @Test void m() { Shell.run(); } } }",
        "class ATest { @Test @MethodSource(\"all\") void m() {} void all() { Shell.run(); } }",
        "import static b.Shell.run; class ATest { @Test void m() { run(); } }"
      })
  void anIndirectUseNamesTheFixtureAndTheTest(String text) {
    assertThat(violations(text)).singleElement().asString().contains("Shell.java:3", "ATest");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class ATest extends b.SlowContract {}",
        "class ATest { @Test void m() { Shell.portable(); run(\"#!lua\"); } }",
        "class ATest { @Test @DisabledOnOs(WINDOWS) void m() { n(); } void n() { Shell.run(); } }"
      })
  void allowsNonPortableCodeUnlessAnUnguardedTestReachesIt(String text) {
    assertThat(violations(text)).isEmpty();
  }

  @Test
  void aTestThatUsesProcMustAlsoExcludeMacOs() {
    assertThat(violations("@DisabledOnOs(WINDOWS) class ATest { Path p = Path.of(\"/proc\"); }"))
        .singleElement()
        .asString()
        .contains("MAC");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@Timeout(300) class A {}",
        "@Timeout(LIMIT) class A {}",
        "class A { @org.junit.jupiter.api.Timeout(20) void m() {} }",
        "@Timeout(value = 900, unit = TimeUnit.MILLISECONDS) class A {}",
        "@Timeout(value = 299, threadMode = SEPARATE_THREAD) class A {}",
        "class A { void m() { Assertions.assertTimeoutPreemptively(time, work); } }"
      })
  void aShortTimeoutIsRejected(String text) {
    assertThat(new ShortTimeouts().violations(SourceFile.of(TEST, text))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"301", "value = 6, unit = MINUTES", "value = 300, threadMode = SEPARATE_THREAD"})
  void aLongerTimeoutOrASeparateThreadIsAllowed(String arguments) {
    String text = "@Timeout(" + arguments + ") class A {}";
    assertThat(new ShortTimeouts().violations(SourceFile.of(TEST, text))).isEmpty();
  }
}

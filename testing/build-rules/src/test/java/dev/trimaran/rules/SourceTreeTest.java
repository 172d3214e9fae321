package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All sources in the repository follow the rules. */
@Tag("slow")
class SourceTreeTest {

  /** Third-party text, the rule itself and its canaries. */
  private static final Set<String> EXEMPT =
      Set.of("LICENSE", "ForbiddenText.java", "SourceCanariesTest.java");

  private static List<SourceFile> sources = List.of();

  @BeforeAll
  static void parse() throws IOException {
    sources = SourceTree.sources();
    assertThat(sources).hasSizeGreaterThan(30);
  }

  @Test
  void sourcesStayWithinTheSizeLimits() {
    assertThat(violations(new SizeLimits())).isEmpty();
  }

  @Test
  void sourcesUseNoForbiddenNames() {
    assertThat(violations(new ForbiddenNames())).isEmpty();
  }

  @Test
  void sourcesContainNoForbiddenCode() {
    assertThat(violations(new ForbiddenCode())).isEmpty();
  }

  @Test
  void testsUseTheSharedPortsWaitsSeedsAndTags() {
    assertThat(violations(new TestConventions())).isEmpty();
  }

  @Test
  void noTestHasAShortTimeout() {
    assertThat(violations(new ShortTimeouts())).isEmpty();
  }

  @Test
  void quickTestsArePortableOrGuarded() {
    assertThat(PortableTests.violations(sources)).isEmpty();
  }

  @Test
  void everyPackageIsDescribedAndNullMarked() {
    assertThat(NullMarkedPackages.missing(sources)).isEmpty();
  }

  @Test
  void textIsAboutTheProject() throws IOException {
    Path root = SourceTree.root();
    List<String> found = new ArrayList<>();
    for (Path file : SourceTree.files()) {
      if (EXEMPT.contains(file.getFileName().toString())) {
        continue;
      }
      try {
        found.addAll(
            ForbiddenText.violations(root.relativize(file).toString(), Files.readString(file)));
      } catch (CharacterCodingException _) {
        // Not a text file.
      }
    }
    assertThat(found).isEmpty();
  }

  @Test
  void documentationLinksResolve() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : SourceTree.files()) {
      if (page.toString().endsWith(".md")) {
        String name = SourceTree.root().relativize(page).toString();
        String text = Files.readString(page);
        broken.addAll(DocLinks.broken(name, text, to -> Files.exists(page.resolveSibling(to))));
        broken.addAll(DocLinks.brokenAnchors(name, text, to -> read(page.resolveSibling(to))));
      }
    }
    assertThat(broken).isEmpty();
  }

  private static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void everyDependencyHasAReason() throws IOException {
    String pom = Files.readString(SourceTree.root().resolve("pom.xml"));
    assertThat(Dependencies.unexplained(pom)).isEmpty();
  }

  @Test
  void theManualShowsEveryDependencyForMavenAndGradle() throws IOException {
    String canary =
        "<dependency>\n<groupId>g</groupId>\n<artifactId>a</artifactId>\n<version>1</version>";
    assertThat(Dependencies.withoutGradle(canary)).containsExactly("g:a:1");
    assertThat(SourceTree.files())
        .filteredOn(file -> file.toString().endsWith(".md"))
        .flatMap(page -> Dependencies.withoutGradle(read(page)))
        .isEmpty();
  }

  private static List<String> violations(SourceRule rule) {
    return sources.stream().flatMap(file -> rule.violations(file).stream()).toList();
  }
}

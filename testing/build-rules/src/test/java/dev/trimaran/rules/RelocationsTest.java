package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every artifact name of a release still leads to a module of this version. */
class RelocationsTest {

  private static final Path ROOT = SourceTree.root();

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
  void releasedArtifactNamesResolve(String release) throws Exception {
    List<String> version = select(ROOT.resolve("pom.xml"), "/project/version");
    List<String> modules = new ArrayList<>();
    for (String module : select(ROOT.resolve("pom.xml"), "/project/modules/module")) {
      modules.addAll(select(ROOT.resolve(module).resolve("pom.xml"), "/project/artifactId"));
    }
    List<String> resolvable = new ArrayList<>(modules);
    Path parent = ROOT.resolve("packaging/relocations/pom.xml");
    assertThat(select(parent, "/project/version")).isEqualTo(version);
    for (String file : select(parent, "/project/modules/module")) {
      Path pom = parent.resolveSibling(file);
      assertThat(select(pom, "/project/parent/version")).as(file).isEqualTo(version);
      assertThat(select(pom, "//relocation/artifactId")).as(file).hasSize(1).isSubsetOf(modules);
      resolvable.addAll(select(pom, "/project/artifactId"));
    }
    Path released = Path.of("src/test/resources/released", release, "artifacts.txt");
    assertThat(resolvable).containsAll(Files.readAllLines(released));
  }

  private static List<String> select(Path pom, String path) throws Exception {
    var document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
    XPathNodes nodes =
        XPathFactory.newInstance().newXPath().evaluateExpression(path, document, XPathNodes.class);
    List<String> texts = new ArrayList<>();
    nodes.forEach(node -> texts.add(node.getTextContent()));
    return texts;
  }
}

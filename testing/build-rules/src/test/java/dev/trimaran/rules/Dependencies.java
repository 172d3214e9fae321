package dev.trimaran.rules;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Comment;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * Wherever a POM sets the version of a library, plugin or annotation processor, a preceding comment
 * must state its purpose. Adjacent artifacts of one group may share a comment. Maven's own plugins
 * are exempt.
 */
final class Dependencies {

  private static final Set<String> KINDS =
      Set.of("dependency", "plugin", "path", "binaryMavenPlugin");
  private static final Set<String> KNOWN = Set.of("dev.trimaran", "org.apache.maven.plugins", "");

  private Dependencies() {}

  /** Returns the artifacts that have a version in {@code pom} but no explanatory comment. */
  static List<String> unexplained(String pom) {
    List<String> found = new ArrayList<>();
    var elements = parse(pom).getElementsByTagName("*");
    for (int i = 0; i < elements.getLength(); i++) {
      Element element = (Element) elements.item(i);
      if (KINDS.contains(element.getTagName())
          && !child(element, "version").isEmpty()
          && !KNOWN.contains(child(element, "groupId"))
          && !isExplained(element)) {
        found.add(child(element, "groupId") + ":" + child(element, "artifactId"));
      }
    }
    return found;
  }

  /** Returns the Maven dependencies that a page of the manual does not also show for Gradle. */
  static List<String> withoutGradle(String page) {
    return Pattern.compile(
            "<dependency>\\s*<groupId>(.+)</.+\\s*<artifactId>(.+)</.+\\s*<version>(.+)</")
        .matcher(page)
        .results()
        .map(match -> match.group(1) + ":" + match.group(2) + ":" + match.group(3))
        .filter(coordinates -> !page.contains("(\"" + coordinates + "\")"))
        .toList();
  }

  private static boolean isExplained(Element element) {
    String group = child(element, "groupId");
    Node before = before(element);
    while (before instanceof Element neighbour && child(neighbour, "groupId").equals(group)) {
      before = before(neighbour);
    }
    return before instanceof Comment;
  }

  /** The comment or element before {@code node}, if any. */
  private static @Nullable Node before(Node node) {
    Node before = node.getPreviousSibling();
    while (before != null && !(before instanceof Comment || before instanceof Element)) {
      before = before.getPreviousSibling();
    }
    return before;
  }

  private static String child(Element element, String name) {
    for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element child && child.getTagName().equals(name)) {
        return child.getTextContent().strip();
      }
    }
    return "";
  }

  private static Document parse(String pom) {
    try {
      return DocumentBuilderFactory.newInstance()
          .newDocumentBuilder()
          .parse(new InputSource(new StringReader(pom)));
    } catch (IOException | ParserConfigurationException | SAXException e) {
      throw new IllegalArgumentException("not a pom", e);
    }
  }
}

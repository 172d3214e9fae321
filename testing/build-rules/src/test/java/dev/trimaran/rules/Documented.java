package dev.trimaran.rules;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import java.io.IOException;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * The types and methods that users see: those of the published Javadoc, which each module's POM
 * selects with {@code javadoc.sources}, and the interfaces of the course. The tag {@code @hidden}
 * omits a type or a method.
 */
final class Documented {

  /** The interfaces that learners implement, and the types that a lab's files refer to. */
  private static final String COURSE =
      "learn.((raft|ring|gossip|quorum|store|show|views|parts).\\w+|Lab|adapter.(LabConsensus|Parts))";

  private final Set<String> types = new HashSet<>();
  private final Set<String> hiddenMethods = new HashSet<>();

  /** Reads the sources of a checkout. */
  Documented(Path root) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    for (String module : elements(root, "module")) {
      Path sources = root.resolve(module).resolve("src/main/java");
      List<String> selections =
          module.equals("learn")
              ? List.of(COURSE)
              : elements(root.resolve(module), "javadoc.sources");
      for (String selection : selections) {
        try (Stream<Path> files = Files.walk(sources)) {
          for (Path file : (Iterable<Path>) files::iterator) {
            String name = sources.relativize(file).toString().replace('\\', '/');
            if (name.matches("dev.trimaran.(" + selection + ")[.]java")) {
              texts.put(name, Files.readString(file));
            }
          }
        }
      }
    }
    for (SourceFile file : SourceFile.parse(texts)) {
      String prefix = file.path().substring(0, file.path().lastIndexOf('/') + 1);
      if (file.unit().getTypeDecls().stream().anyMatch(Documented::isPublic)) {
        file.unit().getTypeDecls().forEach(type -> add(file, prefix, type));
      }
    }
  }

  private static List<String> elements(Path module, String name) throws IOException {
    return Pattern.compile("<" + name + ">(.*)</" + name + ">")
        .matcher(Files.readString(module.resolve("pom.xml")))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private void add(SourceFile file, String prefix, Tree tree) {
    if (tree instanceof MethodTree method && isHidden(file, tree)) {
      hiddenMethods.add(prefix + method.getName() + "/" + method.getParameters().size());
    } else if (tree instanceof ClassTree type && !isHidden(file, tree)) {
      String name = prefix + type.getSimpleName();
      types.add(name);
      type.getMembers().forEach(member -> add(file, name + "$", member));
    }
  }

  private static boolean isPublic(Tree tree) {
    return tree instanceof ClassTree type
        && type.getModifiers().getFlags().contains(Modifier.PUBLIC);
  }

  private static boolean isHidden(SourceFile file, Tree tree) {
    int start = (int) file.positions().getStartPosition(file.unit(), tree);
    String before = file.text().substring(0, Math.max(0, start)).stripTrailing();
    return before.endsWith("*/") && before.lastIndexOf("@hidden") > before.lastIndexOf("/**");
  }

  /** Returns whether a type is shown if it is public. */
  boolean shows(String internalName) {
    return types.contains(internalName);
  }

  /** Returns whether a method or constructor of a shown type is shown if it is public. */
  boolean shows(String internalName, MethodModel method) {
    int parameters = method.methodTypeSymbol().parameterCount();
    return !hiddenMethods.contains(internalName + "$" + method.methodName() + "/" + parameters);
  }
}

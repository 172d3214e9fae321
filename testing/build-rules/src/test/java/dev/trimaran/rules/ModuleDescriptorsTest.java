package dev.trimaran.rules;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The module descriptors match their jars. The compiler cannot check this, because it does not see
 * them.
 */
@Tag("slow")
class ModuleDescriptorsTest {

  private static final Map<String, ModuleReference> MODULES = new HashMap<>();

  private static final String CLIENT = "dev.trimaran.client";

  @BeforeAll
  static void findModules() {
    add(ModuleFinder.ofSystem());
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      try {
        add(ModuleFinder.of(Path.of(entry)));
      } catch (FindException e) {
        // This jar cannot be a module, so a descriptor that requires it is reported.
      }
    }
  }

  private static void add(ModuleFinder finder) {
    finder.findAll().forEach(module -> MODULES.putIfAbsent(module.descriptor().name(), module));
  }

  @Test
  void modulesExportAllPackagesAndRequireAllTheirDependencies() throws IOException {
    List<ModuleDescriptor> own =
        MODULES.values().stream()
            .map(ModuleReference::descriptor)
            .filter(module -> module.name().startsWith("dev.trimaran.") && !module.isAutomatic())
            .toList();
    long sources =
        SourceTree.files().stream()
            .filter(file -> file.endsWith("module/module-info.java"))
            .count();
    assertThat(own)
        .as("descriptors in the jars, which need the package phase")
        .hasSize((int) sources);

    for (ModuleDescriptor module : own) {
      assertThat(violations(module)).as(module.name()).isEmpty();
    }
  }

  @Test
  void theClientExportsOnlyItsApi() {
    assertThat(find(CLIENT).descriptor().exports())
        .filteredOn(export -> !export.isQualified())
        .extracting(ModuleDescriptor.Exports::source)
        .containsExactlyInAnyOrder(CLIENT, CLIENT + ".api", CLIENT + ".failure");
  }

  @Test
  void anIncompleteDescriptorIsReported() throws IOException {
    assertThat(violations(ModuleDescriptor.newModule("dev.trimaran.io").build()))
        .contains("does not export dev.trimaran.io.net", "cannot read org.slf4j");
  }

  private static Set<String> violations(ModuleDescriptor module) throws IOException {
    Set<String> readable = new HashSet<>(find(module.name()).descriptor().packages());
    module.requires().forEach(required -> addPackages(required, readable));
    Set<String> found = new TreeSet<>();
    try (ModuleReader jar = find(module.name()).open()) {
      for (String file : jar.list().filter(name -> name.matches("dev/[^-]+\\.class")).toList()) {
        var type = ClassFile.of().parse(jar.open(file).orElseThrow().readAllBytes());
        String own = type.thisClass().asSymbol().packageName();
        if (!module.name().equals(CLIENT)
            && module.exports().stream().noneMatch(export -> export.source().equals(own))) {
          found.add("does not export " + own);
        }
        for (var constant : type.constantPool()) {
          if (constant instanceof ClassEntry used
              && used.asSymbol().isClassOrInterface()
              && !readable.contains(used.asSymbol().packageName())) {
            found.add("cannot read " + used.asSymbol().packageName());
          }
        }
      }
    }
    return found;
  }

  private static void addPackages(Requires required, Set<String> readable) {
    ModuleDescriptor module = find(required.name()).descriptor();
    readable.addAll(
        module.isAutomatic()
            ? module.packages()
            : module.exports().stream().map(ModuleDescriptor.Exports::source).toList());
    module.requires().stream()
        .filter(next -> next.modifiers().equals(Set.of(Requires.Modifier.TRANSITIVE)))
        .forEach(next -> addPackages(next, readable));
  }

  private static ModuleReference find(String name) {
    return requireNonNull(MODULES.get(name), "there is no module " + name);
  }
}

package dev.trimaran.rules;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The types that other people's programs compile against: the public types of the libraries' entry
 * packages, and every public type that their signatures mention. A class file is kept without code
 * and private members, so that the API of a release fits into a small jar.
 */
final class PublicApi {

  private static final Pattern ENTRY_POINTS =
      Pattern.compile(
          "dev/trimaran/("
              // The libraries' root packages with their models
              + "(base|io|simulation|linearizability|raft/node|raft/client|cache/node)(/model)?/[^/]+"
              + "|raft/typed/[^/]+"
              + "|testcluster(/model)?/[^/]+|embedded/[^/]+"
              + "|client(/api)?/[^/]+|client/failure/TrimaranException[^/]*"
              // The toolkit for events and the Spring Boot starter
              + "|(events/(toolkit(?!/limits|/reset|/worker)|embedded|testkit)"
              + "|spring(?!/selection|/lifecycle|/health|/graph|/ssl))/.+"
              // What learners implement, and what the files that `learn init` writes refer to
              + "|learn/((raft|ring|gossip|quorum|store|show|views|parts)/[^/]+"
              + "|Lab|adapter/LabConsensus|adapter/Parts)"
              + ")\\.class");

  /** Generated from .proto files. The protocols have their own tests, and the classes are large. */
  private static final Pattern GENERATED =
      Pattern.compile(
          "dev/trimaran/(raft/client/(etcd|mvcc|auth|lock|election)|events/client/(?!archive)\\w+)/.+");

  /** Public only so that the project's own modules can use each other. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "dev/trimaran/(cache/core/(?!model|notification)\\w+"
              + "|client/config"
              + "|cache/cluster|cache/node/(cluster|execution|shell)|raft/node/wire)/.+"
              + "|dev/trimaran/events/toolkit/(serialization/CurrentForms|snapshot/SnapshotSession)[.$].+");

  private static final Pattern TYPE_NAME = Pattern.compile("dev/trimaran/[\\w/$]+");

  /** The class files of the project by their names in a jar, whether they are API or not. */
  private final Map<String, byte[]> files = new TreeMap<>();

  private PublicApi() {}

  /** Reads the modules of this checkout from the class path. */
  static PublicApi present() throws IOException {
    Path root = SourceTree.root();
    return of(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(path -> path.startsWith(root) && Files.exists(path))
            .filter(path -> !path.endsWith("test-classes"))
            .toList());
  }

  /** Reads jars and directories of class files. */
  static PublicApi of(List<Path> classPath) throws IOException {
    PublicApi api = new PublicApi();
    for (Path path : classPath) {
      if (Files.isDirectory(path)) {
        api.collect(path);
      } else {
        try (FileSystem jar =
            FileSystems.newFileSystem(path, Map.of("releaseVersion", "runtime"))) {
          api.collect(jar.getPath("/"));
        }
      }
    }
    return api;
  }

  private void collect(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : (Iterable<Path>) all::iterator) {
        String name = root.relativize(file).toString().replace(File.separatorChar, '/');
        if (name.endsWith(".class")
            && !GENERATED.matcher(name).matches()
            && !INTERNAL.matcher(name).matches()) {
          files.put(name, Files.readAllBytes(file));
        }
      }
    }
  }

  /** All classes of the Spring Boot starter, public or not, by their internal names. */
  Map<String, ClassModel> starterClasses() {
    return files.entrySet().stream()
        .filter(file -> file.getKey().startsWith("dev/trimaran/spring/"))
        .map(file -> ClassFile.of().parse(file.getValue()))
        .collect(Collectors.toMap(type -> type.thisClass().asInternalName(), type -> type));
  }

  /**
   * The API as a jar.
   *
   * @param released files of a release's API; such a type stays API even when no signature mentions
   *     it any more
   */
  byte[] jar(Set<String> released) throws IOException {
    Map<String, byte[]> found = new TreeMap<>();
    Deque<String> open = new ArrayDeque<>(released);
    files.keySet().stream().filter(ENTRY_POINTS.asMatchPredicate()).forEach(open::add);
    while (!open.isEmpty()) {
      String name = open.remove();
      byte[] file = files.get(name);
      if (file != null && !found.containsKey(name)) {
        ClassModel type = ClassFile.of().parse(file);
        if (isOpen(type.flags())) {
          found.put(name, signatures(file));
          mentioned(type).forEach(other -> open.add(other + ".class"));
        }
      }
    }
    return jar(found);
  }

  /** The types that a caller or a subclass of {@code type} gets to see. */
  private static Stream<String> mentioned(ClassModel type) {
    List<String> texts = new ArrayList<>();
    type.superclass().ifPresent(parent -> texts.add(parent.asInternalName()));
    type.interfaces().forEach(parent -> texts.add(parent.asInternalName()));
    type.findAttribute(Attributes.permittedSubclasses()).stream()
        .flatMap(permitted -> permitted.permittedSubclasses().stream())
        .forEach(variant -> texts.add(variant.asInternalName()));
    for (FieldModel field : type.fields()) {
      if (isOpen(field.flags())) {
        texts.add(generic(field).orElse(field.fieldType().stringValue()));
      }
    }
    for (MethodModel method : type.methods()) {
      if (isOpen(method.flags())) {
        texts.add(generic(method).orElse(method.methodType().stringValue()));
      }
    }
    return TYPE_NAME.matcher(String.join(" ", texts)).results().map(MatchResult::group);
  }

  private static Optional<String> generic(AttributedElement member) {
    return member.findAttribute(Attributes.signature()).map(it -> it.signature().stringValue());
  }

  /** Returns the class without the members that external code cannot call. */
  private static byte[] signatures(byte[] type) {
    ClassFile files =
        ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.DebugElementsOption.DROP_DEBUG);
    return files.transformClass(
        files.parse(type),
        (builder, element) -> {
          if (element instanceof MethodModel method && isOpen(method.flags())) {
            builder.transformMethod(
                method,
                (made, part) -> {
                  if (!(part instanceof CodeModel)) {
                    made.with(part);
                  }
                });
          } else if (!(element instanceof MethodModel) && !isHidden(element)) {
            builder.with(element);
          }
        });
  }

  private static boolean isHidden(ClassElement element) {
    return element instanceof FieldModel field && !isOpen(field.flags());
  }

  private static boolean isOpen(AccessFlags flags) {
    return flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED);
  }

  static byte[] jar(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream jar = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(jar)) {
      for (var file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(file.getValue());
      }
    }
    return jar.toByteArray();
  }
}

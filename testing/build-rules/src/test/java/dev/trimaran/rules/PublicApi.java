package dev.trimaran.rules;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The types that other people's programs compile against: the public types that are {@link
 * Documented}. A class file is kept without code and private members, so that the API of a release
 * fits into a small jar.
 */
final class PublicApi {

  /** The class files of the project by their names in a jar, whether they are API or not. */
  private final Map<String, byte[]> files = new TreeMap<>();

  private final Documented documented;

  private PublicApi(Documented documented) {
    this.documented = documented;
  }

  /** Reads the modules of this checkout from the class path. */
  static PublicApi present() throws IOException {
    Path root = SourceTree.root();
    return of(
        root,
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(path -> path.startsWith(root) && Files.exists(path))
            .filter(path -> !path.endsWith("test-classes"))
            .toList());
  }

  /** Reads the jars or directories of class files that were built from a checkout. */
  static PublicApi of(Path root, List<Path> classPath) throws IOException {
    PublicApi api = new PublicApi(new Documented(root));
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
        if (name.endsWith(".class")) {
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

  /** Returns the API as a jar. */
  byte[] jar() throws IOException {
    Map<String, byte[]> found = new TreeMap<>();
    files.forEach((name, file) -> {
      String type = name.replace(".class", "");
      if (documented.shows(type) && isOpen(ClassFile.of().parse(file).flags())) {
        found.put(name, signatures(type, file));
      }
    });
    return jar(found);
  }

  /** Returns the class without the members that external code cannot call. */
  private byte[] signatures(String name, byte[] type) {
    ClassFile files =
        ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.DebugElementsOption.DROP_DEBUG);
    return files.transformClass(
        files.parse(type),
        (builder, element) -> {
          if (element instanceof MethodModel method
              && isOpen(method.flags())
              && documented.shows(name, method)) {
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

package dev.trimaran.cli;

import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Builds the jar from which the {@code trimaran} launcher script runs the CLI. The jar's manifest
 * lists the other jars, because a long class path on the command line slows down every start. The
 * jar also contains picocli's classes, converted to a newer class file version. The conversion is
 * needed because picocli is compiled for Java 5, and the JVM does not add classes older than Java 6
 * to a class data sharing archive.
 */
final class CommandJar {

  private static final ClassFile FILES =
      ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);

  private CommandJar() {}

  /**
   * Builds the jar. The arguments are the path of picocli's jar, the paths of the other jars
   * relative to the new jar, and the path of the new jar.
   */
  public static void main(String[] args) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(Attributes.Name.CLASS_PATH, String.join(" ", args[1].split("\\s+")));
    try (JarFile picocli = new JarFile(args[0]);
        JarOutputStream output = new JarOutputStream(new FileOutputStream(args[2]), manifest)) {
      for (JarEntry entry : Collections.list(picocli.entries())) {
        if (entry.getName().startsWith("picocli/") && entry.getName().endsWith(".class")) {
          output.putNextEntry(new JarEntry(entry.getName()));
          output.write(upgrade(picocli.getInputStream(entry).readAllBytes()));
        }
      }
    }
  }

  /** Returns the class in the class file version of Java 21, with the required stack maps. */
  static byte[] upgrade(byte[] old) {
    ClassModel model = FILES.parse(old);
    return FILES.build(
        model.thisClass().asSymbol(),
        output -> {
          output.withVersion(ClassFile.JAVA_21_VERSION, 0);
          for (ClassElement element : model) {
            switch (element) {
              case ClassFileVersion _ -> {}
              case MethodModel method ->
                  output.transformMethod(
                      method, MethodTransform.transformingCode(CodeTransform.ACCEPT_ALL));
              default -> output.with(element);
            }
          }
        });
  }
}

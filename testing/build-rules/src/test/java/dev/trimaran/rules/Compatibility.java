package dev.trimaran.rules;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;

/** Checks whether a program written against one jar is compatible with another jar. */
final class Compatibility {

  private final List<String> breaks = new ArrayList<>();

  private Compatibility() {}

  /** Returns the changes that stop such a program from running or compiling. */
  static List<String> breaks(byte[] released, byte[] present) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    Compatibility compared = new Compatibility();
    new JarArchiveComparator(options)
        .compare(
            new JApiCmpArchive(released, "released", "1"),
            new JApiCmpArchive(present, "present", "2"))
        .forEach(compared::type);
    return compared.breaks;
  }

  private void type(JApiClass type) {
    String name = type.getFullyQualifiedName();
    add(name, type);
    add(name, type.getSuperclass());
    type.getInterfaces().forEach(part -> add(name, part));
    type.getGenericTemplates().forEach(part -> add(name, part));
    type.getFields().forEach(field -> add(name + "." + field.getName(), field));
    Stream.concat(type.getConstructors().stream(), type.getMethods().stream())
        .forEach(method -> method(name, method));
    variants(name, type);
    components(name, type);
  }

  private void method(String type, JApiBehavior method) {
    if (method instanceof JApiMethod element && isNewOptionalElement(element)) {
      return;
    }
    String name =
        method.getParameters().stream()
            .map(JApiParameter::getType)
            .collect(Collectors.joining(", ", type + "." + method.getName() + "(", ")"));
    add(name, method);
    method.getParameters().forEach(part -> add(name, part));
    method.getGenericTemplates().forEach(part -> add(name, part));
    if (method instanceof JApiMethod returning) {
      add(name, returning.getReturnType());
    }
  }

  /**
   * An annotation's elements are abstract methods, but its uses may omit one that has a default.
   */
  private static boolean isNewOptionalElement(JApiMethod method) {
    return method.getOldMethod().isEmpty()
        && method.getNewMethod().map(added -> added.getAttribute("AnnotationDefault")).isPresent();
  }

  private void add(String name, JApiCompatibility part) {
    part.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .forEach(change -> breaks.add(name + ": " + change.getType()));
  }

  /** An exhaustive {@code switch} over a sealed type breaks when a variant is added. */
  private void variants(String name, JApiClass type) {
    List<String> known = permitted(type.getOldClass());
    permitted(type.getNewClass()).stream()
        .filter(variant -> !known.isEmpty() && !known.contains(variant))
        .forEach(variant -> breaks.add(name + ": VARIANT_ADDED " + variant));
  }

  /**
   * A record pattern lists all components, so a further component breaks it even when the old
   * constructor stays. Patterns are the usual way to read a variant of a sealed type and the
   * messages of the course. Records of settings may grow.
   */
  private void components(String name, JApiClass type) {
    if (type.getInterfaces().isEmpty() && !name.startsWith("dev.trimaran.learn.")) {
      return;
    }
    List<String> known = components(type.getOldClass());
    List<String> present = components(type.getNewClass());
    if (!known.isEmpty() && !known.equals(present)) {
      breaks.add(name + ": RECORD_COMPONENTS_CHANGED " + present);
    }
  }

  private static List<String> components(Optional<CtClass> type) {
    return type.stream()
        .flatMap(
            found -> ClassFile.of().parse(bytes(found)).findAttribute(Attributes.record()).stream())
        .flatMap(record -> record.components().stream())
        .map(component -> component.name().stringValue())
        .toList();
  }

  private static List<String> permitted(Optional<CtClass> type) {
    return type.stream()
        .flatMap(found ->
            ClassFile.of()
                .parse(bytes(found))
                .findAttribute(Attributes.permittedSubclasses())
                .stream())
        .flatMap(permitted -> permitted.permittedSubclasses().stream())
        .map(variant -> variant.asInternalName().replace('/', '.'))
        .toList();
  }

  private static byte[] bytes(CtClass type) {
    try {
      // toBytecode() may compact the constant pool, which corrupts the list of permitted
      // subclasses.
      var bytes = new ByteArrayOutputStream();
      type.getClassFile2().write(new DataOutputStream(bytes));
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

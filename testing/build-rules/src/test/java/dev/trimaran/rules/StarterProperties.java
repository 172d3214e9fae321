package dev.trimaran.rules;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the properties of the Spring Boot starter with their types and defaults, one line each:
 * {@code trimaran.events.timeout: Duration = 10s}. The records that hold them are package-private,
 * so the comparison of public types does not cover them.
 */
final class StarterProperties {

  /** The signature of a class, or of a map from names to a class. */
  private static final Pattern GROUP =
      Pattern.compile("(?<map>Ljava/util/Map<Ljava/lang/String;)?L(?<type>[^;<]+);(>;)?");

  private final Map<String, ClassModel> classes;
  private final List<String> lines = new ArrayList<>();

  private StarterProperties(Map<String, ClassModel> classes) {
    this.classes = classes;
  }

  /** The properties that the classes bind, sorted. The keys are the classes' internal names. */
  static List<String> of(Map<String, ClassModel> classes) {
    StarterProperties found = new StarterProperties(classes);
    for (ClassModel type : classes.values()) {
      type.findAttribute(Attributes.runtimeVisibleAnnotations())
          .flatMap(all -> value(all.annotations(), "ConfigurationProperties"))
          .ifPresent(prefix -> found.add(prefix, type));
    }
    return found.lines.stream().sorted().toList();
  }

  private void add(String prefix, ClassModel record) {
    var properties = record.findAttribute(Attributes.record()).orElseThrow().components();
    for (int i = 0; i < properties.size(); i++) {
      RecordComponentInfo property = properties.get(i);
      String words = property.name().stringValue().replaceAll("([A-Z])", "-$1");
      String name = prefix + "." + words.toLowerCase(Locale.ROOT);
      Matcher group = GROUP.matcher(signature(property));
      ClassModel nested = group.matches() ? classes.get(group.group("type")) : null;
      if (nested != null && nested.findAttribute(Attributes.record()).isPresent()) {
        add(group.group("map") == null ? name : name + ".*", nested);
      } else {
        String initial = defaultValue(record, i);
        lines.add(name + ": " + simpleType(property) + (initial.isEmpty() ? "" : " = " + initial));
      }
    }
  }

  /** The annotation ends up on the parameter of the constructor. */
  private static String defaultValue(ClassModel record, int component) {
    return record.methods().stream()
        .filter(method -> method.methodName().equalsString("<init>"))
        .flatMap(method ->
            method.findAttribute(Attributes.runtimeVisibleParameterAnnotations()).stream())
        .flatMap(all -> value(all.parameterAnnotations().get(component), "DefaultValue").stream())
        .findAny()
        .orElse("");
  }

  private static String signature(RecordComponentInfo property) {
    return property
        .findAttribute(Attributes.signature())
        .map(generic -> generic.signature().stringValue())
        .orElse(property.descriptor().stringValue());
  }

  private static String simpleType(RecordComponentInfo property) {
    return property.descriptorSymbol().isPrimitive()
        ? property.descriptorSymbol().displayName()
        : signature(property).replaceAll("L([a-z]+/)+|;", "");
  }

  /** The strings in the values of an annotation, joined by commas; empty without the annotation. */
  private static Optional<String> value(List<Annotation> annotations, String simpleName) {
    return annotations.stream()
        .filter(annotation -> annotation.classSymbol().displayName().equals(simpleName))
        .findAny()
        .map(annotation ->
            annotation.elements().stream()
                .flatMap(value -> strings(value.value()))
                .collect(Collectors.joining(",")));
  }

  private static Stream<String> strings(AnnotationValue value) {
    return switch (value) {
      case AnnotationValue.OfString text -> Stream.of(text.stringValue());
      case AnnotationValue.OfArray all -> all.values().stream().flatMap(StarterProperties::strings);
      default -> Stream.of();
    };
  }
}

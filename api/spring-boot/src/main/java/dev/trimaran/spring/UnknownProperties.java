package dev.trimaran.spring;

import dev.trimaran.base.NearestWord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Rejects a misspelled {@code trimaran} property, which would otherwise select a default in
 * silence. Spring's own check covers only the prefixes of the features that are active.
 */
final class UnknownProperties {
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("trimaran");

  /** The test cluster publishes its addresses under this prefix. */
  private static final ConfigurationPropertyName TEST = ROOT.append("test");

  private static final List<String> RECORDS =
      List.of("cache.CacheProperties", "cluster.ClusterProperties", "events.EventStoreProperties");

  /** A property's name, and a pattern for the {@link #uniform} names that set it. */
  private record Known(String name, String pattern) {}

  private UnknownProperties() {}

  static void reject(Environment environment) {
    List<Known> known = RECORDS.stream().flatMap(UnknownProperties::declaredBy).toList();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names && isConfiguration(source)) {
        for (ConfigurationPropertyName name : names.filter(ROOT::isAncestorOf)) {
          ConfigurationProperty property = source.getConfigurationProperty(name);
          // An empty section of a YAML file has an empty value.
          if (property != null
              && !property.getValue().toString().isEmpty()
              && !TEST.isAncestorOf(name)
              && known.stream().map(Known::pattern).noneMatch(uniform(name)::matches)) {
            throw new IllegalStateException(
                "unknown property %s (%s); did you mean %s?"
                    .formatted(name, property.getOrigin(), nearest(name.toString(), known)));
          }
        }
      }
    }
  }

  /** Other programs share the environment variables, the system properties and mounted secrets. */
  private static boolean isConfiguration(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() != null
        && !(source.getUnderlyingSource() instanceof ConfigTreePropertySource)
        && new UnboundElementsSourceFilter().apply(source);
  }

  private static Stream<Known> declaredBy(String record) {
    Class<?> type =
        ClassUtils.resolveClassName(
            "dev.trimaran.spring." + record, UnknownProperties.class.getClassLoader());
    String prefix =
        MergedAnnotations.from(type).get(ConfigurationProperties.class).getString("prefix");
    return known(prefix, ResolvableType.forClass(type));
  }

  private static Stream<Known> known(String name, ResolvableType type) {
    Class<?> raw = type.toClass();
    if (raw.isRecord()) {
      return Stream.of(raw.getRecordComponents())
          .flatMap(part ->
              known(
                  name + "." + DataObjectPropertyName.toDashedForm(part.getName()),
                  ResolvableType.forType(part.getGenericType())));
    }
    if (raw == Map.class && type.getGeneric(1).toClass().isRecord()) {
      return known(name + ".NAME", type.getGeneric(1));
    }
    String pattern = name.replace("-", "").replace(".", "\\.").replace("NAME", "[^.]*");
    return Stream.of(
        new Known(name, raw == Map.class || raw == List.class ? pattern + "(\\..*)?" : pattern));
  }

  /** Returns a name without the differences that Spring's relaxed binding ignores. */
  private static String uniform(ConfigurationPropertyName name) {
    return IntStream.range(0, name.getNumberOfElements())
        .mapToObj(i -> name.getElement(i, ConfigurationPropertyName.Form.UNIFORM))
        .map(element -> element.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", ""))
        .collect(Collectors.joining("."));
  }

  /** Prefers a name with the same last element, because a section is easily omitted. */
  private static String nearest(String unknown, List<Known> known) {
    List<String> all = known.stream().map(Known::name).toList();
    String last = unknown.substring(unknown.lastIndexOf('.') + 1);
    List<String> alike = all.stream().filter(name -> name.endsWith("." + last)).toList();
    return NearestWord.find(unknown, alike.isEmpty() ? all : alike);
  }
}

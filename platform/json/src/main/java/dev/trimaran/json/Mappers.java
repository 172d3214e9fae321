package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.module.SimpleModule;

/**
 * Derives the reader, and the writer of each {@link Form}, from a mapper. Each is built on demand.
 */
final class Mappers {

  final Notation notation;
  final JsonMapper base;
  final boolean isForStates;
  private final boolean usesKotlin;

  private record Written(Form form, Class<?> type) {}

  private final Map<Form, JsonMapper> writers = new ConcurrentHashMap<>();
  private final Map<Written, Map<String, BeanProperty>> properties = new ConcurrentHashMap<>();
  private volatile @Nullable JsonMapper reader;

  Mappers(Notation notation, JsonMapper base, boolean isForStates, boolean usesKotlin) {
    this.notation = notation;
    this.base = base;
    this.isForStates = isForStates;
    this.usesKotlin = usesKotlin;
  }

  List<Form> forms() {
    return notation == Notation.ENTRIES
        ? List.of(Form.values())
        : List.of(Form.PROPERTIES, Form.FIELDS);
  }

  /** Returns whether the application has configured the mapper. */
  boolean isCustom() {
    return !base.equals(notation.mapper());
  }

  boolean hasKotlinModule() {
    return usesKotlin && KotlinModule.isAvailable();
  }

  JsonMapper writer(Form form) {
    return form == Form.BEAN ? base : writers.computeIfAbsent(form, this::newWriter);
  }

  private JsonMapper newWriter(Form form) {
    JsonMapper.Builder builder = extended(form);
    if (form == Form.FIELDS) {
      builder.annotationIntrospector(
          new NoOmissions(builder.annotationIntrospector(), isForStates));
    }
    return builder.build();
  }

  JsonMapper reader() {
    JsonMapper built = reader;
    if (built == null) {
      built = newReader();
      reader = built;
    }
    return built;
  }

  private JsonMapper newReader() {
    JsonMapper.Builder builder = extended(Form.PROPERTIES).addModule(new Instances(this));
    if (isForStates) {
      builder.annotationIntrospector(new NoOmissions(builder.annotationIntrospector(), true));
    }
    // The first module has the lowest priority, so the checks wrap the application's own readers.
    List<JacksonModule> others = new ArrayList<>();
    return builder
        .withModules(others::add)
        .removeAllModules()
        .addModule(
            new SimpleModule("checked objects")
                .addAbstractTypeMapping(Set.class, LinkedHashSet.class)
                .setDeserializerModifier(new CheckedObjects(this)))
        .addModule(new ExactScalars(this).asModule())
        .addModule(
            new SimpleModule("exact containers").setDeserializerModifier(new ExactContainers()))
        .addModules(others)
        .build();
  }

  private JsonMapper.Builder extended(Form form) {
    JsonMapper.Builder builder =
        base.rebuild().enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS);
    if (notation == Notation.ENTRIES) {
      builder.accessorNaming(new RecordNames());
    }
    if (usesKotlin) {
      KotlinModule.addModule(builder);
    }
    return builder.addModule(new StoredFields(this, form));
  }

  /** Returns the properties that a form has, by name. A class with its own serializer has none. */
  Map<String, BeanProperty> properties(Form form, Class<?> type) {
    return properties.computeIfAbsent(new Written(form, type), this::findProperties);
  }

  private Map<String, BeanProperty> findProperties(Written written) {
    Map<String, BeanProperty> found = new LinkedHashMap<>();
    var visitor =
        new JsonFormatVisitorWrapper.Base() {
          @Override
          public JsonObjectFormatVisitor expectObjectFormat(JavaType of) {
            return new JsonObjectFormatVisitor.Base(getContext()) {
              @Override
              public void property(BeanProperty property) {
                found.put(property.getName(), property);
              }

              @Override
              public void optionalProperty(BeanProperty property) {
                property(property);
              }
            };
          }
        };
    try {
      writer(written.form).acceptJsonFormatVisitor(written.type, visitor);
    } catch (InvalidDefinitionException e) {
      return Map.of(); // No value of the class was stored in this form.
    }
    return found;
  }

  /** Overrides the annotations that omit empty values, and for a state those that hide a field. */
  private static final class NoOmissions extends AnnotationIntrospectorPair {
    private static final long serialVersionUID = 1;

    private final boolean isForStates;

    NoOmissions(AnnotationIntrospector usual, boolean isForStates) {
      super(usual, NopAnnotationIntrospector.instance);
      this.isForStates = isForStates;
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
      return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
    }

    @Override
    public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
      return !isForStates && super.hasIgnoreMarker(config, member);
    }
  }
}

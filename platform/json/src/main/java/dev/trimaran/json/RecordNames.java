package dev.trimaran.json;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;

/**
 * Makes Jackson write the components of a record and nothing else. Methods such as {@code
 * getTotal()} or {@code isEmpty()} are not called unless they are annotated as properties.
 */
final class RecordNames extends DefaultAccessorNamingStrategy.Provider {

  private static final long serialVersionUID = 1;

  @Override
  public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass type) {
    return new DefaultAccessorNamingStrategy.RecordNaming(config, type) {
      @Override
      public @Nullable String findNameForRegularGetter(AnnotatedMethod method, String name) {
        return ifWritten(method, super.findNameForRegularGetter(method, name));
      }

      @Override
      public @Nullable String findNameForIsGetter(AnnotatedMethod method, String name) {
        return ifWritten(method, super.findNameForIsGetter(method, name));
      }

      private @Nullable String ifWritten(AnnotatedMethod method, @Nullable String property) {
        boolean component =
            Arrays.stream(type.getRawType().getRecordComponents())
                .anyMatch(one -> one.getName().equals(property));
        boolean written =
            component
                ? method.getName().equals(property)
                : config.getAnnotationIntrospector().findNameForSerialization(config, method)
                    != null;
        return written ? property : null;
      }
    };
  }
}

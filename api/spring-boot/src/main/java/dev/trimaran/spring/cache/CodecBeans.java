package dev.trimaran.spring.cache;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.value.Codec;
import dev.trimaran.spring.graph.UncacheableException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

/** Finds the application's codecs. */
final class CodecBeans {
  private CodecBeans() {}

  /**
   * Returns the bean for a value type, or null. An application can have one bean for the local
   * cache and one for the distributed cache, so a bean of the {@code preferred} subinterface comes
   * first.
   */
  @SuppressWarnings("unchecked") // The bean receives only values of its type.
  static @Nullable Codec<Object> find(
      ConfigurableListableBeanFactory beans, Class<?> preferred, ResolvableType values) {
    for (Class<?> kind : List.of(preferred, Codec.class)) {
      ResolvableType wanted = ResolvableType.forClassWithGenerics(kind, values);
      List<String> names =
          Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, wanted))
              .filter(name -> !declaresOtherType(beans, name, values))
              .toList();
      if (!names.isEmpty()) {
        // Among several beans, Spring selects the primary bean or reports the ambiguity.
        return new Guarded(
            (Codec<Object>)
                (names.size() == 1
                    ? beans.getBean(names.getFirst())
                    : beans.getBeanProvider(wanted).getObject()));
      }
    }
    return null;
  }

  /**
   * Spring takes any instance of a generic class, such as the result of {@code Codec.of}, for a
   * {@code Codec<Object>}.
   */
  private static boolean declaresOtherType(
      ConfigurableListableBeanFactory beans, String name, ResolvableType values) {
    try {
      Class<?> declared =
          beans.getMergedBeanDefinition(name).getResolvableType().as(Codec.class).resolveGeneric();
      return declared != null && declared != values.toClass();
    } catch (NoSuchBeanDefinitionException e) {
      return false;
    }
  }

  /** A value that the application's codec rejects must not fail the cached method. */
  private record Guarded(Codec<Object> codec) implements Codec<Object> {
    @Override
    public byte[] encode(Object value) {
      try {
        return codec.encode(value);
      } catch (RuntimeException e) {
        throw new UncacheableException("its Codec bean failed with " + e, e);
      }
    }

    @Override
    public Object decode(byte[] bytes) {
      return requireNonNull(codec.decode(bytes), "the Codec bean returned null");
    }
  }
}

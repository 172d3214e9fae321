package dev.trimaran.spring.events;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A method of a bean that a worker calls. The bean's class behind any proxy is {@code type}. */
record BeanMethod<A extends Annotation>(
    String beanName, Class<?> type, Method method, A annotation) {

  private static final System.Logger LOG = System.getLogger(BeanMethod.class.getName());

  /** Calls the method with as many of the arguments as it takes. */
  interface Invoker {
    void invoke(Object... arguments) throws Exception;
  }

  /**
   * Inspects types instead of instances, so that lazy beans are found without creating them all.
   */
  static <A extends Annotation> List<BeanMethod<A>> find(
      ConfigurableListableBeanFactory beans, Class<A> annotation, boolean createsFactories) {
    List<BeanMethod<A>> found = new ArrayList<>();
    for (String name : beans.getBeanNamesForType(Object.class, true, createsFactories)) {
      try {
        Class<?> type =
            createsFactories
                ? AutoProxyUtils.determineTargetClass(beans, name)
                : beans.getType(name, false);
        if (type != null) {
          methodsOf(type, annotation)
              .forEach((method, value) -> found.add(new BeanMethod<>(name, type, method, value)));
        }
      } catch (IllegalStateException | LinkageError e) {
        LOG.log(System.Logger.Level.DEBUG, "cannot determine the class of the bean " + name, e);
      }
    }
    return found;
  }

  static <A extends Annotation> Map<Method, A> methodsOf(Class<?> type, Class<A> annotation) {
    MethodIntrospector.MetadataLookup<A> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation);
    try {
      return AnnotationUtils.isCandidateClass(type, annotation)
          ? MethodIntrospector.selectMethods(type, lookup)
          : Map.of();
    } catch (IllegalStateException | LinkageError e) {
      // The methods of a library's bean may refer to optional classes that are absent.
      LOG.log(System.Logger.Level.DEBUG, "cannot search " + type + " for " + annotation, e);
      return Map.of();
    }
  }

  /**
   * Passes the store to the code that defines this method's worker, and names the method in its
   * errors.
   */
  void define(ConfigurableListableBeanFactory beans, Consumer<EventStore> definition) {
    try {
      EventStore store = beans.getBeanProvider(EventStore.class).getIfUnique();
      if (store == null) {
        throw new IllegalStateException(
            "there is no unique EventStore bean; define a JsonEvents bean, or mark one store as primary");
      }
      definition.accept(store);
    } catch (IllegalArgumentException
        | IllegalStateException
        | SerializationException
        | DateTimeException e) {
      throw new IllegalStateException(
          "cannot start the @%s method %s: %s"
              .formatted(annotation.annotationType().getSimpleName(), this, e.getMessage()),
          e);
    }
  }

  /** Checks that a call finishes its work before it returns, and goes through the bean's proxy. */
  Invoker invoker(ConfigurableListableBeanFactory beans) {
    Checks.argument(
        method.getReturnType() == void.class,
        "its result would be ignored; finish the work in the method and return void");
    Checks.argument(
        !AnnotatedElementUtils.hasAnnotation(method, Async.class)
            && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
        "the call would count as finished before the method has run; remove @Async");
    Checks.argument(
        beans.isSingleton(beanName),
        "its bean is not a singleton; move the method to a singleton bean");
    Object bean = beans.getBean(beanName);
    Checks.argument(
        !AopUtils.isCglibProxy(bean)
            || (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0,
        "the call would bypass the bean's proxy; the method must not be private, static or final");
    Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    ReflectionUtils.makeAccessible(invocable);
    return arguments -> {
      try {
        invocable.invoke(bean, Arrays.copyOf(arguments, invocable.getParameterCount()));
      } catch (InvocationTargetException e) {
        ReflectionUtils.rethrowException(e.getTargetException());
      }
    };
  }

  @Override
  public String toString() {
    return ClassUtils.getQualifiedMethodName(method);
  }
}

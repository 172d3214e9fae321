package dev.trimaran.spring.events;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** An {@link EventHandler} method of a bean, whose class behind any proxy is {@code type}. */
record HandlerMethod(String beanName, Class<?> type, Method method, EventHandler annotation) {

  private static final System.Logger LOG = System.getLogger(HandlerMethod.class.getName());

  /** Idempotency keys depend on this order, and the order of reflection can differ between runs. */
  private static final Comparator<HandlerMethod> ORDER =
      Comparator.comparingInt(HandlerMethod::order)
          .thenComparing(HandlerMethod::beanName)
          .thenComparing(each -> each.method.getName())
          .thenComparing(each -> each.method.toString());

  /**
   * Validates the annotated methods of all beans, and returns one builder per handler name. Calls
   * wait for {@code started}.
   */
  static List<HandlerBuilder> handlers(
      ConfigurableListableBeanFactory beans, CountDownLatch started) {
    Map<String, HandlerBuilder> handlers = new TreeMap<>();
    Map<String, HandlerMethod> firstMethods = new TreeMap<>();
    LazyHandlers.createLikelyBeans(beans);
    List<HandlerMethod> methods = find(beans, true);
    beans.addBeanPostProcessor(
        new LazyHandlers(
            beans, methods.stream().map(HandlerMethod::beanName).collect(Collectors.toSet())));
    for (HandlerMethod each : methods) {
      try {
        EventStore store = beans.getBeanProvider(EventStore.class).getIfUnique();
        if (store == null) {
          throw new IllegalStateException(
              "there is no unique EventStore bean; define a JsonEvents bean, or mark one store as primary");
        }
        String name =
            Objects.requireNonNullElse(beans.resolveEmbeddedValue(each.annotation.value()), "");
        HandlerMethod first = firstMethods.computeIfAbsent(name, key -> each);
        each.checkSame(first, "fromNow", EventHandler::fromNow);
        each.checkSame(first, "fromStart", EventHandler::fromStart);
        each.checkSame(first, "callTimeout", EventHandler::callTimeout);
        each.checkSame(first, "concurrency", EventHandler::concurrency);
        each.validate(beans);
        Checks.argument(
            !store.events().typesOf(each.eventClass()).isEmpty(),
            "its first parameter matches no events; add the class to the JsonEvents bean");
        HandlerBuilder handler = handlers.computeIfAbsent(name, store::handler);
        String timeout = beans.resolveEmbeddedValue(each.annotation.callTimeout());
        if (timeout != null && !timeout.isEmpty()) {
          handler.callTimeout(DurationStyle.detectAndParse(timeout));
        }
        String concurrency = beans.resolveEmbeddedValue(each.annotation.concurrency());
        if (concurrency != null && !concurrency.isEmpty()) {
          Checks.argument(
              concurrency.strip().matches("-?\\d{1,9}"),
              "concurrency must be a number from 1 to "
                  + ProcessDefinition.MAX_CONCURRENCY
                  + ", but is "
                  + concurrency);
          handler.concurrency(Integer.parseInt(concurrency.strip()));
        }
        each.addTo(handler, beans.getBean(each.beanName), started);
      } catch (IllegalArgumentException | IllegalStateException | SerializationException e) {
        throw new IllegalStateException(
            "cannot start the @EventHandler method " + each + ": " + e.getMessage(), e);
      }
    }
    return List.copyOf(handlers.values());
  }

  /** Creates no bean, so that a post-processor can call this method. */
  static boolean anyMayBeParallel(ConfigurableListableBeanFactory beans) {
    return find(beans, false).stream()
        .map(each -> beans.resolveEmbeddedValue(each.annotation.concurrency()))
        .anyMatch(concurrency -> concurrency != null && !concurrency.strip().matches("1?"));
  }

  private void checkSame(
      HandlerMethod first, String attribute, Function<EventHandler, Object> value) {
    Checks.argument(
        value.apply(first.annotation).equals(value.apply(annotation)),
        attribute
            + " differs from "
            + first
            + ", which has the same handler name; use the same value");
  }

  /**
   * Inspects types instead of instances, so that lazy beans are found without creating them all.
   */
  private static List<HandlerMethod> find(
      ConfigurableListableBeanFactory beans, boolean createsFactories) {
    List<HandlerMethod> found = new ArrayList<>();
    for (String name : beans.getBeanNamesForType(Object.class, true, createsFactories)) {
      try {
        Class<?> type =
            createsFactories
                ? AutoProxyUtils.determineTargetClass(beans, name)
                : beans.getType(name, false);
        if (type != null) {
          methodsOf(type)
              .forEach((method, annotation) ->
                  found.add(new HandlerMethod(name, type, method, annotation)));
        }
      } catch (IllegalStateException | LinkageError e) {
        LOG.log(System.Logger.Level.DEBUG, "cannot determine the class of the bean " + name, e);
      }
    }
    found.sort(ORDER);
    return found;
  }

  static Map<Method, EventHandler> methodsOf(Class<?> type) {
    MethodIntrospector.MetadataLookup<EventHandler> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, EventHandler.class);
    try {
      return AnnotationUtils.isCandidateClass(type, EventHandler.class)
          ? MethodIntrospector.selectMethods(type, lookup)
          : Map.of();
    } catch (IllegalStateException | LinkageError e) {
      // The methods of a library's bean may refer to optional classes that are absent.
      LOG.log(System.Logger.Level.DEBUG, "cannot search " + type + " for event handlers", e);
      return Map.of();
    }
  }

  private int order() {
    return Objects.requireNonNullElse(
        OrderUtils.getOrder(method), OrderUtils.getOrder(type, Ordered.LOWEST_PRECEDENCE));
  }

  private Class<?> eventClass() {
    return ResolvableType.forMethodParameter(method, 0, type).toClass();
  }

  private void validate(ConfigurableListableBeanFactory beans) {
    Checks.argument(
        !annotation.fromNow() || !annotation.fromStart(),
        "it sets both fromNow and fromStart; remove one of them");
    Class<?>[] parameters = method.getParameterTypes();
    Checks.argument(
        parameters.length == 1 || (parameters.length == 2 && parameters[1] == HandlerCall.class),
        "its parameters must be the event and, optionally, a HandlerCall");
    Checks.argument(
        method.getReturnType() == void.class,
        "its result would be ignored; finish the work in the method and return void");
    Checks.argument(
        !AnnotatedElementUtils.hasAnnotation(method, Async.class)
            && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
        "the event would count as handled before the method has run; remove @Async");
    Checks.argument(
        beans.isSingleton(beanName),
        "its bean is not a singleton; move the method to a singleton bean");
    Checks.argument(
        !AopUtils.isCglibProxy(beans.getBean(beanName))
            || (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0,
        "the call would bypass the bean's proxy; the method must not be private, static or final");
  }

  private void addTo(HandlerBuilder handler, Object bean, CountDownLatch started) {
    Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    ReflectionUtils.makeAccessible(invocable);
    if (annotation.fromNow()) {
      handler.fromNow();
    } else if (annotation.fromStart()) {
      handler.fromStart();
    }
    handler.on(
        eventClass(),
        (event, call) -> {
          started.await();
          try {
            if (invocable.getParameterCount() == 1) {
              invocable.invoke(bean, event);
            } else {
              invocable.invoke(bean, event, call);
            }
          } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
          }
        });
  }

  @Override
  public String toString() {
    return ClassUtils.getQualifiedMethodName(method);
  }
}

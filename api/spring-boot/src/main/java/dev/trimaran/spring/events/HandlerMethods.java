package dev.trimaran.spring.events;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.OrderUtils;

/** Turns the {@link EventHandler} methods of all beans into handlers. */
final class HandlerMethods {

  /** Idempotency keys depend on this order, and the order of reflection can differ between runs. */
  private static final Comparator<BeanMethod<EventHandler>> ORDER =
      Comparator.comparingInt(HandlerMethods::order)
          .thenComparing(BeanMethod::beanName)
          .thenComparing(each -> each.method().getName())
          .thenComparing(each -> each.method().toString());

  private final ConfigurableListableBeanFactory beans;
  private final CountDownLatch started;
  private final Map<String, HandlerBuilder> handlers = new TreeMap<>();
  private final Map<String, BeanMethod<EventHandler>> firstMethods = new TreeMap<>();

  private HandlerMethods(ConfigurableListableBeanFactory beans, CountDownLatch started) {
    this.beans = beans;
    this.started = started;
  }

  /**
   * Validates the annotated methods, and returns one builder per handler name. Calls wait for
   * {@code started}.
   */
  static List<HandlerBuilder> handlers(
      ConfigurableListableBeanFactory beans, CountDownLatch started) {
    var methods = new HandlerMethods(beans, started);
    LazyWorkers.findAll(beans, EventHandler.class).stream()
        .sorted(ORDER)
        .forEach(each -> each.define(beans, store -> methods.add(each, store)));
    return List.copyOf(methods.handlers.values());
  }

  /** Creates no bean, so that a post-processor can call this method. */
  static boolean anyMayBeParallel(ConfigurableListableBeanFactory beans) {
    return BeanMethod.find(beans, EventHandler.class, false).stream()
        .map(each -> beans.resolveEmbeddedValue(each.annotation().concurrency()))
        .anyMatch(concurrency -> concurrency != null && !concurrency.strip().matches("1?"));
  }

  private void add(BeanMethod<EventHandler> method, EventStore store) {
    EventHandler annotation = method.annotation();
    String name = Objects.requireNonNullElse(beans.resolveEmbeddedValue(annotation.value()), "");
    BeanMethod<EventHandler> first = firstMethods.computeIfAbsent(name, _ -> method);
    checkSame(annotation, first, "fromNow", EventHandler::fromNow);
    checkSame(annotation, first, "fromStart", EventHandler::fromStart);
    checkSame(annotation, first, "callTimeout", EventHandler::callTimeout);
    checkSame(annotation, first, "concurrency", EventHandler::concurrency);
    Checks.argument(
        !annotation.fromNow() || !annotation.fromStart(),
        "it sets both fromNow and fromStart; remove one of them");
    Class<?>[] parameters = method.method().getParameterTypes();
    Checks.argument(
        parameters.length == 1 || (parameters.length == 2 && parameters[1] == HandlerCall.class),
        "its parameters must be the event and, optionally, a HandlerCall");
    BeanMethod.Invoker invoker = method.invoker(beans);
    Class<?> eventClass =
        ResolvableType.forMethodParameter(method.method(), 0, method.type()).toClass();
    Checks.argument(
        !store.events().typesOf(eventClass).isEmpty(),
        "its first parameter matches no events; add the class to the JsonEvents bean");
    HandlerBuilder handler = handlers.computeIfAbsent(name, store::handler);
    configure(handler, annotation);
    handler.on(
        eventClass,
        (event, call) -> {
          started.await();
          invoker.invoke(event, call);
        });
  }

  private void configure(HandlerBuilder handler, EventHandler annotation) {
    String timeout = beans.resolveEmbeddedValue(annotation.callTimeout());
    if (timeout != null && !timeout.isEmpty()) {
      handler.callTimeout(DurationStyle.detectAndParse(timeout));
    }
    String concurrency = beans.resolveEmbeddedValue(annotation.concurrency());
    if (concurrency != null && !concurrency.isEmpty()) {
      Checks.argument(
          concurrency.strip().matches("-?\\d{1,9}"),
          "concurrency must be a number from 1 to "
              + ProcessDefinition.MAX_CONCURRENCY
              + ", but is "
              + concurrency);
      handler.concurrency(Integer.parseInt(concurrency.strip()));
    }
    if (annotation.fromNow()) {
      handler.fromNow();
    } else if (annotation.fromStart()) {
      handler.fromStart();
    }
  }

  private static void checkSame(
      EventHandler annotation,
      BeanMethod<EventHandler> first,
      String attribute,
      Function<EventHandler, Object> value) {
    Checks.argument(
        value.apply(first.annotation()).equals(value.apply(annotation)),
        attribute
            + " differs from "
            + first
            + ", which has the same handler name; use the same value");
  }

  private static int order(BeanMethod<EventHandler> method) {
    return Objects.requireNonNullElse(
        OrderUtils.getOrder(method.method()),
        OrderUtils.getOrder(method.type(), Ordered.LOWEST_PRECEDENCE));
  }
}

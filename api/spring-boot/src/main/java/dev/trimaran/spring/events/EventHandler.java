package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a method of a singleton bean for each stored event, with the guarantees of {@link
 * HandlerWorker}. The method returns {@code void}. Its first parameter is an event class or a
 * sealed interface of events, and its optional second parameter is a {@link HandlerCall}. Proxies
 * apply, so a {@code @Transactional} method commits before the event counts as handled.
 *
 * <p>Methods with the same handler name form one handler, and receive each stream's events in
 * order. If several of them match an event, they run by {@code @Order}, then by bean name and
 * method name.
 *
 * <p>To use a lambda, or to change the retry policy or the lease, return {@code
 * store.handler(name).on(...)} from a {@code @Bean} method, without calling {@code start()}. In a
 * test, wait with {@link RunningHandlers}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface EventHandler {

  /**
   * The handler's name, which may contain <code>${...}</code> placeholders. It identifies the
   * checkpoint in the log, so a handler with a new name is a new handler.
   */
  String value();

  /**
   * Whether to omit the events that precede the handler's very first start. All methods of a
   * handler must have the same value.
   */
  boolean fromNow() default false;

  /**
   * Whether to deliver all past events at the handler's very first start. A new handler needs this
   * attribute or {@link #fromNow} if the log has old events; see {@link HandlerBuilder#fromStart}.
   * All methods of a handler must have the same value.
   */
  boolean fromStart() default false;

  /**
   * How long a call may take, such as {@code 30s} or a <code>${...}</code> placeholder. By default,
   * there is no limit. All methods of a handler must have the same value. See {@link
   * HandlerBuilder#callTimeout}.
   */
  String callTimeout() default "";

  /**
   * How many streams are handled at once, such as {@code 16} or a <code>${...}</code> placeholder.
   * The default is 1. All methods of a handler must have the same value. See {@link
   * HandlerBuilder#concurrency}.
   */
  String concurrency() default "";
}

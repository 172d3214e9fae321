package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.worker.contention.Permit;
import dev.trimaran.events.toolkit.worker.contention.PoolShare;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.core.Ordered;

/**
 * Limits parallel calls to a {@link PoolShare} of each connection pool bean. Transactions, {@code
 * JdbcTemplate} and JPA have only {@code getConnection} in common, so the pool gets a proxy, which
 * is a subclass of the pool's class.
 */
record SharedPools(ConfigurableListableBeanFactory beans) implements BeanPostProcessor, Ordered {
  private static final System.Logger LOG = System.getLogger(SharedPools.class.getName());

  /** Precedes the post-processors that wrap a pool for tracing. */
  @Override
  public int getOrder() {
    return 0;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof DataSource pool)
        || !PoolShare.isPool(pool)
        || !canProxy(pool)
        || !mayRunParallelCalls()) {
      return bean;
    }
    var share = new PoolShare(pool);
    var proxy = new ProxyFactory(pool);
    proxy.setProxyTargetClass(true);
    proxy.addAdvice(
        (MethodInterceptor)
            call ->
                call.getMethod().getName().equals("getConnection")
                    ? borrow(share, call)
                    : call.proceed());
    try {
      return proxy.getProxy(beans.getBeanClassLoader());
    } catch (AopConfigException e) {
      LOG.log(
          System.Logger.Level.INFO,
          "The pool "
              + name
              + " cannot be proxied, so keep the concurrency of the workers that use it below its size: "
              + e.getMessage());
      return bean;
    }
  }

  /** A final method would run on the proxy, whose fields are empty. */
  private static boolean canProxy(DataSource pool) {
    return !NativeDetector.inNativeImage()
        && Arrays.stream(pool.getClass().getMethods())
            .noneMatch(method ->
                Modifier.isFinal(method.getModifiers())
                    && method.getDeclaringClass() != Object.class);
  }

  /** The concurrency of a worker's bean is unknown, because that bean may need the pool first. */
  private boolean mayRunParallelCalls() {
    return Stream.of(
                HandlerBuilder.class,
                HandlerWorker.class,
                ProcessDefinition.class,
                ProcessWorker.class)
            .anyMatch(type -> beans.getBeanNamesForType(type, true, false).length > 0)
        || HandlerMethod.anySetsConcurrency(beans);
  }

  private static @Nullable Object borrow(PoolShare share, MethodInvocation call) throws Throwable {
    Permit permit = share.acquire();
    if (permit.equals(Permit.NONE)) {
      return call.proceed();
    }
    try {
      return closing(permit, (Connection) Objects.requireNonNull(call.proceed()));
    } catch (Throwable e) {
      permit.close();
      throw e;
    }
  }

  private static Object closing(Permit permit, Connection connection) {
    return Proxy.newProxyInstance(
        SharedPools.class.getClassLoader(),
        new Class<?>[] {Connection.class},
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> proxy == arguments[0];
              case "close" -> {
                try (permit) {
                  connection.close();
                }
                yield null;
              }
              default -> AopUtils.invokeJoinpointUsingReflection(connection, method, arguments);
            });
  }
}

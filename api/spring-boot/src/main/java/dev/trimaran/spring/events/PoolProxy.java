package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.worker.contention.Permit;
import dev.trimaran.events.toolkit.worker.contention.PoolShare;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Objects;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;

/**
 * Limits parallel calls to a {@link PoolShare} of one pool. Transactions, {@code JdbcTemplate} and
 * JPA have only {@code getConnection} in common, so the pool gets a proxy, which is a subclass of
 * the pool's class.
 *
 * @param started HikariCP's private field for the started pool, which Spring Boot's gauges read
 */
record PoolProxy(DataSource pool, PoolShare share, @Nullable Field started)
    implements MethodInterceptor {

  /** Returns the proxy, or null if the pool's class does not allow one. */
  static @Nullable DataSource create(DataSource pool, @Nullable ClassLoader loader) {
    // A final method would run on the proxy, whose fields are empty.
    if (NativeDetector.inNativeImage()
        || Arrays.stream(pool.getClass().getMethods())
            .anyMatch(method ->
                Modifier.isFinal(method.getModifiers())
                    && method.getDeclaringClass() != Object.class)) {
      return null;
    }
    Field started = ReflectionUtils.findField(pool.getClass(), "pool");
    var advice =
        new PoolProxy(
            pool,
            new PoolShare(pool),
            started != null && started.trySetAccessible() ? started : null);
    var factory = new ProxyFactory(pool);
    factory.setProxyTargetClass(true);
    factory.addAdvice(advice);
    try {
      var proxy = (DataSource) factory.getProxy(loader);
      advice.copyStarted(proxy);
      return proxy;
    } catch (AopConfigException e) {
      return null;
    }
  }

  /** Returns the pool behind a proxy of this class, or else the data source itself. */
  static DataSource unwrap(DataSource source) {
    return source instanceof Advised proxy
            && proxy.getAdvisorCount() == 1
            && proxy.getAdvisors()[0].getAdvice() instanceof PoolProxy advice
        ? advice.pool
        : source;
  }

  static boolean isProxy(DataSource source) {
    return !unwrap(source).getClass().equals(source.getClass());
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    if (!call.getMethod().getName().equals("getConnection")) {
      return call.proceed();
    }
    Permit permit = share.acquire();
    try {
      var connection = (Connection) Objects.requireNonNull(call.proceed());
      copyStarted(((ProxyMethodInvocation) call).getProxy());
      return permit.equals(Permit.NONE) ? connection : closing(permit, connection);
    } catch (Throwable e) {
      permit.close();
      throw e;
    }
  }

  private void copyStarted(Object proxy) {
    if (started != null && ReflectionUtils.getField(started, proxy) == null) {
      ReflectionUtils.setField(started, proxy, ReflectionUtils.getField(started, pool));
    }
  }

  private static Object closing(Permit permit, Connection connection) {
    return Proxy.newProxyInstance(
        PoolProxy.class.getClassLoader(),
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

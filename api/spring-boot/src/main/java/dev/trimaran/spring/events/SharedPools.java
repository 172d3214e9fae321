package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.worker.contention.PoolShare;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Gives each connection pool a {@link PoolProxy} if a worker may make parallel calls. */
record SharedPools(ConfigurableListableBeanFactory beans) implements BeanPostProcessor, Ordered {
  private static final System.Logger LOG = System.getLogger(SharedPools.class.getName());

  /** Precedes the post-processors that wrap a pool for tracing. */
  @Override
  public int getOrder() {
    return 0;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return bean instanceof DataSource source && mayRunParallelCalls()
        ? protect(source, name)
        : bean;
  }

  private DataSource protect(DataSource source, String name) {
    DataSource target = DataSources.targetOf(source);
    if (target != null) {
      // Inside a lazy wrapper, a call counts only once it really borrows a connection.
      ((DelegatingDataSource) source).setTargetDataSource(protect(target, name));
      return source;
    }
    DataSource pool = PoolShare.isPool(source) ? source : DataSources.hikariBehind(source);
    if (DataSources.isUnpooled(source) || (pool != null && PoolProxy.isProxy(pool))) {
      return source;
    }
    DataSource proxy = pool == null ? null : PoolProxy.create(source, beans.getBeanClassLoader());
    if (proxy == null) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The DataSource "
              + name
              + " cannot be protected from parallel workers. Keep the concurrency of the workers that"
              + " use it below its pool's size, and set trimaran.events.protect-pools=false to confirm"
              + " this.");
    }
    return proxy == null ? source : proxy;
  }

  /** The concurrency of a worker's bean is unknown if that bean may need the pool first. */
  private boolean mayRunParallelCalls() {
    return Stream.of(HandlerBuilder.class, HandlerWorker.class, ProcessWorker.class)
            .anyMatch(type -> beans.getBeanNamesForType(type, true, false).length > 0)
        || HandlerMethods.anyMayBeParallel(beans)
        || Stream.of(beans.getBeanNamesForType(ProcessDefinition.class, true, false))
            .anyMatch(this::mayBeParallel);
  }

  private boolean mayBeParallel(String process) {
    try {
      return !(beans.containsSingleton(process) || needsNoBeans(process))
          || beans.getBean(process, ProcessDefinition.class).concurrency() > 1;
    } catch (BeansException e) {
      return true; // Its method has called the method of a bean that needs the pool.
    }
  }

  /** Returns whether a bean's factory method can receive only properties. */
  private boolean needsNoBeans(String name) {
    Method factory =
        beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition bean
            ? bean.getResolvedFactoryMethod()
            : null;
    if (factory == null) {
      return false;
    }
    Class<?> owner = factory.getDeclaringClass();
    boolean hasNoState =
        owner.getSuperclass() == Object.class
            && Stream.of(owner.getDeclaredConstructors())
                .allMatch(each -> each.getParameterCount() == 0)
            && Stream.of(owner.getDeclaredFields())
                .allMatch(field -> Modifier.isStatic(field.getModifiers()));
    return (hasNoState || Modifier.isStatic(factory.getModifiers()))
        && Stream.of(factory.getParameters())
            .allMatch(each -> each.isAnnotationPresent(Value.class));
  }
}

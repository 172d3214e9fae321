package dev.trimaran.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.context.ApplicationContext;

/** An application instance that runs a {@link GeneratedService} and checks its results. */
interface ServiceInstance {
  /** The action is get, put or evict. The result must be the value of the given version. */
  record Call(String action, int number, long keySeed, long version) {
    Object key(Class<?> service) throws ReflectiveOperationException {
      return service.getMethod("key" + number, Random.class).invoke(null, new Random(keySeed));
    }
  }

  /** The fault is empty if the result is right. */
  record Reply(boolean isHit, String fault) {}

  Reply run(Call call) throws Exception;

  static ServiceInstance of(ApplicationContext context, Class<?> service) {
    Object bean = context.getBean(service);
    return call -> {
      var isHit = new AtomicBoolean(true);
      Runnable miss = () -> isHit.set(false);
      try {
        Object result =
            service
                .getMethod(call.action + call.number, Object.class, long.class, Runnable.class)
                .invoke(bean, call.key(service), call.version, miss);
        if (!call.action.equals("evict")) {
          Method value = service.getMethod("value" + call.number, long.class);
          new ResultCheck()
              .compare(value.invoke(null, call.version), value.invoke(null, call.version), result);
        }
        return new Reply(isHit.get(), "");
      } catch (InvocationTargetException e) {
        return new Reply(false, "the call threw " + e.getCause());
      } catch (AssertionError | RuntimeException e) {
        return new Reply(isHit.get(), e.toString());
      }
    };
  }
}

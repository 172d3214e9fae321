package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.client.failure.TrimaranException;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class StaleKeysTest {
  @Test
  @SuppressWarnings("unchecked")
  void closingRepeatsAFailedEviction() {
    // The background thread always fails, so only close() can evict the stale keys.
    var admitted = new AtomicReference<Thread>();
    Object cache =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {KeyValueCache.class},
            (proxy, method, arguments) -> {
              if (!Thread.currentThread().equals(admitted.get())) {
                throw TrimaranException.failed("OUTAGE", "planted", "");
              }
              return 0L;
            });
    var stale = new StaleKeys("prices", (KeyValueCache<String, ?>) cache);
    assertThatThrownBy(stale::clear).hasMessage("planted");
    admitted.set(Thread.currentThread());
    stale.close();
    assertThat(stale.contains("tea")).isFalse();
  }
}

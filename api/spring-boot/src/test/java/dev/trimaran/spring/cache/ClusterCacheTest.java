package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.failure.TrimaranException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCacheTest {
  private final List<String> calls = new ArrayList<>();

  @SuppressWarnings("unchecked")
  private ClusterCache whosePutsFail(String code) {
    Object cache =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DistributedCache.class},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              if (method.getName().equals("put")) {
                throw TrimaranException.failed(code, "planted", "");
              }
              return true;
            });
    return new ClusterCache(
        "prices",
        (DistributedCache<String, byte[]>) cache,
        (DistributedCache<String, Object>) cache,
        new ValueCodec(null),
        TrimaranCacheTest.POLICY);
  }

  @Test
  void removesThePreviousValueIfTheCacheIsFull() {
    whosePutsFail("CACHE_FULL").put("tea", 490);
    assertThat(calls).containsExactly("put", "remove");
  }

  @Test
  void reportsOtherFailures() {
    assertThatThrownBy(() -> whosePutsFail("OTHER").put("tea", 490)).hasMessage("planted");
  }
}

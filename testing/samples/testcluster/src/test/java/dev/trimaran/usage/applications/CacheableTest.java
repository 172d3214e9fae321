package dev.trimaran.usage.applications;

import static dev.trimaran.testcluster.model.FailureMode.DISCONNECT;
import static dev.trimaran.testcluster.model.FailureMode.LOADING;
import static dev.trimaran.testcluster.model.FailureMode.LOSE_REPLY;
import static dev.trimaran.testcluster.model.FailureMode.OOM;
import static dev.trimaran.testcluster.model.FailureMode.READONLY;
import static dev.trimaran.testcluster.model.FailureMode.REJECT;
import static dev.trimaran.usage.applications.Retries.retry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.TrimaranCluster;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** A Spring application caches prices, and reads from its database when Redis fails. */
@SpringBootTest(classes = CacheableTest.Application.class)
@DirtiesContext
class CacheableTest {

  private static final Map<String, Integer> DATABASE = new ConcurrentHashMap<>();

  @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

  @BeforeEach
  void startsWithTheWarmedCache(@Autowired StringRedisTemplate redis) {
    assertThat(redis.keys("*")).containsExactly("prices::tea");
  }

  @AfterEach
  void resetDatabase() {
    DATABASE.clear();
  }

  @EveryCallFails(modes = {REJECT, LOSE_REPLY, DISCONNECT, READONLY, LOADING, OOM})
  void showsAChangedPrice(@Autowired Prices prices) {
    assertThat(prices.get("tea")).isEqualTo(100);

    retry(() -> prices.set("tea", 120));

    assertThat(prices.get("tea")).isEqualTo(120);
  }

  /** The error handler also ignores a failed eviction, so the old price stays in the cache. */
  @TestPropertySource(properties = "bug=true")
  static class WithBug extends CacheableTest {}

  @Configuration
  @EnableAutoConfiguration
  @EnableCaching
  @Import(Prices.class)
  static class Application implements CachingConfigurer {

    @Value("${bug:false}")
    boolean hasBug;

    @Bean
    RedisCacheManager caches(RedisConnectionFactory connections) {
      var writer = RedisCacheWriter.create(connections, options -> options.immediateWrites());
      return RedisCacheManager.builder(writer).build();
    }

    @Bean
    ApplicationRunner warmUp(Prices prices) {
      return arguments -> prices.get("tea");
    }

    @Override
    public CacheErrorHandler errorHandler() {
      if (hasBug) {
        return new LoggingCacheErrorHandler();
      }
      return new LoggingCacheErrorHandler() {
        @Override
        public void handleCacheEvictError(RuntimeException failure, Cache cache, Object key) {
          throw failure;
        }
      };
    }
  }

  static class Prices {

    @Cacheable("prices")
    public int get(String product) {
      return DATABASE.getOrDefault(product, 100);
    }

    @CacheEvict(cacheNames = "prices", key = "#p0")
    public void set(String product, int cents) {
      DATABASE.put(product, cents);
    }
  }
}

package dev.trimaran.usage.findings;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimaran.testcluster.TrimaranCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisSessionRepository;
import org.springframework.test.annotation.DirtiesContext;

/** Libraries on Spring Data Redis and Lettuce, with Spring Boot's default settings. */
@SpringBootTest(classes = SpringLibrariesTest.Application.class)
@DirtiesContext
@Timeout(120)
class SpringLibrariesTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().nodes(2).redisWithSentinel().build();

  @Autowired RedisConnectionFactory connections;
  @Autowired StringRedisTemplate redis;

  @Configuration
  @EnableAutoConfiguration
  @EnableCaching
  @Import(Prices.class)
  static class Application {}

  static class Prices {
    private int cents = 100;

    @Cacheable("prices")
    public int get(String product) {
      return cents;
    }

    @CacheEvict(cacheNames = "prices", key = "#p0")
    public void set(String product, int newCents) {
      cents = newCents;
    }
  }

  @Test
  void shedLockSkipsAJobOnAllInstancesAfterALostReply() {
    var executions = new AtomicInteger();
    cluster.onRequest("SET").loseReply();

    runOnNewInstance(executions::incrementAndGet);
    runOnNewInstance(executions::incrementAndGet);
    assertThat(executions).hasValue(0);

    assertThat(redis.getExpire("job-lock:default:report")).isPositive();
    cluster.evict("job-lock:default:report");
    runOnNewInstance(executions::incrementAndGet);
    assertThat(executions).hasValue(1);
  }

  @Test
  void shedLockRunsAJobOnTwoInstancesAfterAFailover() {
    var overlapping = new AtomicInteger();
    runOnNewInstance(() -> {
      runOnNewInstance(overlapping::incrementAndGet);
      assertThat(overlapping).hasValue(0);
      killPrimary();
      runOnNewInstance(overlapping::incrementAndGet);
    });

    assertThat(overlapping).hasValue(1);
  }

  @Test
  void aDeletedSessionIsValidAgainAfterAFailover() {
    var sessions = sessions();
    String id = saveNewSession(sessions);
    cluster.awaitReplication();
    sessions.deleteById(id);
    assertThat(sessions.findById(id)).isNull();

    killPrimary();

    assertThat(sessions.findById(id)).isNotNull();
  }

  @Test
  void aSessionHasNoTtlAfterARejectedExpiry() {
    var sessions = sessions();
    saveNewSession(sessions);
    cluster.onRequest("PEXPIREAT").reject();

    assertThatThrownBy(() -> saveNewSession(sessions)).isInstanceOf(DataAccessException.class);

    assertThat(redis.keys("spring:session:*").stream().map(redis::getExpire))
        .hasSize(2)
        .containsOnlyOnce(-1L);
  }

  @Test
  void cacheEvictReturnsNormallyAfterARejectedDeletion(@Autowired Prices prices) {
    prices.get("tea");
    await().forever().until(() -> redis.hasKey("prices::tea"));
    var fault = cluster.onRequest("UNLINK").reject();

    prices.set("tea", 120);

    await().forever().until(fault::hasFired);
    assertThat(prices.get("tea")).isEqualTo(100);
  }

  @Test
  void immediateWritesReportARejectedDeletion() {
    var writer = RedisCacheWriter.create(connections, options -> options.immediateWrites());
    var cache = requireNonNull(RedisCacheManager.builder(writer).build().getCache("prices"));
    cluster.onAnyRequest().key("prices::tea").reject();

    assertThatThrownBy(() -> cache.evict("tea")).isInstanceOf(DataAccessException.class);
  }

  private void runOnNewInstance(Runnable job) {
    var lock = new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO);
    var executor = new DefaultLockingTaskExecutor(new RedisLockProvider(connections));
    // ShedLock is reentrant, so each instance needs its own thread.
    CompletableFuture.runAsync(
            () -> executor.executeWithLock(job, lock), Thread::startVirtualThread)
        .join();
  }

  private void killPrimary() {
    cluster.killCachePrimary();
    await()
        .forever()
        .ignoreExceptionsInstanceOf(DataAccessException.class)
        .until(() -> !redis.hasKey("probe"));
  }

  private SessionRepository<? extends Session> sessions() {
    var template = new RedisTemplate<String, Object>();
    template.setConnectionFactory(connections);
    template.setKeySerializer(RedisSerializer.string());
    template.afterPropertiesSet();
    return new RedisSessionRepository(template);
  }

  private static <S extends Session> String saveNewSession(SessionRepository<S> sessions) {
    S session = sessions.createSession();
    sessions.save(session);
    return session.getId();
  }
}

package dev.trimaran.cache.node.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.Cache;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.data.redis.cache.BatchStrategies;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.config.ConfigureNotifyKeyspaceEventsAction;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Spring Data Redis: its template, its caches, the sessions of Spring Session, and the locks of
 * Spring Integration.
 */
final class SpringIT {

  private static RunningCache cache;
  private static LettuceConnectionFactory connections;

  @BeforeAll
  static void start() throws IOException {
    cache = RunningCache.start();
    connections = new LettuceConnectionFactory("127.0.0.1", cache.port());
    connections.afterPropertiesSet();
    connections.start();
  }

  @AfterAll
  static void stop() {
    connections.destroy();
    cache.close();
  }

  @Test
  void redisTemplateSupportsAllDataTypes() {
    StringRedisTemplate template = new StringRedisTemplate(connections);
    template.opsForValue().set("t:k", "v", Duration.ofSeconds(100));
    assertThat(template.getExpire("t:k")).isBetween(90L, 100L);
    template.opsForHash().put("t:h", "f", "1");
    assertThat(template.opsForHash().increment("t:h", "f", 4)).isEqualTo(5);
    template.opsForList().rightPushAll("t:l", "a", "b");
    assertThat(template.opsForList().leftPop("t:l")).isEqualTo("a");
    template.opsForZSet().add("t:z", "m", 1.5);
    assertThat(template.opsForZSet().score("t:z", "m")).isEqualTo(1.5);
    template.opsForSet().add("t:s", "x", "y");
    assertThat(template.opsForSet().members("t:s")).containsExactlyInAnyOrder("x", "y");
    assertThat(template.keys("t:*")).hasSize(5);
  }

  @Test
  void aCacheIsClearedWithTheKeysCommand() {
    holdsAndClears(RedisCacheWriter.nonLockingRedisCacheWriter(connections), "books");
  }

  @Test
  void aLockingCacheIsClearedWithScan() {
    holdsAndClears(
        RedisCacheWriter.lockingRedisCacheWriter(connections, BatchStrategies.scan(100)), "films");
  }

  private static void holdsAndClears(RedisCacheWriter writer, String name) {
    RedisCacheManager manager =
        RedisCacheManager.builder(writer)
            .cacheDefaults(
                RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofMinutes(1)))
            .build();
    manager.afterPropertiesSet();
    Cache held = Objects.requireNonNull(manager.getCache(name));
    for (int i = 0; i < 1_000; i++) {
      held.put(i, "value " + i);
    }
    // Over Lettuce, put returns before the entry is stored.
    Await.asserted(
        () -> assertThat(new StringRedisTemplate(connections).keys(name + "::*")).hasSize(1_000));
    assertThat(held.get(7, String.class)).isEqualTo("value 7");
    assertThat(held.get("absent", () -> "loaded")).isEqualTo("loaded");
    assertThat(Objects.requireNonNull(held.putIfAbsent(7, "other")).get()).isEqualTo("value 7");
    assertThat(held.evictIfPresent(7)).isTrue();
    assertThat(held.get(7)).isNull();
    held.invalidate();
    assertThat(new StringRedisTemplate(connections).keys(name + "*")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void lockRefusesASecondLockerUntilItIsReleased(RedisLockType type) throws Exception {
    RedisLockRegistry one = locks(type);
    RedisLockRegistry other = locks(type);
    try {
      Lock first = one.obtain("a");
      Lock second = other.obtain("a");
      assertThat(first.tryLock()).isTrue();
      assertThat(second.tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
      one.renewLock("a", Duration.ofHours(1));
      assertThat(new StringRedisTemplate(connections).getExpire(type + ":a")).isGreaterThan(3_500);

      FutureTask<Boolean> waiting = new FutureTask<>(() -> second.tryLock(20, TimeUnit.SECONDS));
      Thread.ofVirtual().start(waiting);
      first.unlock();
      assertThat(waiting.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(first.tryLock()).isFalse();
    } finally {
      one.destroy();
      other.destroy();
    }
  }

  private static RedisLockRegistry locks(RedisLockType type) {
    RedisLockRegistry registry = new RedisLockRegistry(connections, type.name());
    registry.setRedisLockType(type);
    return registry;
  }

  @Test
  void sessionIsFoundByItsUserAndExpires() throws Exception {
    try (RedisConnection connection = connections.getConnection()) {
      new ConfigureNotifyKeyspaceEventsAction().configure(connection);
    }
    BlockingQueue<ApplicationEvent> events = new LinkedBlockingQueue<>();
    RedisIndexedSessionRepository sessions = sessions(events);
    RedisMessageListenerContainer listening = listening(sessions);
    try {
      RedisIndexedSessionRepository.RedisSession session = sessions.createSession();
      session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ada");
      session.setMaxInactiveInterval(Duration.ofSeconds(6));
      sessions.save(session);

      assertThat(sessions.findByPrincipalName("ada")).containsOnlyKeys(session.getId());
      assertThat(events.take()).isInstanceOf(SessionCreatedEvent.class);
      assertThat(events.take())
          .isInstanceOfSatisfying(
              SessionExpiredEvent.class,
              expired -> {
                Session gone = expired.getSession();
                assertThat(gone.getId()).isEqualTo(session.getId());
              });
      assertThat(sessions.findById(session.getId())).isNull();
    } finally {
      listening.destroy();
      sessions.destroy();
    }
  }

  private static RedisIndexedSessionRepository sessions(BlockingQueue<ApplicationEvent> events) {
    RedisTemplate<String, Object> template = new RedisTemplate<>();
    template.setKeySerializer(RedisSerializer.string());
    template.setHashKeySerializer(RedisSerializer.string());
    template.setConnectionFactory(connections);
    template.afterPropertiesSet();
    RedisIndexedSessionRepository sessions = new RedisIndexedSessionRepository(template);
    sessions.setApplicationEventPublisher(
        new ApplicationEventPublisher() {
          @Override
          public void publishEvent(Object event) {
            events.add((ApplicationEvent) event);
          }
        });
    sessions.afterPropertiesSet();
    return sessions;
  }

  private static RedisMessageListenerContainer listening(RedisIndexedSessionRepository sessions) {
    RedisMessageListenerContainer container = new RedisMessageListenerContainer();
    container.setConnectionFactory(connections);
    container.addMessageListener(sessions, new PatternTopic("__keyevent@0__:*"));
    container.addMessageListener(
        sessions, new PatternTopic(sessions.getSessionCreatedChannelPrefix() + "*"));
    container.afterPropertiesSet();
    container.start();
    return container;
  }
}

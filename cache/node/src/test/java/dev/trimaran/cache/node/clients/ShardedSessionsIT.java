package dev.trimaran.cache.node.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.cluster.RunningCluster;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisSessionRepository;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** Spring Session across the conversion of a cluster, as docs/cache/growing.md describes it. */
@Tag("slow")
final class ShardedSessionsIT {
  @AutoClose private final RunningCluster cluster = RunningCluster.start(1);

  @AutoClose
  private final Jedis operator = new Jedis("127.0.0.1", cluster.plain(1).getPort(), 60_000);

  private final List<LettuceConnectionFactory> factories = new ArrayList<>();

  ShardedSessionsIT() throws IOException {}

  @AfterEach
  void disconnect() {
    factories.forEach(LettuceConnectionFactory::destroy);
  }

  private SessionRepository<? extends Session> sessions(LettuceConnectionFactory connections) {
    factories.add(connections);
    connections.start();
    var template = new RedisTemplate<String, Object>();
    template.setConnectionFactory(connections);
    template.setKeySerializer(RedisSerializer.string());
    template.afterPropertiesSet();
    return new RedisSessionRepository(template);
  }

  /** A login changes the session's ID. Two random IDs share a slot once in 16,384 times. */
  private static <S extends Session> String logIn(SessionRepository<S> sessions) {
    S session = sessions.createSession();
    session.setAttribute("cart", "tea");
    sessions.save(session);
    for (int i = 0; i < 2; i++) {
      session.changeSessionId();
      sessions.save(session);
    }
    return session.getId();
  }

  private String shard(String option) {
    Object reply = operator.sendCommand(() -> SafeEncoder.encode("RING"), "SHARD", option);
    return SafeEncoder.encodeObject(reply).toString();
  }

  @Test
  void thePlanReportsLoginsAndTheClusterPortKeepsThemWorking() {
    var plain = sessions(new LettuceConnectionFactory("127.0.0.1", cluster.plain(2).getPort()));
    String before = logIn(plain);
    Await.until("all nodes have reported", () -> shard("PLAN").contains("obstacles, []"));
    String plan = shard("PLAN");
    assertThat(plan)
        .contains("command, RENAME, library, Lettuce", "spring.data.redis.cluster.nodes");

    var advised =
        sessions(
            new LettuceConnectionFactory(
                new RedisClusterConfiguration(
                    List.of("127.0.0.1:" + cluster.clusterPort(2).getPort()))));
    logIn(advised);
    assertThat(shard("PLAN").split("rejected")[1]).isEqualTo(plan.split("rejected")[1]);
    assertThat(shard("FORCE")).isEqualTo("OK");
    cluster.settle();

    for (String id : List.of(before, logIn(advised))) {
      Session session = Objects.requireNonNull(advised.findById(id));
      assertThat(session.<String>getAttribute("cart")).isEqualTo("tea");
      assertThat(operator.ttl("spring:session:sessions:" + id)).isPositive();
    }
    assertThatThrownBy(() -> logIn(plain))
        .rootCause()
        .hasMessageContaining("cluster port 127.0.0.1:" + cluster.clusterPort(2).getPort());
  }
}

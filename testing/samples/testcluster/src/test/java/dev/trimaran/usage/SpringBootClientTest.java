package dev.trimaran.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.TrimaranCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@DirtiesContext
@Tag("clients")
class SpringBootClientTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().nodes(3).cache().build();

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}

  @Test
  void theTemplateConnectsWithoutPropertiesAndSurvivesAFailover(
      @Autowired StringRedisTemplate redis) {
    redis.opsForValue().set("basket", "book");
    cluster.killCachePrimary();
    assertThat(ClientsTest.retry(() -> redis.opsForValue().get("basket"))).isEqualTo("book");
  }
}

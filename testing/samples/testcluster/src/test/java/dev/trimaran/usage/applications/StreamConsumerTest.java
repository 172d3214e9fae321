package dev.trimaran.usage.applications;

import static dev.trimaran.usage.applications.Retries.eventually;
import static dev.trimaran.usage.applications.Retries.retry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.TrimaranCluster;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.RecordId;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** A Spring application credits loyalty points for the orders in a Redis stream. */
@SpringBootTest(classes = StreamConsumerTest.Application.class)
@DirtiesContext
class StreamConsumerTest {

  private static final String STREAM = "orders";
  private static final String GROUP = "loyalty";
  private static final Consumer CONSUMER = Consumer.from(GROUP, "instance-1");

  @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

  @EveryCallFails
  void creditsAnOrderOnce(@Autowired Loyalty loyalty) {
    String order = UUID.randomUUID().toString();

    RecordId message = retry(() -> loyalty.submit(order, 100));

    eventually().until(() -> loyalty.hasProcessed(message));
    assertThat(cluster.withoutFaults(loyalty::points)).isEqualTo(100);
  }

  /** The consumer increments a total, so an order that is delivered twice counts twice. */
  @TestPropertySource(properties = "bug=true")
  static class WithBug extends StreamConsumerTest {}

  @Configuration
  @EnableAutoConfiguration
  @EnableScheduling
  @Import(Loyalty.class)
  static class Application {

    @Bean(initMethod = "start")
    StreamMessageListenerContainer<?, ?> listener(StringRedisTemplate redis, Loyalty loyalty) {
      redis.opsForStream().createGroup(STREAM, GROUP);
      var container = StreamMessageListenerContainer.create(redis.getRequiredConnectionFactory());
      container.register(
          StreamReadRequest.builder(StreamOffset.create(STREAM, ReadOffset.lastConsumed()))
              .cancelOnError(error -> false)
              .consumer(CONSUMER)
              .autoAcknowledge(false)
              .build(),
          loyalty::credit);
      return container;
    }
  }

  static class Loyalty {

    private final StringRedisTemplate redis;
    private final boolean hasBug;
    private final Set<RecordId> acknowledged = new HashSet<>();

    Loyalty(StringRedisTemplate redis, @Value("${bug:false}") boolean hasBug) {
      this.redis = redis;
      this.hasBug = hasBug;
    }

    RecordId submit(String order, int points) {
      return redis.opsForStream().add(STREAM, Map.of(order, Integer.toString(points)));
    }

    synchronized void credit(MapRecord<String, String, String> message) {
      // The listener and retryPending can receive the same message at the same time.
      if (acknowledged.contains(message.getId())) {
        return;
      }
      message
          .getValue()
          .forEach((order, points) -> {
            if (hasBug) {
              redis.opsForHash().increment("points", "total", Long.parseLong(points));
            } else {
              redis.opsForHash().put("points", order, points);
            }
          });
      redis.opsForStream().acknowledge(GROUP, message);
      acknowledged.add(message.getId());
    }

    @Scheduled(fixedDelay = 100)
    @SuppressWarnings("unchecked") // The offsets are generic varargs.
    void retryPending() {
      redis
          .<String, String>opsForStream()
          .read(CONSUMER, StreamOffset.fromStart(STREAM))
          .forEach(this::credit);
    }

    boolean hasProcessed(RecordId message) {
      var group = redis.opsForStream().groups(STREAM).get(0);
      return group.pendingCount() == 0 && group.lastDeliveredId().equals(message.getValue());
    }

    int points() {
      return redis.<String, String>opsForHash().values("points").stream()
          .mapToInt(Integer::parseInt)
          .sum();
    }
  }
}

package dev.trimaran.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.spring.events.TestEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs on a PostgreSQL database that each test empties. */
@SpringBootTest({
  "spring.datasource.url=${SHOP_TEST_DATABASE}",
  "trimaran.events.postgresql.disposable=true"
})
class ShopTest {
  @TestConfiguration
  static class Time {
    @Bean
    ManualClock clock() {
      return new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    }
  }

  @Autowired ManualClock clock;
  @Autowired CustomerController customers;
  @Autowired OrderController orders;
  @Autowired Rewards rewards;

  @BeforeEach
  void reset(@Autowired TestEvents events, @Autowired JdbcTemplate database) {
    events.reset();
    database.execute("TRUNCATE customers, rewarded_orders");
  }

  @Test
  void listsAnOrderAsSoonAsItIsPaid() throws InterruptedException {
    customers.register("c1", "c1@example.com");
    orders.place("7", "c1", new HttpHeaders());
    orders.addItem("7", 490, new HttpHeaders());
    orders.pay("7", new HttpHeaders());

    assertThat(summaries()).containsExactly("490 PAID");
  }

  @Test
  void cancelsOnlyTheOrderWhosePaymentIsOverdue() throws InterruptedException {
    customers.register("c1", "c1@example.com");
    orders.place("7", "c1", new HttpHeaders());
    clock.advance(Duration.ofMinutes(1));
    orders.place("8", "c1", new HttpHeaders());
    clock.advance(Duration.ofMinutes(1));

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(summaries()).containsExactly("0 CANCELED", "0 OPEN"));
  }

  @Test
  void rewardsARepeatedEventOnce() {
    customers.register("c1", "c1@example.com");
    rewards.reward(new Order.Paid("7", "c1", 490));
    rewards.reward(new Order.Paid("7", "c1", 490));

    assertThat(customers.customer("c1").getBody()).hasFieldOrPropertyWithValue("points", 4L);
  }

  private List<String> summaries() {
    return customers.orders("c1").stream().map(order -> order.cents + " " + order.status).toList();
  }
}

package dev.trimaran.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.history.HistoryEntry;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.spring.events.TestEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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

  @Autowired TestEvents events;
  @Autowired JdbcTemplate database;
  @Autowired AddressController addresses;
  @Autowired CustomerController customers;
  @Autowired OrderController orders;
  @Autowired Rewards rewards;

  @BeforeEach
  void reset() {
    events.reset();
    database.execute("TRUNCATE customers, rewarded_orders, sales_reports");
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
    events.passTime(Duration.ofMinutes(1));
    orders.place("8", "c1", new HttpHeaders());
    events.passTime(Duration.ofMinutes(1));

    assertThat(summaries()).containsExactly("0 CANCELED", "0 OPEN");
    assertThat(orders.history("7", Optional.empty()).entries())
        .extracting(HistoryEntry::type)
        .containsExactly("Canceled", "Placed");
  }

  @Test
  void reportsTheSalesOfThreeMonths() throws InterruptedException {
    customers.register("c1", "c1@example.com");
    orders.place("7", "c1", new HttpHeaders());
    orders.addItem("7", 490, new HttpHeaders());
    orders.pay("7", new HttpHeaders());
    events.passTime(Duration.ofDays(89));

    assertThat(database.queryForList("SELECT cents FROM sales_reports", Long.class))
        .containsExactly(490L, 490L, 490L);
  }

  @Test
  void erasesAnAddressFromTheReadModel() throws InterruptedException {
    addresses.add("c1", "1 Elm Street");
    events.passTime(Duration.ZERO);
    assertThat(addresses.list("c1")).containsExactly("1 Elm Street");

    addresses.erase("c1");
    events.passTime(Duration.ZERO);
    assertThat(addresses.list("c1")).isEmpty();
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

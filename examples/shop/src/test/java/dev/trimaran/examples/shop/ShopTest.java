package dev.trimaran.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.HttpHeaders;

/** Runs with an event store and a database that belong to this application context alone. */
@SpringBootTest({
  "trimaran.events.in-memory=true",
  "spring.datasource.url=jdbc:h2:mem:${random.uuid};MODE=PostgreSQL;DB_CLOSE_DELAY=-1",
  "spring.jpa.properties.hibernate.synonyms=true"
})
class ShopTest {
  @Autowired CustomerController customers;
  @Autowired OrderController orders;
  @Autowired Rewards rewards;

  @Test
  void listsAnOrderAsSoonAsItIsPaid() throws InterruptedException {
    customers.register("c1", "c1@example.com");
    orders.place("7", "c1", new HttpHeaders());
    orders.addItem("7", 490, new HttpHeaders());
    orders.pay("7", new HttpHeaders());

    assertThat(customers.orders("c1"))
        .extracting(order -> order.cents + " " + order.status)
        .containsExactly("490 PAID");
  }

  @Test
  void rewardsARepeatedEventOnce() {
    customers.register("c2", "c2@example.com");
    rewards.reward(new Order.Paid("8", "c2", 490));
    rewards.reward(new Order.Paid("8", "c2", 490));

    assertThat(customers.customer("c2").getBody()).hasFieldOrPropertyWithValue("points", 4L);
  }
}

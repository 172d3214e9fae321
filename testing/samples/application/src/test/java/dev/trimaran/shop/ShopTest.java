package dev.trimaran.shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs with an event store and a database that belong to this application context alone. */
@SpringBootTest({
  "trimaran.events.in-memory=true",
  "spring.datasource.url=jdbc:h2:mem:${random.uuid};DB_CLOSE_DELAY=-1"
})
class ShopTest {

  @Test
  void aPaidOrderIsListed(@Autowired OrderController orders) throws InterruptedException {
    orders.place("7", "tea");
    orders.pay("7");

    assertThat(orders.list()).containsExactly(new OrderController.Row("7", 490, "PAID"));
  }
}

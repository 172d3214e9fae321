package dev.trimaran.examples.shop;

import dev.trimaran.spring.events.EventHandler;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Gives a customer one point for every 100 cents. */
@Service
class Rewards {
  private final Customers customers;

  Rewards(Customers customers) {
    this.customers = customers;
  }

  /** A crash can repeat a call, so the same transaction records that the order was handled. */
  @EventHandler("rewards")
  @Transactional
  public void reward(Order.Paid paid) {
    if (customers.markRewarded(paid.order()) == 1) {
      customers.findById(paid.customer()).orElseThrow().points += paid.cents() / 100;
    }
  }
}

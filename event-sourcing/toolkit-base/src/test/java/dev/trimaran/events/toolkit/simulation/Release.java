package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.JsonEvents;

/**
 * A release of the simulated application.
 *
 * @param countsCents whether payments have version 2, which is in cents instead of euros
 */
record Release(boolean followsWaivers, boolean countsCents) {
  static final Release FIRST = new Release(false, false);

  private static final JsonEvents EUROS =
      JsonEvents.of(Shop.Event.class, Billing.Noted.class, Accounts.Event.class)
          .subject(Shop.Signed.class, Shop.Signed::order)
          .subject(Billing.Noted.class, noted -> noted.note().subject())
          .subject(Accounts.Named.class, Accounts.Named::account)
          .skippingForgotten(Billing.Noted.class)
          .skippingForgotten(Accounts.Named.class);
  private static final JsonEvents CENTS = inCents(inCents(EUROS, "Paid"), "Deposited");

  private static JsonEvents inCents(JsonEvents events, String type) {
    return events.changed(type, 1, data -> data.put("amount", 100 * data.get("amount").asInt()));
  }

  /** Decodes an event of any release. */
  static Object decode(RecordedEvent event) {
    return CENTS.read(event).getFirst();
  }

  JsonEvents events() {
    return countsCents ? CENTS : EUROS;
  }

  int amount(int euros) {
    return countsCents ? 100 * euros : euros;
  }
}

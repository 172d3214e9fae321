package org.example.shop;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Events with the kinds of components whose JSON depends on the mapper. */
sealed interface OrderEvent {

  record Placed(UUID id, Instant at, Map<String, Integer> lines, Optional<String> note)
      implements OrderEvent {}

  /** Version 1 had no currency. */
  record Priced(BigDecimal total, BigDecimal rate, double weight, Currency currency)
      implements OrderEvent {}

  record Paid(Method method, Locale language) implements OrderEvent {}

  record Scheduled(LocalDate day, ZoneId zone, ZonedDateTime slot, Duration window)
      implements OrderEvent {}

  /** Has a method that looks like a getter. */
  record Packed(List<String> parcels) implements OrderEvent {
    public boolean isEmpty() {
      return parcels.isEmpty();
    }
  }

  /** An immutable class, as Lombok generates it. The project has no {@code -parameters} flag. */
  final class Shipped implements OrderEvent {
    private final String carrier;
    private final int parcels;

    Shipped(String carrier, int parcels) {
      this.carrier = carrier;
      this.parcels = parcels;
    }

    public String getCarrier() {
      return carrier;
    }

    public int getParcels() {
      return parcels;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Shipped that
          && carrier.equals(that.carrier)
          && parcels == that.parcels;
    }

    @Override
    public int hashCode() {
      return 31 * carrier.hashCode() + parcels;
    }
  }

  sealed interface Method {
    record Card(String last4) implements Method {}

    record Invoice(int days) implements Method {}
  }
}

package dev.trimaran.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** As Lombok's {@code @Data @AllArgsConstructor} generates it. */
public final class Booking {
  private static final BigDecimal FEE = new BigDecimal("1.50");

  private String ride;
  private int seats = 1;
  private boolean isInsured = true;
  private BigDecimal fee = FEE.negate();
  private List<String> stops = new ArrayList<>(List.of("Oslo"));

  public Booking(String ride, int seats, boolean isInsured, BigDecimal fee, List<String> stops) {
    this.ride = ride;
    this.seats = seats;
    this.isInsured = isInsured;
    this.fee = fee;
    this.stops = Objects.requireNonNull(stops);
  }

  @Override
  public String toString() {
    return List.of(ride, seats, isInsured, fee, stops).toString();
  }
}

package dev.trimaran.raft.typed;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Seats whose reservations expire unless they are confirmed. */
final class Seats implements TimedMachine<Seats.Command, Boolean> {
  sealed interface Command {}

  record Reserve(String seat, String customer) implements Command {}

  record Confirm(String seat, String customer) implements Command {}

  record Expire(String seat) implements Command {}

  private static final Duration HOLD = Duration.ofSeconds(3);

  final Map<String, String> customers = new LinkedHashMap<>();

  /** Time never decreases, so the first entry expires first. */
  private final Map<String, Instant> expiries = new LinkedHashMap<>();

  @Override
  public Boolean apply(Command command, Instant now) {
    return switch (command) {
      case Reserve(String seat, String customer) when !customers.containsKey(seat) -> {
        customers.put(seat, customer);
        expiries.put(seat, now.plus(HOLD));
        yield true;
      }
      case Confirm(String seat, String customer) when customer.equals(customers.get(seat)) -> {
        expiries.remove(seat);
        yield true;
      }
      case Expire(String seat) -> {
        customers.remove(seat);
        expiries.remove(seat);
        yield true;
      }
      default -> false;
    };
  }

  @Override
  public Optional<Timer<Command>> nextTimer() {
    return expiries.entrySet().stream()
        .findFirst()
        .map(first -> new Timer<>(first.getValue(), new Expire(first.getKey())));
  }
}

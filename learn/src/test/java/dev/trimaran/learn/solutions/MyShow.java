package dev.trimaran.learn.solutions;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.learn.show.Refused;
import dev.trimaran.learn.show.ShowCommand;
import dev.trimaran.learn.show.ShowEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The seats of one show. */
public final class MyShow implements Decider<ShowCommand, MyShow.State, ShowEvent> {

  /** A reservation, and whether it still holds its seats. */
  public record Booking(int seats, boolean active) {}

  /** No seats means that the show is not open. */
  public record State(int seats, long sold, Map<String, Booking> bookings) {

    State with(String id, Booking booking) {
      Map<String, Booking> next = new HashMap<>(bookings);
      next.put(id, booking);
      return new State(seats, sold + (booking.active() ? booking.seats() : -booking.seats()), next);
    }
  }

  @Override
  public State initial() {
    return new State(0, 0, new HashMap<>());
  }

  private static void demand(boolean holds, String otherwise) {
    if (!holds) {
      throw new Refused(otherwise);
    }
  }

  @Override
  public List<ShowEvent> decide(ShowCommand command, State state) {
    demand(
        (state.seats() == 0) == (command instanceof ShowCommand.Open), "open it once, and first");
    return switch (command) {
      case ShowCommand.Open(int seats) -> {
        demand(seats > 0, "a show needs seats");
        yield List.of(new ShowEvent.Opened(seats));
      }
      case ShowCommand.Reserve(String id, int seats) -> {
        Booking known = state.bookings().get(id);
        if (known != null) {
          demand(known.seats() == seats, "that id is taken");
          yield List.of();
        }
        demand(seats > 0 && state.sold() + seats <= state.seats(), "too few seats are free");
        yield List.of(new ShowEvent.Reserved(id, seats));
      }
      case ShowCommand.Cancel(String id) -> {
        Booking known = state.bookings().get(id);
        if (known == null) {
          throw new Refused("there is no such reservation");
        }
        yield known.active() ? List.of(new ShowEvent.Cancelled(id, known.seats())) : List.of();
      }
      case ShowCommand.Resize(int seats) when seats == state.seats() -> List.of();
      case ShowCommand.Resize(int seats) -> {
        demand(seats > 0 && seats >= state.sold(), "more seats are reserved");
        yield List.of(new ShowEvent.Resized(seats));
      }
    };
  }

  @Override
  public State evolve(State state, ShowEvent event) {
    return switch (event) {
      case ShowEvent.Opened(int seats) -> new State(seats, 0, state.bookings());
      case ShowEvent.Resized(int seats) -> new State(seats, state.sold(), state.bookings());
      case ShowEvent.Reserved(String id, int seats) -> state.with(id, new Booking(seats, true));
      case ShowEvent.Cancelled(String id, int seats) -> state.with(id, new Booking(seats, false));
    };
  }
}

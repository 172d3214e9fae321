package dev.trimaran.learn.week;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.learn.show.ShowCommand;
import dev.trimaran.learn.show.ShowCommand.Cancel;
import dev.trimaran.learn.show.ShowCommand.Open;
import dev.trimaran.learn.show.ShowCommand.Reserve;
import dev.trimaran.learn.show.ShowCommand.Resize;
import dev.trimaran.learn.show.ShowEvent;
import java.util.List;
import java.util.Optional;

/**
 * The grader's reference model of the seat reservations for one show. The model computes every
 * result from the full event history.
 */
record ShowModel(List<ShowEvent> history) {

  long seats() {
    long seats = 0;
    for (ShowEvent event : history) {
      if (event instanceof ShowEvent.Opened(int size)) {
        seats = size;
      } else if (event instanceof ShowEvent.Resized(int size)) {
        seats = size;
      }
    }
    return seats;
  }

  long sold() {
    long sold = 0;
    for (ShowEvent event : history) {
      if (event instanceof ShowEvent.Reserved(var _, int seats)) {
        sold += seats;
      } else if (event instanceof ShowEvent.Cancelled(var _, int seats)) {
        sold -= seats;
      }
    }
    return sold;
  }

  /**
   * Returns the number of seats that were reserved under an ID, even if the reservation has been
   * canceled. Returns 0 for an unknown ID.
   */
  private int seatsOf(String id) {
    for (ShowEvent event : history) {
      if (event instanceof ShowEvent.Reserved reserved && reserved.id().equals(id)) {
        return reserved.seats();
      }
    }
    return 0;
  }

  /** Returns the events that a command produces, or empty if it is rejected. */
  Optional<List<ShowEvent>> outcome(ShowCommand command) {
    if (history.isEmpty() != (command instanceof Open)) {
      return Optional.empty();
    }
    return switch (command) {
      case Open(int seats) -> eventsIf(seats > 0, new ShowEvent.Opened(seats));
      case Reserve(String id, int seats) when seatsOf(id) > 0 -> eventsIf(seatsOf(id) == seats);
      case Reserve(String id, int seats) ->
          eventsIf(seats > 0 && sold() + seats <= seats(), new ShowEvent.Reserved(id, seats));
      case Cancel(String id) -> {
        var cancelled = new ShowEvent.Cancelled(id, seatsOf(id));
        yield history.contains(cancelled) ? eventsIf(true) : eventsIf(seatsOf(id) > 0, cancelled);
      }
      case Resize(int seats) when seats == seats() -> eventsIf(true);
      case Resize(int seats) ->
          eventsIf(seats > 0 && seats >= sold(), new ShowEvent.Resized(seats));
    };
  }

  /** Returns the facts that determine the {@link #outcome} of a command, for failure messages. */
  String explain(ShowCommand command) {
    if (history.isEmpty() != (command instanceof Open)) {
      return history.isEmpty() ? "the sale is not open yet" : "the sale is already open";
    }
    String occupancy = sold() + " of " + seats() + " seats are reserved";
    String minimum = "the number of seats must be at least 1";
    return switch (command) {
      case Open(int seats) -> seats < 1 ? minimum : "the sale is not open yet";
      case Reserve(String id, var _) when seatsOf(id) > 0 -> reservation(id);
      case Reserve(var _, int seats) -> seats < 1 ? minimum : occupancy;
      case Cancel(String id) -> reservation(id);
      case Resize(int seats) when seats == seats() -> "the show already has that size";
      case Resize(int seats) -> seats < 1 ? minimum : occupancy;
    };
  }

  private String reservation(String id) {
    int seats = seatsOf(id);
    if (seats == 0) {
      return "there is no reservation " + id;
    }
    boolean cancelled = history.contains(new ShowEvent.Cancelled(id, seats));
    return "the ID "
        + id
        + " was used for "
        + seats
        + (seats == 1 ? " seat" : " seats")
        + (cancelled ? " and then canceled" : "");
  }

  private static Optional<List<ShowEvent>> eventsIf(boolean allowed, ShowEvent... events) {
    return allowed ? Optional.of(List.of(events)) : Optional.empty();
  }

  /**
   * Returns a random command. The seat counts and the set of IDs are small, so that commands often
   * hit limits and reuse IDs.
   */
  static ShowCommand randomCommand(Randomness random) {
    String id = "r" + random.nextInt(8);
    return switch (random.nextInt(8)) {
      case 0 -> new Open(random.nextInt(12));
      case 1 -> new Resize(random.nextInt(12));
      case 2, 3 -> new Cancel(id);
      default -> new Reserve(id, random.nextInt(6) - 1);
    };
  }
}

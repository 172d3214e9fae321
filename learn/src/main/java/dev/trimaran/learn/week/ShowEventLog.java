package dev.trimaran.learn.week;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.learn.show.ShowCommand;
import dev.trimaran.learn.show.ShowEvent;
import dev.trimaran.learn.views.Recorded;
import java.util.ArrayList;
import java.util.List;

/**
 * Test data for weeks 11 and 12: the seat reservation events of three shows, in the order in which
 * an event store recorded them.
 */
final class ShowEventLog {

  static final List<String> SHOWS = List.of("aida", "carmen", "tosca");

  private final List<Recorded> events = new ArrayList<>();
  private final Randomness random;

  ShowEventLog(long seed) {
    random = new SeededRandomness(seed);
  }

  int size() {
    return events.size();
  }

  Recorded get(long position) {
    return events.get((int) position);
  }

  List<Recorded> page(long from, int max) {
    Checks.argument(from >= 0, "a position must not be negative");
    int first = (int) Math.min(from, size());
    return List.copyOf(events.subList(first, Math.min(size(), first + max)));
  }

  ShowEventLog add(String show, ShowEvent event) {
    events.add(new Recorded(size(), show, event));
    return this;
  }

  /** Appends {@code count} events, which are produced by random valid commands. */
  ShowEventLog appendRandomEvents(int count) {
    for (int end = size() + count; size() < end; ) {
      String show = SHOWS.get(random.nextInt(SHOWS.size()));
      ShowModel hall = hall(show, size() - 1L);
      ShowCommand command =
          hall.history().isEmpty() ? new ShowCommand.Open(9) : ShowModel.randomCommand(random);
      hall.outcome(command).orElse(List.of()).forEach(event -> add(show, event));
    }
    return this;
  }

  /** Returns the state of a show after the events up to a position. */
  ShowModel hall(String show, long position) {
    List<ShowEvent> history = new ArrayList<>();
    for (int i = 0; i <= position; i++) {
      if (events.get(i).show().equals(show)) {
        history.add(events.get(i).event());
      }
    }
    return new ShowModel(history);
  }
}

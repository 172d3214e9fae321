package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.KurrentFixture.get;
import static dev.trimaran.events.node.api.KurrentFixture.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.kurrent.dbclient.Position;
import io.kurrent.dbclient.ReadAllOptions;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.StreamState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pages backward through {@code $all} with KurrentDB's Java client. */
final class KurrentBackwardsTest extends KurrentCase {

  /**
   * A backward read excludes its start position. Otherwise, pages of one event would never advance.
   */
  @Test
  void pagingBackwardThroughTheAllStreamStopsAtTheStart() {
    get(fixture.append("s", StreamState.any(), 0, 5));
    ReadAllOptions last = ReadAllOptions.get().backwards().fromEnd().maxCount(1);
    List<ResolvedEvent> page = get(client.readAll(last)).getEvents();
    List<Integer> received = new ArrayList<>();
    while (!page.isEmpty() && received.size() < 9) {
      received.addAll(numbers(page));
      Position position = page.getLast().getPosition().orElseThrow();
      var before = ReadAllOptions.get().backwards().fromPosition(position).maxCount(1);
      page = get(client.readAll(before)).getEvents();
    }
    assertThat(received).containsExactly(4, 3, 2, 1, 0);
    assertThat(get(client.readAll(ReadAllOptions.get().backwards().fromStart())).getEvents())
        .isEmpty();
  }
}

package dev.trimaran.client.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.failure.TrimaranException;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutagesTest {
  private static final byte[] KEY = {1};
  private static final Lane WRITES = new Lane(Lane.Kind.WRITE, false);

  private final Outages outages = new Outages(new Routes());

  private static void timeOut(List<Outages.Suspect> suspects) {
    suspects.forEach(each -> each.confirm(TrimaranException.unavailable("NOREPLICAS", "")));
  }

  @Test
  void oneSlowCallAmongSuccessfulCallsIsNotAnOutage() {
    var suspects = outages.suspect(KEY, WRITES);
    outages.answered(KEY, WRITES);
    timeOut(suspects);
    assertThat(outages.confirmed()).isEmpty();
  }

  @Test
  void readsContinueDuringAWriteOutage() {
    timeOut(outages.suspect(KEY, WRITES));
    outages.check(KEY, Lane.PLAIN_READS);
    outages.answered(KEY, Lane.PLAIN_READS);
    assertThatThrownBy(() -> outages.check(KEY, WRITES)).hasMessageContaining("not sent");
    outages.answered(KEY, WRITES);
    assertThat(outages.confirmed()).isEmpty();
  }
}

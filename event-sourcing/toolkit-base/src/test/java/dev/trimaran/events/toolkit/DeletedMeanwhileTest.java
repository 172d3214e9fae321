package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Commands are decided on the current stream despite concurrent deletions and truncations. */
class DeletedMeanwhileTest {

  private static final String STREAM = "account-1";

  record Paid(int amount) {}

  record Balance(int amount) {}

  /** Returns small pages, and runs a concurrent write before a chosen read. */
  private static final class SlowLog extends ForwardingEventLog {

    int pageSize = Read.MAX_EVENTS;
    int reads;
    int interruptedRead;
    Runnable others = () -> {};

    SlowLog(EventLog log) {
      super(log);
    }

    @Override
    public Page read(Read read) {
      if (++reads == interruptedRead) {
        others.run();
      }
      return super.read(read.atMost(Math.min(pageSize, read.maxEvents())));
    }
  }

  private final MemoryEventLog log = new MemoryEventLog();
  private final EventStore others = EventStore.over(log, JsonEvents.of(Paid.class));
  private final SlowLog slow = new SlowLog(log);
  private final EventStore store = EventStore.over(slow, JsonEvents.of(Paid.class));
  private final List<Integer> decidedOn = new ArrayList<>();

  private void pay(int... amounts) {
    for (int amount : amounts) {
      others.append(STREAM, ExpectedRevision.ANY, List.of(new Paid(amount)));
    }
  }

  private void beginAnew() {
    log.delete(STREAM, ExpectedRevision.ANY);
    pay(1);
  }

  /** Pays out at most the balance. A concurrent write conflicts with the first decision. */
  private Decider<Integer, Balance, Paid> account(Runnable overtaking) {
    return Decider.of(
        new Balance(0),
        (amount, balance) -> {
          if (decidedOn.isEmpty()) {
            overtaking.run();
          }
          decidedOn.add(balance.amount());
          if (balance.amount() < amount) {
            throw new IllegalStateException("there is only " + balance.amount());
          }
          return List.of(new Paid(-amount));
        },
        (balance, event) -> new Balance(balance.amount() + event.amount()));
  }

  @Test
  void retriesACommandOnTheNewStateAfterAConcurrentDeletion() {
    pay(60, 40);

    assertThatThrownBy(() -> store.handle(STREAM, account(this::beginAnew), 50))
        .hasMessage("there is only 1");

    assertThat(decidedOn).containsExactly(100, 1);
  }

  @Test
  void retriesACommandOnTheNewStateAfterAConcurrentTruncation() {
    pay(60, 40);
    Runnable closingTheBooks =
        () -> {
          pay(7);
          log.truncate(STREAM, 2);
        };
    EventStore summarized = store.keeping(Snapshots.NONE.replayingRemainingEvents(Balance.class));

    assertThatThrownBy(() -> summarized.handle(STREAM, account(closingTheBooks), 50))
        .hasMessage("there is only 7");
  }

  @Test
  void aRetriedCommandIgnoresTheSnapshotOfADeletedStream() {
    EventStore keeping = store.keeping(Snapshots.of(Balance.class, SnapshotPolicy.EXPLICIT));
    pay(60, 40);
    assertThat(keeping.snapshot(STREAM, account(() -> {}))).isTrue();

    assertThatThrownBy(() -> keeping.handle(STREAM, account(this::beginAnew), 50))
        .hasMessage("there is only 1");
  }

  @Test
  void doesNotDeduplicateACommandAgainstADeletedStream() {
    UUID command = UUID.randomUUID();
    pay(100);
    store.handle(STREAM, account(() -> {}), 50, command);
    slow.pageSize = 2;
    slow.reads = 0;
    slow.interruptedRead = 2;
    slow.others = this::beginAnew;
    pay(8, 9);

    assertThatThrownBy(() -> store.handle(STREAM, account(() -> {}), 50, command))
        .hasMessage("there is only 1");
  }

  @Test
  void restartsAReadIfTheStreamIsRecreatedBetweenPages() {
    pay(1, 2, 3, 4, 5);
    slow.pageSize = 2;
    slow.interruptedRead = 2;
    slow.others = this::beginAnew;

    assertThat(store.state(STREAM, account(() -> {}))).isEqualTo(new Balance(1));
  }

  @Test
  void appliesAllEventsWithOneEventPerPage() {
    pay(1, 2, 3, 4, 5);
    slow.pageSize = 1;

    assertThat(store.state(STREAM, account(() -> {}))).isEqualTo(new Balance(15));
  }
}

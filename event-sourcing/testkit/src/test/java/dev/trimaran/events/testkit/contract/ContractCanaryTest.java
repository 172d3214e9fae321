package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract must fail for logs that each violate one guarantee. */
class ContractCanaryTest {

  /** A violation of the contract. */
  enum Fault {
    CONDITIONS_ARE_IGNORED,
    ONE_VIOLATION_IS_TOLD,
    REPETITIONS_ARE_NOT_TOLD,
    GUARDS_ARE_FORGOTTEN,
    READS_LAG_BEHIND,
    QUERIES_STAND_STILL,
    BACKWARDS_ENDS_AT_0,
    NOBODY_IS_WOKEN,
    NOTHING_IS_DELETED,
    NOTHING_IS_TRUNCATED
  }

  @Test
  void theInMemoryLogPassesTheContract() throws Exception {
    assertThat(broken(new MemoryEventLog())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theContractDetectsEachInjectedFault(Fault fault) throws Exception {
    assertThat(broken(new Faulty(new MemoryEventLog(), fault)))
        .hasAtLeastOneElementOfType(AssertionError.class);
  }

  /** Returns the failures of the contract's tests. */
  private static List<Throwable> broken(EventLog log) throws IllegalAccessException {
    var contract =
        new EventLogContract() {
          @Override
          public EventLog log() {
            return log;
          }
        };
    List<Throwable> failed = new ArrayList<>();
    for (Method method : EventLogContract.class.getMethods()) {
      if (!method.isAnnotationPresent(Test.class)) {
        continue;
      }
      try {
        method.setAccessible(true);
        method.invoke(contract);
      } catch (InvocationTargetException e) {
        failed.add(Objects.requireNonNull(e.getCause()));
      }
    }
    return failed;
  }

  /** A log with a fault. */
  private record Faulty(EventLog log, Fault fault) implements EventLog {

    @Override
    public AppendResult append(Append append) {
      Append asked = append;
      if (fault == Fault.CONDITIONS_ARE_IGNORED) {
        asked = new Append(append.writes(), null);
      } else if (fault == Fault.GUARDS_ARE_FORGOTTEN) {
        asked = new Append(unguarded(append.writes()), append.condition());
      }
      return switch (log.append(asked)) {
        case AppendResult.Written written when fault == Fault.REPETITIONS_ARE_NOT_TOLD ->
            new AppendResult.Written(written.revisions(), written.position(), false);
        case AppendResult.Refused refused when fault == Fault.ONE_VIOLATION_IS_TOLD ->
            new AppendResult.Refused(refused.violations().subList(0, 1));
        case AppendResult result -> result;
      };
    }

    private static List<StreamAppend> unguarded(List<StreamAppend> writes) {
      return writes.stream()
          .map(write -> write.events().isEmpty() ? Samples.any(write.stream()) : write)
          .toList();
    }

    @Override
    public AppendResult delete(String stream, ExpectedRevision expected) {
      return fault == Fault.NOTHING_IS_DELETED
          ? new AppendResult.Written(List.of(log.read(Read.stream(stream)).last()), 0, false)
          : log.delete(stream, expected);
    }

    @Override
    public void truncate(String stream, long before) {
      if (fault != Fault.NOTHING_IS_TRUNCATED) {
        log.truncate(stream, before);
      }
    }

    @Override
    public Page read(Read read) {
      Page page = log.read(read);
      boolean query = read.selection() instanceof Selection.Matching;
      if (fault == Fault.READS_LAG_BEHIND && !read.latest() && !page.events().isEmpty()) {
        int seen = page.events().size() - 1;
        return new Page(page.events().subList(0, seen), page.next(), page.end(), page.last());
      }
      if (fault == Fault.QUERIES_STAND_STILL && query && !page.end()) {
        return new Page(page.events(), read.from(), false, page.last());
      }
      if (fault == Fault.BACKWARDS_ENDS_AT_0 && page.next() < 0) {
        return new Page(page.events(), 0, page.end(), page.last());
      }
      return page;
    }

    @Override
    public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
      return fault != Fault.NOBODY_IS_WOKEN && log.awaitBeyond(position, timeout);
    }

    @Override
    public void close() {
      log.close();
    }
  }
}

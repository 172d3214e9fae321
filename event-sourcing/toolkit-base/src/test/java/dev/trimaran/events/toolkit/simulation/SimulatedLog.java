package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A log that can be unavailable, lose replies, and lose its tail. */
final class SimulatedLog {
  private record Entry(Instant time, Append append) {}

  private final Simulation world;
  private final List<Entry> entries = new ArrayList<>();
  private Instant stamp = Instant.EPOCH;
  private MemoryEventLog memory = new MemoryEventLog(() -> stamp);
  long downUntilMs;

  /** The view of the writers and the operator, which has no faults. */
  final EventLog direct =
      new ForwardingEventLog(memory) {
        @Override
        public AppendResult append(Append append) {
          stamp = world.wall();
          AppendResult result = memory.append(append);
          if (result instanceof AppendResult.Written written && !written.repeated()) {
            entries.add(new Entry(stamp, append));
          }
          return result;
        }

        @Override
        public Page read(Read read) {
          return memory.read(read);
        }
      };

  SimulatedLog(Simulation world) {
    this.world = world;
  }

  int appends() {
    return entries.size();
  }

  void loseTail(int appends) {
    entries.subList(Math.max(0, entries.size() - appends), entries.size()).clear();
    memory = new MemoryEventLog(() -> stamp);
    for (Entry entry : entries) {
      stamp = entry.time();
      memory.append(entry.append());
    }
  }

  EventLog viewOf(Instance instance) {
    int pageSize = world.random.nextBoolean() ? Read.MAX_EVENTS : 1 + world.random.nextInt(4);
    return new ForwardingEventLog(direct) {
      @Override
      public AppendResult append(Append append) {
        return request(instance, () -> direct.append(append), EventLogException.Kind.INDEFINITE);
      }

      @Override
      public Page read(Read read) {
        return request(
            instance,
            () -> direct.read(read.atMost(Math.min(pageSize, read.maxEvents()))),
            EventLogException.Kind.UNAVAILABLE);
      }
    };
  }

  private <T> T request(Instance instance, Supplier<T> request, EventLogException.Kind lost) {
    instance.faultPoint();
    if (world.nowMs < downUntilMs) {
      world.nowMs += 10;
      throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "the log is down");
    }
    T result = request.get();
    // Events are written and deadlines pass while a reply that says "no more events" is on its way.
    if (instance.kind == Shop.Kind.PROCESS
        && result instanceof Page page
        && page.next() > appends()
        && world.canNest()
        && world.injects(Simulation.Fault.LATENCY, 10)) {
      world.runFor(world.random.nextLong(Shop.LEASE_MS));
    }
    instance.faultPoint();
    if (world.injects(Simulation.Fault.LOST_REPLY, 40)) {
      throw new EventLogException(lost, "the reply was lost");
    }
    return result;
  }
}

package dev.trimaran.events.node.write;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.TextSizes;
import dev.trimaran.events.core.state.LoadedCommand;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.events.node.table.EventTable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Decides whether there is memory for a command, before it is proposed. */
public final class Admission {

  // The objects that the state machine creates while it applies a command, without their strings.
  private static final int APPLIED_WRITE_BYTES = 280;
  private static final int APPLIED_EVENT_BYTES = 80;
  private static final int APPLIED_TAG_BYTES = 16;

  private final MemoryAccount memory;
  private final EventMachine machine;

  public Admission(MemoryAccount memory, EventMachine machine) {
    this.memory = memory;
    this.machine = machine;
  }

  MemoryPool callMemory() {
    return memory.pool(Purpose.EVENT_CALLS);
  }

  /** Calls {@code propose} if the command fits. The thread must have a {@link ReadMeter}. */
  CompletableFuture<CommandResult> admit(
      EventCommand command, Supplier<CompletableFuture<CommandResult>> propose) {
    ReadMeter.reserve(applyBytes(command));
    EventTable table = machine.table();
    if (table.isDamaged()) {
      // The command could commit, but its client would not get the result in time.
      return CompletableFuture.failedFuture(table.damage().join());
    }
    return propose.get();
  }

  private static long applyBytes(EventCommand command) {
    long bytes = 0;
    for (StreamAppend write : LoadedCommand.writes(command)) {
      bytes += APPLIED_WRITE_BYTES + TextSizes.of(write.stream());
      bytes += LoadedCommand.maxRows(write) * ChangedRows.ROW_BYTES;
      boolean isMetadata = StreamNames.isMetadata(write.stream());
      String type = "";
      for (ProposedEvent event : write.events()) {
        bytes +=
            APPLIED_EVENT_BYTES
                + (event.type().equals(type) ? 0 : TextSizes.of(event.type()))
                + (event.tags().isEmpty() ? 0 : textBytes(event.tags()));
        type = event.type();
        if (isMetadata) {
          bytes += 3L * event.data().length + event.metadata().length; // also decoded as a string
        }
      }
    }
    if (command instanceof EventCommand.Append append && append.condition() != null) {
      for (EventQuery.Item item : append.condition().none().items()) {
        bytes += textBytes(item.types()) + textBytes(item.tags());
      }
    }
    return bytes;
  }

  private static long textBytes(List<String> texts) {
    long bytes = 0;
    for (String text : texts) {
      bytes += APPLIED_TAG_BYTES + TextSizes.of(text);
    }
    return bytes;
  }
}

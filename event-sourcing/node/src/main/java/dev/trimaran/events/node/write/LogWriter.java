package dev.trimaran.events.node.write;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.append.CommandLimits;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.machine.EventResult;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.DiskPriority;
import java.util.concurrent.CompletableFuture;

/** Proposes commands to the Raft group of the event store. */
public final class LogWriter implements EventWriter {

  private final RaftNode node;
  private final EventLimits limits;
  private final Admission admission;

  public LogWriter(RaftNode node, EventLimits limits, Admission admission) {
    this.node = node;
    this.limits = limits;
    this.admission = admission;
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    return write(command, priority(command));
  }

  /** Returns a writer for the events of scavenges, which a full disk rejects last. */
  public EventWriter forScavenges() {
    return command -> write(command, DiskPriority.CLEANUP);
  }

  /** Tombstones and metadata may use the disk's reserve, because a scavenge then frees more. */
  private static DiskPriority priority(EventCommand command) {
    boolean isDeletion =
        switch (command) {
          case EventCommand.Append append ->
              append.writes().stream()
                  .allMatch(
                      write -> write.events().isEmpty() || StreamNames.isMetadata(write.stream()));
          case EventCommand.Tombstone _ -> true;
          case EventCommand.Import _ -> false;
        };
    return isDeletion ? DiskPriority.DELETION : DiskPriority.NORMAL;
  }

  private CompletableFuture<CommandResult> write(EventCommand command, DiskPriority priority) {
    CommandLimits.check(command, limits);
    return WriteMemory.hold(
        admission.callMemory(),
        () -> {
          MetadataRules.check(command);
          return admission.admit(command, () -> propose(encode(command), priority));
        });
  }

  private byte[] encode(EventCommand command) {
    byte[] bytes = CommandCodec.encode(command);
    Checks.argument(
        bytes.length <= limits.appendBytes(),
        () ->
            "the append has "
                + bytes.length
                + " bytes, but appendBytes allows "
                + limits.appendBytes());
    return bytes;
  }

  private CompletableFuture<CommandResult> propose(byte[] bytes, DiskPriority priority) {
    return node.propose(bytes, priority).thenApply(result -> ((EventResult) result).result());
  }
}

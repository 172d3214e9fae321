package dev.trimaran.events.node.write;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.append.CommandLimits;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.machine.EventResult;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.OlderMemberException;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.DiskPriority;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/** Proposes commands to the Raft group of the event store. */
public final class LogWriter implements EventWriter {

  private final RaftNode node;
  private final EventLimits limits;
  private final Admission admission;
  private final IntSupplier version;
  private final IntFunction<CompletableFuture<Void>> require;

  /**
   * Creates a writer.
   *
   * @param version supplies the {@link dev.trimaran.events.core.model.CommandVersion} in which
   *     appends should currently be written
   * @param require confirms that every member reads a version
   */
  public LogWriter(
      RaftNode node,
      EventLimits limits,
      IntSupplier version,
      IntFunction<CompletableFuture<Void>> require,
      Admission admission) {
    this.admission = admission;
    this.require = require;
    this.node = node;
    this.limits = limits;
    this.version = version;
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    return write(command, CommandVersion.FIRST);
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command, int minVersion) {
    return write(command, minVersion, priority(command));
  }

  /** Returns a writer for the events of scavenges, which a full disk rejects last. */
  public EventWriter forScavenges() {
    return command -> write(command, CommandVersion.FIRST, DiskPriority.CLEANUP);
  }

  /** Tombstones and metadata may use the disk's reserve, because a scavenge then frees more. */
  private static DiskPriority priority(EventCommand command) {
    boolean isDeletion =
        switch (command) {
          case EventCommand.Append append ->
              append.writes().stream()
                  .allMatch(
                      write -> write.events().isEmpty() || StreamNames.isMetadata(write.stream()));
          case EventCommand.Tombstone ignored -> true;
          case EventCommand.Import ignored -> false;
        };
    return isDeletion ? DiskPriority.DELETION : DiskPriority.NORMAL;
  }

  private CompletableFuture<CommandResult> write(
      EventCommand command, int minVersion, DiskPriority priority) {
    CommandLimits.check(command, limits);
    return WriteMemory.hold(
        admission.callMemory(),
        () -> {
          MetadataRules.check(command);
          return admission.admit(command, () -> submit(command, minVersion, priority));
        });
  }

  private CompletableFuture<CommandResult> submit(
      EventCommand command, int minVersion, DiskPriority priority) {
    if (command instanceof EventCommand.Import) {
      byte[] bytes = encode(command, CommandVersion.IMPORT);
      return require.apply(CommandVersion.IMPORT).thenCompose(unused -> propose(bytes, priority));
    }
    int agreed = version.getAsInt();
    if (agreed < minVersion) {
      throw new OlderMemberException(minVersion);
    }
    return propose(encode(command, agreed), priority);
  }

  private byte[] encode(EventCommand command, int agreed) {
    byte[] bytes = CommandCodec.encode(command, agreed);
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

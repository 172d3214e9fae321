package dev.trimaran.events.node.vault;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.TextSizes;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts events that contain personal data before they are written. An event is encrypted if its
 * metadata names a data subject (a person) in {@code $subject}; each subject has its own key.
 * Events in system streams, whose names start with {@code $}, are not encrypted, because the node
 * itself reads them.
 *
 * <p>If an append needs a key, {@code write} blocks until it has obtained the key. Blocking keeps
 * each caller's appends in order.
 */
public final class EncryptingWriter implements EventWriter {

  /** The memory of an encrypted copy of an event, apart from its data. */
  private static final int EVENT_OVERHEAD_BYTES = 96;

  private static final int KEY_BYTES = 168;

  private final EventWriter writer;
  private final @Nullable KeySource source;
  private final MemoryPool memory;

  /** A source of the subjects' encryption keys. Each call takes a round trip between nodes. */
  interface KeySource {
    DataKey keyFor(String subject) throws IOException;

    /** Returns whether the subject's event at a position can still be decrypted. */
    default boolean canDecrypt(String subject, long position) throws IOException {
      return true;
    }
  }

  /**
   * Creates a writer.
   *
   * @param vault the key store, or null if no master key is configured. Without a key store, events
   *     that name a data subject are rejected
   * @param reader reads events without decrypting them
   */
  public EncryptingWriter(EventWriter writer, @Nullable Vault vault, EventReader reader) {
    this(
        writer,
        vault == null ? null : new StoredKeys(vault, reader.withoutPayloads()),
        reader.callMemory());
  }

  EncryptingWriter(EventWriter writer, @Nullable KeySource source, MemoryPool memory) {
    this.memory = memory;
    this.writer = writer;
    this.source = source;
  }

  private record StoredKeys(Vault vault, EventReader reader) implements KeySource {
    @Override
    public DataKey keyFor(String subject) throws IOException {
      return vault.keyFor(subject);
    }

    @Override
    public boolean canDecrypt(String subject, long position) throws IOException {
      for (RecordedEvent event : reader.readAll(position, Direction.FORWARDS, 1, 1).events()) {
        byte[] data = event.event().data();
        if (event.position() == position && Envelope.isSealed(data)) {
          return vault.find(subject, Envelope.key(data)) != null;
        }
      }
      return false;
    }
  }

  /**
   * Rejects a snapshot whose subject was erased after its events had been read, because a new key
   * would keep it readable. This runs after the key was chosen, so any later erasure deletes that
   * key.
   */
  private void checkSource(ProposedEvent event) throws IOException {
    long position = SubjectDocument.derivedFrom(event.metadata());
    if (position >= 0
        && !requireNonNull(source)
            .canDecrypt(requireNonNull(SubjectDocument.subject(event.metadata())), position)) {
      throw new IllegalArgumentException("the event is derived from data that has been erased");
    }
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    return WriteMemory.hold(memory, () -> encryptAndWrite(command));
  }

  private CompletableFuture<CommandResult> encryptAndWrite(EventCommand command) {
    try {
      return writer.write(
          switch (command) {
            case EventCommand.Append append -> encrypt(append);
            case EventCommand.Import imported -> encrypt(imported);
            case EventCommand.Tombstone _ -> command;
          });
    } catch (CompletionException e) {
      return CompletableFuture.failedFuture(e.getCause() == null ? e : e.getCause());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private EventCommand.Import encrypt(EventCommand.Import command) throws IOException {
    Map<String, DataKey> keys = new HashMap<>();
    List<ImportedEvent> events = new ArrayList<>(command.events().size());
    for (ImportedEvent imported : command.events()) {
      boolean system = imported.stream().startsWith("$");
      events.add(system ? imported : imported.with(encrypt(imported.event(), keys)));
    }
    return new EventCommand.Import(command.created(), events);
  }

  private EventCommand.Append encrypt(EventCommand.Append append) throws IOException {
    Map<String, DataKey> keys = new HashMap<>();
    List<StreamAppend> writes = null;
    for (int i = 0; i < append.writes().size(); i++) {
      StreamAppend original = append.writes().get(i);
      StreamAppend encrypted =
          original.stream().startsWith("$") ? original : encrypt(original, keys);
      if (encrypted != original) {
        writes = writes == null ? new ArrayList<>(append.writes()) : writes;
        writes.set(i, encrypted);
      }
    }
    return writes == null
        ? append
        : new EventCommand.Append(append.created(), writes, append.condition());
  }

  private StreamAppend encrypt(StreamAppend append, Map<String, DataKey> keys) throws IOException {
    List<ProposedEvent> events = null;
    for (int i = 0; i < append.events().size(); i++) {
      ProposedEvent event = append.events().get(i);
      ProposedEvent encrypted = encrypt(event, keys);
      if (encrypted != event) {
        checkSource(event);
        events = events == null ? new ArrayList<>(append.events()) : events;
        events.set(i, encrypted);
      }
    }
    return events == null ? append : new StreamAppend(append.stream(), append.expected(), events);
  }

  private DataKey key(String subject) throws IOException {
    KeySource keys = source;
    if (keys == null) {
      throw new IllegalArgumentException(
          "the event's metadata has a $subject, but this event store has no master key for"
              + " encryption; start its nodes with --events-master-key-file,"
              + " or give an embedded store a master key file");
    }
    return keys.keyFor(subject);
  }

  /** Returns the encrypted event, or the same instance if the event names no subject. */
  private ProposedEvent encrypt(ProposedEvent event, Map<String, DataKey> keys) throws IOException {
    String subject = SubjectDocument.subject(event.metadata());
    if (subject == null) {
      return event;
    }
    ReadMeter.reserve(EVENT_OVERHEAD_BYTES + HeapSizes.ofArray(event.data().length));
    DataKey key = keys.get(subject);
    if (key == null) {
      ReadMeter.reserve(KEY_BYTES + TextSizes.of(subject));
      key = key(subject);
      keys.put(subject, key);
    }
    byte[] data = Envelope.seal(key, subject, event.id(), event.data());
    return new ProposedEvent(
        event.id(), event.type(), event.contentType(), data, event.metadata(), event.tags());
  }
}

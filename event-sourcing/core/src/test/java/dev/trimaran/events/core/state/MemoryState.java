package dev.trimaran.events.core.state;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.NameHash;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.stream.Scavenges;
import dev.trimaran.events.core.stream.Streams;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowKey;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A state whose whole table consists of changed rows. */
final class MemoryState implements Streams<RuntimeException> {

  final EventState core;
  private ChangedRows rows = new ChangedRows();

  MemoryState(NameHash hash, int deduplicationEvents, Set<PlantedBug> bugs) {
    core = new EventState(new RowKeys(hash, 16), deduplicationEvents, bugs);
  }

  MemoryState(NameHash hash, int deduplicationEvents) {
    this(hash, deduplicationEvents, Set.of());
  }

  CommandResult apply(EventCommand command, int version, EventSink sink) {
    return core.apply(LoadedCommand.load(command, keys(), rows), version, rows, sink);
  }

  StreamState state(String stream) {
    return head(stream).state();
  }

  StreamMetadata metadata(String stream) {
    return head(stream).metadata();
  }

  CheckpointPiece checkpoint() {
    return core.checkpoint().withLength().then(rows.checkpoint());
  }

  void restore(ByteBuffer checkpoint) throws DecodeException {
    var in = new Decoder(checkpoint);
    core.restore(in.bytes());
    rows = ChangedRows.restore(in);
  }

  @Override
  public RowKeys keys() {
    return core.keys();
  }

  @Override
  public Scavenges scavenges() {
    return core.scavenges();
  }

  @Override
  public @Nullable Row seek(RowKey key, Direction direction) {
    return rows.seek(key, direction);
  }
}

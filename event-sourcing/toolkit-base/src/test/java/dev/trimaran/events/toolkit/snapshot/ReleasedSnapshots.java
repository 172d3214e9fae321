package dev.trimaran.events.toolkit.snapshot;

import static java.util.Objects.requireNonNull;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Stores the snapshots of one stream in the format of release 0.5.0, which has no metadata. */
public record ReleasedSnapshots(EventLog log, Snapshots settings, String stream, Object initial) {
  public static final int MAX_IDS = KnownCommands.MAX_IDS;

  /** The low halves of the event IDs that a snapshot lists, and whether the list is complete. */
  public record Listed(List<Long> ids, boolean isComplete) {}

  /** Saves a snapshot that lists the previous snapshot's event IDs, followed by the given IDs. */
  public void save(Snapshot<?> snapshot, List<UUID> added) {
    Listed old = listed();
    List<Long> ids = new ArrayList<>(old.ids());
    added.forEach(id -> ids.add(id.getLeastSignificantBits()));
    var saved =
        new StoredSnapshot.Saved(
            PlainJson.MAPPER.valueToTree(snapshot.state()),
            snapshot.revision(),
            snapshot.event(),
            snapshot.position(),
            KnownCommands.encode(ids.subList(Math.max(0, ids.size() - MAX_IDS), ids.size())),
            old.isComplete() && ids.size() <= MAX_IDS,
            StoredSnapshot.FORMAT);
    String name = StoredSnapshot.streamOf(key(), stream);
    var event =
        new ProposedEvent(
            StoredSnapshot.idOf(name + snapshot.event()),
            StoredSnapshot.TYPE,
            ContentType.JSON,
            PlainJson.MAPPER.writeValueAsBytes(saved),
            new byte[0],
            List.of(StoredSnapshot.tagOf(stream)));
    log.append(Append.to(name, ExpectedRevision.ANY, List.of(event)));
    log.append(Append.limit(name, 1));
  }

  /** Returns the list of the newest snapshot, or an empty list if there is no snapshot. */
  public Listed listed() {
    Page page = log.read(StoredSnapshot.readNewest(key(), stream));
    if (StoredSnapshot.newest(log, stream, page) instanceof StoredSnapshot newest) {
      StoredSnapshot.Saved saved = requireNonNull(newest.saved());
      return new Listed(KnownCommands.decode(saved.commands()), saved.all());
    }
    return new Listed(List.of(), true);
  }

  private String key() {
    return requireNonNull(settings.of(initial)).key();
  }
}

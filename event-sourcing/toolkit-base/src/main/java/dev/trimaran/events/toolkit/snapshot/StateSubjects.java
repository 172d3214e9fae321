package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.Subject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The data subjects in a state. Erasing any of them must also erase the state's snapshot. */
final class StateSubjects {

  /** The content of a snapshot, and the writes that must be in the snapshot's append. */
  record Erasable(byte[] data, byte[] metadata, List<StreamAppend> writes) {}

  /**
   * The position from which each subject's data was first read. Any erasure since has erased it.
   */
  private final Map<String, Long> sources = new TreeMap<>();

  /** The intact key of the snapshot from which the state comes. */
  private @Nullable SplitKey key;

  void inherit(StoredSnapshot snapshot) {
    applied(snapshot.event());
    if (snapshot.splitKey() != null) {
      sources.putAll(snapshot.splitKey().subjects());
      key = snapshot.saved() == null ? null : snapshot.splitKey();
    }
  }

  void applied(RecordedEvent event) {
    String subject = areTooMany() ? null : Subject.of(event);
    if (subject != null) {
      sources.putIfAbsent(subject, event.position());
    }
  }

  boolean areTooMany() {
    return sources.size() > SplitKey.MAX_SUBJECTS;
  }

  boolean areSeveral() {
    return sources.size() > 1;
  }

  Erasable protect(byte[] data, SideStream shares, long position) {
    if (sources.isEmpty()) {
      return new Erasable(data, new byte[0], List.of());
    }
    if (!areSeveral()) {
      var only = sources.entrySet().iterator().next();
      byte[] metadata = SubjectMetadata.derived(Subject.metadata(only.getKey()), only.getValue());
      return new Erasable(data, metadata, List.of());
    }
    // If a subject has been erased since the key was read, the new snapshot is erased from the
    // start.
    if (key != null && key.subjects().equals(sources)) {
      return new Erasable(key.encrypt(data), new byte[0], List.of());
    }
    SideStream.Batch batch = shares.newBatch();
    byte[] encrypted = SplitKey.create(batch, sources, position).encrypt(data);
    return new Erasable(encrypted, new byte[0], List.of(batch.write()));
  }
}

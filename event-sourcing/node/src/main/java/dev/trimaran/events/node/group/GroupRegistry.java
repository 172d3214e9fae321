package dev.trimaran.events.node.group;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The definitions of all consumer groups. They are stored together in the last event of {@code
 * $persistentSubscriptionConfig}. A change succeeds only if no other node has written to that
 * stream since this node last read or wrote it.
 */
final class GroupRegistry {

  private static final Logger LOG = LoggerFactory.getLogger(GroupRegistry.class);

  static final String STREAM = "$persistentSubscriptionConfig";
  private static final String TYPE = "$PersistentConfig";

  /** How many checkpoints of a group are kept. */
  private static final int RETAINED_CHECKPOINTS = 2;

  /** How many lists of all groups are kept, as in KurrentDB. */
  private static final int RETAINED_LISTS = 2;

  private final GroupContext context;
  private final Map<String, GroupDefinition> definitions = new TreeMap<>();
  private ExpectedRevision expectedRevision;
  private boolean inDoubt;

  GroupRegistry(GroupContext context) throws IOException {
    this.context = context;
    // Read the revision first, so that a later change by another node is not overwritten.
    this.expectedRevision = context.expected(STREAM);
    Optional<RecordedEvent> last = StoredGroup.last(STREAM, context.reader());
    if (last.isPresent()) {
      for (GroupDefinition stored : GroupDocuments.definitions(last.get().event().data())) {
        definitions.put(stored.key().id(), stored);
      }
    }
  }

  Collection<GroupDefinition> all() {
    return definitions.values();
  }

  boolean has(GroupKey key) {
    return definitions.containsKey(key.id());
  }

  /** Returns the definition of a group, which must exist. */
  GroupDefinition get(GroupKey key) throws GroupException {
    GroupDefinition definition = definitions.get(key.id());
    if (definition == null) {
      throw new GroupException(
          GroupException.Reason.DOES_NOT_EXIST,
          key,
          "there is no group " + key.name() + " on " + key.stream());
    }
    return definition;
  }

  /**
   * Returns whether the outcome of the last write is unknown. If so, the registry must be reloaded.
   */
  boolean isInDoubt() {
    return inDoubt;
  }

  /**
   * Returns whether these definitions are still the latest in the log. A delayed write from a
   * former leader can supersede them.
   */
  boolean isCurrent() {
    try {
      return expectedRevision.equals(context.expected(STREAM));
    } catch (IOException e) {
      return false; // Reloading reports the failure.
    }
  }

  /** Adds a group. */
  void create(GroupDefinition definition) throws GroupException {
    GroupKey key = definition.key();
    Map<String, GroupDefinition> changed = new TreeMap<>(definitions);
    changed.put(key.id(), definition);
    // Hide any events that a deleted group with the same name left in these streams.
    long checkpoints = nextRevision(key, key.checkpointStream());
    long parked = nextRevision(key, key.parkedStream());
    write(
        key,
        changed,
        List.of(
            metadata(
                key.checkpointStream(),
                GroupDocuments.checkpointStreamMetadata(RETAINED_CHECKPOINTS, checkpoints)),
            metadata(key.parkedStream(), GroupDocuments.truncatedBefore(parked))));
  }

  private long nextRevision(GroupKey key, String stream) throws GroupException {
    try {
      return context.reader().state(stream).revision() + 1;
    } catch (IOException e) {
      throw new GroupException(
          GroupException.Reason.NOT_READY, key, String.valueOf(e.getMessage()));
    }
  }

  /** Replaces a group's settings. */
  void update(GroupDefinition definition) throws GroupException {
    Map<String, GroupDefinition> changed = new TreeMap<>(definitions);
    changed.put(definition.key().id(), definition);
    write(definition.key(), changed, List.of());
  }

  /** Removes a group. */
  void delete(GroupKey key) throws GroupException {
    Map<String, GroupDefinition> changed = new TreeMap<>(definitions);
    changed.remove(key.id());
    byte[] deletedMetadata = GroupDocuments.truncatedBefore(StreamMetadata.DELETED);
    write(
        key,
        changed,
        List.of(
            metadata(key.checkpointStream(), deletedMetadata),
            metadata(key.parkedStream(), deletedMetadata)));
  }

  private StreamAppend metadata(String stream, byte[] document) {
    return new StreamAppend(
        StreamNames.metadataOf(stream),
        ExpectedRevision.ANY,
        List.of(context.json(StreamMetadata.EVENT_TYPE, document, new byte[0])));
  }

  private void write(
      GroupKey key, Map<String, GroupDefinition> changed, List<StreamAppend> additional)
      throws GroupException {
    List<StreamAppend> writes = new ArrayList<>();
    byte[] document = GroupDocuments.configuration(changed.values());
    writes.add(
        new StreamAppend(
            STREAM, expectedRevision, List.of(context.json(TYPE, document, new byte[0]))));
    writes.addAll(additional);
    CommandResult result;
    try {
      result = context.writer().write(context.append(writes)).join();

    } catch (CompletionException | IllegalArgumentException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      inDoubt = cause instanceof RaftException raft && !raft.definite();
      // A leader change or a full disk is unrelated to the group, so the client may retry.
      boolean retryable =
          cause instanceof RaftException raft
              && raft.definite()
              && raft.reason() != RaftException.Reason.TOO_LARGE;
      throw new GroupException(
          retryable ? GroupException.Reason.NOT_READY : GroupException.Reason.FAILED,
          key,
          String.valueOf(cause.getMessage()));
    }
    if (!(result instanceof CommandResult.Written written)) {
      inDoubt = true;
      throw new GroupException(
          GroupException.Reason.NOT_READY, key, "another node changed the groups; try again");
    }
    expectedRevision = ExpectedRevision.exactly(written.written().getFirst().last());
    definitions.clear();
    definitions.putAll(changed);
    discardOldLists();
  }

  /**
   * Limits the length of the stream, so that a scavenge can remove the outdated lists. If this
   * fails, the next change or the next leader tries again.
   */
  void discardOldLists() {
    try {
      EventReader reader = context.reader();
      if (reader.state(STREAM).revision() >= RETAINED_LISTS
          && reader.metadata(STREAM).maxCount() == 0) {
        StreamAppend limit =
            new Truncation(reader, context.randomness()).toMaxCount(STREAM, RETAINED_LISTS);
        context.writer().write(context.append(List.of(limit))).join();
      }
    } catch (IOException | CompletionException | IllegalArgumentException e) {
      LOG.debug("could not set the $maxCount of {}", STREAM, e);
    }
  }
}

package dev.trimaran.events.node.scavenge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.LinkReader.Link;
import dev.trimaran.events.node.model.LinkTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the history of this node's scavenges (cleanups of deleted events) in the streams that
 * KurrentDB's tools read. History events go to {@code $scavenges-<id>}, and links to those events
 * go to {@code $scavenges}. This class runs on the scavenger's event loop. If a history event
 * cannot be written after many attempts, it is dropped. This is safe because the store does not
 * depend on the history.
 */
public final class ScavengeHistory {

  private static final Logger LOG = LoggerFactory.getLogger(ScavengeHistory.class);
  private static final String HISTORY_STREAM = "$scavenges";
  private static final int MAX_ATTEMPTS = 100;
  private static final long RETRY_NANOS = 1_000_000_000;

  /** A pending event. Its id stays the same across retries. */
  private record PendingEvent(EventId scavengeId, String type, EventId id, byte[] data) {}

  private final EventWriter writer;
  private final Heads heads;
  private final Clock clock;
  private final NodeId node;
  private final String endpoint;
  private final Deque<PendingEvent> waiting = new ArrayDeque<>();

  /**
   * The outcomes of the attempts to write the first event in {@link #waiting}; true means success.
   */
  private final Queue<Boolean> outcomes = new ConcurrentLinkedQueue<>();

  private boolean writing;
  private int attempts;
  private long notBefore = Long.MIN_VALUE;

  /**
   * Creates the history writer.
   *
   * @param endpoint the node's address
   */
  public ScavengeHistory(
      EventWriter writer, Heads heads, Clock clock, NodeId node, String endpoint) {
    this.writer = writer;
    this.heads = heads;
    this.clock = clock;
    this.node = node;
    this.endpoint = endpoint;
  }

  void recordStart(EventId scavengeId) {
    note(scavengeId, "$scavengeStarted", new LinkedHashMap<>());
  }

  /**
   * Records the end of a scavenge.
   *
   * @param result the outcome, using KurrentDB's names
   */
  void recordEnd(ScavengeProgress progress, String result) {
    Map<String, Object> extraFields = new LinkedHashMap<>();
    extraFields.put("result", result);
    extraFields.put("error", null);
    extraFields.put("timeTaken", formatTimeSpan(Duration.ofNanos(progress.nanos())));
    extraFields.put("spaceSaved", progress.saved());
    note(progress.scavengeId(), "$scavengeCompleted", extraFields);
  }

  private void note(EventId scavengeId, String type, Map<String, Object> extraFields) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("scavengeId", Scavenger.text(scavengeId));
    data.put("nodeEndpoint", endpoint);
    data.putAll(extraFields);
    long lowBits = SeededRandomness.mix(scavengeId.low() ^ node.value() << 8 ^ type.length());
    waiting.add(
        new PendingEvent(
            scavengeId,
            type,
            new EventId(scavengeId.high(), lowBits),
            JsonMapper.shared().writeValueAsString(data).getBytes(UTF_8)));
  }

  /**
   * Writes the pending events one at a time.
   *
   * @param wake called on any thread when a write has completed
   * @return the time of the next poll, as for {@link Poller#poll}
   */
  long poll(long now, Runnable wake) {
    for (Boolean written = outcomes.poll(); written != null; written = outcomes.poll()) {
      writing = false;
      attempts++;
      if (written || attempts == MAX_ATTEMPTS) {
        PendingEvent note = waiting.remove();
        attempts = 0;
        if (!written) {
          LOG.warn(
              "dropped the {} event of scavenge {} because it could not be written",
              note.type,
              Scavenger.text(note.scavengeId));
        }
      } else {
        notBefore = now + RETRY_NANOS;
      }
    }
    if (writing || waiting.isEmpty()) {
      return Poller.IDLE;
    }
    if (now < notBefore) {
      return notBefore;
    }
    EventCommand command;
    try {
      command = command(waiting.element());
    } catch (IOException e) {
      return now + RETRY_NANOS; // The table is being repaired.
    }
    writing = true;
    writer
        .write(command)
        .whenComplete((result, failure) -> {
          outcomes.add(failure == null && result instanceof CommandResult.Written);
          wake.run();
        });
    return Poller.IDLE;
  }

  /**
   * Builds the command that writes a history event and a link to it. The link contains the revision
   * that the event is expected to receive, so the append must fail if another event takes that
   * revision first.
   */
  private EventCommand command(PendingEvent note) throws IOException {
    String stream = HISTORY_STREAM + "-" + Scavenger.text(note.scavengeId);
    long last = heads.head(stream).state().revision();
    var link = new LinkTarget(stream, last + 1);
    return new EventCommand.Append(
        clock.currentTimeMillis(),
        List.of(
            new StreamAppend(
                stream,
                last < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last),
                List.of(event(note.id, note.type, note.data))),
            new StreamAppend(
                HISTORY_STREAM,
                ExpectedRevision.ANY,
                List.of(event(note.id, Link.TYPE, link.encode())))),
        null);
  }

  private static ProposedEvent event(EventId id, String type, byte[] data) {
    return new ProposedEvent(id, type, ContentType.JSON, data, new byte[0], List.of());
  }

  /** Formats a duration like a .NET {@code TimeSpan}, in hours, minutes and seconds. */
  private static String formatTimeSpan(Duration time) {
    return String.format(
        Locale.ROOT,
        "%02d:%02d:%02d.%07d",
        time.toHours(),
        time.toMinutesPart(),
        time.toSecondsPart(),
        time.toNanosPart() / 100);
  }
}

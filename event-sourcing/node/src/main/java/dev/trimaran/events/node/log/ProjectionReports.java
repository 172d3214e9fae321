package dev.trimaran.events.node.log;

import dev.trimaran.base.port.Clock;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.node.model.EventReader;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Holds the latest status report from each client-side projection that reports to this node.
 * Reports are kept only in memory and are not replicated, because storing them as events would fill
 * a log that is never compacted. This class is thread-safe.
 */
public final class ProjectionReports {

  /** The maximum number of projections. Reports from additional projections are rejected. */
  static final int MAX_PROJECTIONS = 1_000;

  /** How long a report is kept. */
  static final Duration RETENTION = Duration.ofMinutes(1);

  /** A scavenge may have removed the events at a reported position. */
  private static final int MAX_SEARCHED_EVENTS = 64;

  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,99}");

  /**
   * The status that a projection reported.
   *
   * @param state {@code running}, {@code failing} or {@code stopped}
   * @param position the next position in {@code $all} that the projection will handle, or -1 if
   *     unknown
   * @param quarantined the number of streams whose events the projection currently skips
   * @param atMs the arrival time of the report, in milliseconds since 1970
   */
  public record Report(String name, String state, long position, long quarantined, long atMs) {

    /**
     * Returns how long the event at the position had waited when the report arrived, or nothing if
     * that is unknown. The current time would add the interval between reports. May read the disk.
     */
    public OptionalLong lagMs(EventReader reader) {
      if (position < 0 || !reader.isReady()) {
        return OptionalLong.empty();
      }
      if (position >= reader.nextPosition()) {
        return OptionalLong.of(0);
      }
      try {
        return reader
            .withoutPayloads()
            .readAll(position, Direction.FORWARDS, MAX_SEARCHED_EVENTS, 1)
            .events()
            .stream()
            .mapToLong(event -> Math.max(0, atMs - event.created()))
            .findFirst();
      } catch (IOException e) {
        return OptionalLong.empty();
      }
    }
  }

  private record StoredReport(Report report, long sinceNanos) {}

  private final Clock clock;
  private final Map<String, StoredReport> latest = new TreeMap<>();

  public ProjectionReports(Clock clock) {
    this.clock = clock;
  }

  /** Returns the reports received in the last minute, sorted by name. */
  public synchronized List<Report> all() {
    removeExpired();
    return latest.values().stream().map(StoredReport::report).toList();
  }

  /**
   * Stores a report, replacing the projection's previous report.
   *
   * @throws io.grpc.StatusRuntimeException if the report is invalid or there are too many
   *     projections
   */
  synchronized void add(ReportProjectionRequest request) {
    check(request);
    if (!latest.containsKey(request.getName())) {
      removeExpired();
      if (latest.size() >= MAX_PROJECTIONS) {
        throw Status.RESOURCE_EXHAUSTED
            .withDescription(
                "this node already tracks the maximum of "
                    + MAX_PROJECTIONS
                    + " projections; try another node")
            .asRuntimeException();
      }
    }
    var report =
        new Report(
            request.getName(),
            request.getState().name().toLowerCase(Locale.ROOT),
            request.getPosition(),
            request.getQuarantined(),
            clock.currentTimeMillis());
    latest.put(report.name(), new StoredReport(report, clock.nanoTime()));
  }

  private static void check(ReportProjectionRequest request) {
    require(
        NAME.matcher(request.getName()).matches(),
        "a projection name must be a letter followed by up to 99 letters, digits, '_', '.' or '-'");
    require(
        request.getState() != ReportProjectionRequest.State.UNRECOGNIZED,
        "the projection state must be running, failing or stopped");
    require(
        request.getPosition() >= -1 && request.getQuarantined() >= 0,
        "the position must be -1 or greater, and the number of quarantined streams must not be"
            + " negative");
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw Status.INVALID_ARGUMENT.withDescription(rule).asRuntimeException();
    }
  }

  private void removeExpired() {
    long now = clock.nanoTime();
    latest.values().removeIf(stored -> now - stored.sinceNanos() >= RETENTION.toNanos());
  }
}

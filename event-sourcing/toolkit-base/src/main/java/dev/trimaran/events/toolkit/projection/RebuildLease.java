package dev.trimaran.events.toolkit.projection;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a projection's <em>builder</em>, the one process that fills a new generation. It is
 * a row in {@code trimaran_notes}. As with the owner's lease, correctness depends only on the epoch
 * in the generation's checkpoints, which a successor replaces before it continues the work.
 */
final class RebuildLease {
  private static final String ROW = " WHERE projection = ? AND kind = 'rebuild'";

  /**
   * A stored lease.
   *
   * @param definition identifies the parts of the builder's definition that can be compared
   * @param generation the generation that the builder has created, or 0
   * @param position the lowest checkpoint of that generation, or 0
   */
  record Builder(
      long epoch, int version, String definition, long untilMs, int generation, long position) {}

  private final ProjectionContext context;
  private final Projection projection;
  private final String definition;
  private long epoch;
  private Instant renewal = Instant.MIN;

  RebuildLease(ProjectionContext context, Projection projection) {
    this.context = context;
    this.projection = projection;
    List<String> types = projection.types(context.events());
    var conversions = new TreeMap<>(context.events().conversions());
    conversions.keySet().retainAll(types);
    String text =
        List.of(projection.schema(), projection.sql().text(), types, conversions).toString();
    this.definition = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Returns the builder for which this process must wait, or null if it may claim the lease. */
  @Nullable Builder blocker() throws SQLException {
    Builder builder = context.database().<@Nullable Builder>read(this::find);
    return isBlocking(builder) ? builder : null;
  }

  /** The work on an older version would be discarded anyway, so its builder is canceled. */
  private boolean isBlocking(@Nullable Builder builder) {
    return builder != null
        && context.registry().isLive("rebuild of " + projection.name(), builder.untilMs())
        && builder.version() >= projection.version();
  }

  private @Nullable Builder find(Connection db) throws SQLException {
    List<Builder> found =
        Database.query(
            db,
            """
            SELECT n.event_position, n.stream, n.since_ms, MIN(c.generation), MIN(c.next_position)
            FROM trimaran_notes n LEFT JOIN trimaran_checkpoints c
              ON c.projection = n.projection AND c.epoch = n.event_position
            WHERE n.projection = ? AND n.kind = 'rebuild'
            GROUP BY n.event_position, n.stream, n.since_ms\
            """,
            row -> {
              String[] words = row.getString(2).split(" ", -1);
              return new Builder(
                  row.getLong(1),
                  Integer.parseInt(words[0]),
                  words[1],
                  row.getLong(3),
                  row.getInt(4),
                  row.getLong(5));
            },
            projection.name());
    return found.isEmpty() ? null : found.getFirst();
  }

  /**
   * Claims the lease for replacing a generation.
   *
   * @return the generation to continue, which is 0 if a new one must be created, or null if another
   *     builder has been faster
   */
  @Nullable Ownership claim(Ownership current) throws SQLException {
    epoch = ThreadLocalRandom.current().nextLong(Long.MIN_VALUE, 0);
    renewal = context.registry().nextRenewal();
    return context.database().<@Nullable Ownership>transaction(db -> claim(db, current));
  }

  private @Nullable Ownership claim(Connection db, Ownership current) throws SQLException {
    String name = projection.name();
    ProjectionRegistry.lock(db, name);
    Builder previous = find(db);
    if (isBlocking(previous) || !TableGenerations.isCurrent(db, current)) {
      return null;
    }
    Database.update(db, "DELETE FROM trimaran_notes" + ROW, name);
    Database.update(
        db,
        "INSERT INTO trimaran_notes VALUES (?, 'rebuild', ?, ?, ?)",
        name,
        epoch,
        projection.version() + " " + definition,
        expiryMs());
    var next = new Ownership(name, 0, projection.version(), epoch);
    if (previous == null || !canContinue(previous, current)) {
      return next;
    }
    Ownership continued = next.withGeneration(previous.generation());
    ProjectionRegistry.fence(db, continued);
    return continued;
  }

  /**
   * A rebuild that keeps the version repairs the tables, such as after a fix or an erasure. It must
   * not inherit rows that were written before it was requested.
   */
  private boolean canContinue(Builder previous, Ownership current) {
    return projection.version() > current.version()
        && previous.version() == projection.version()
        && previous.definition().equals(definition)
        && previous.generation() > current.generation()
        && previous.position() > 0;
  }

  boolean isDue() {
    return context.registry().isDue(renewal);
  }

  /** Renews the lease. Returns false if another builder has taken it, or a reset has deleted it. */
  boolean renew() throws SQLException {
    renewal = context.registry().nextRenewal();
    String sql = "UPDATE trimaran_notes SET since_ms = ?" + ROW + " AND event_position = ?";
    return context
        .database()
        .transaction(db -> Database.update(db, sql, expiryMs(), projection.name(), epoch) > 0);
  }

  void release() throws SQLException {
    String sql = "DELETE FROM trimaran_notes" + ROW + " AND event_position = ?";
    context.database().transaction(db -> Database.update(db, sql, projection.name(), epoch));
  }

  private long expiryMs() {
    return context.registry().nowMs() + context.options().lease().toMillis();
  }
}

package dev.trimaran.cache.core.server;

import java.util.List;
import java.util.Map;

/**
 * A point-in-time copy of the {@code INFO} statistics that are exported as metrics. The copy may be
 * read from other threads. The metrics code uses this class instead of running {@code INFO},
 * because running that command would inflate the client and command counts, and in a cluster would
 * query all nodes.
 *
 * @param fields the values by {@code INFO} field name; a status field is 1 for {@code ok} and 0 for
 *     {@code err}
 * @param commands the statistics of the commands that clients have sent
 * @param databases the statistics of database 0 and of every other database that has keys
 * @param latency the number of executed commands, by upper bound of their duration in microseconds
 */
public record ServerFigures(
    Map<String, Long> fields,
    List<OfCommand> commands,
    List<OfDatabase> databases,
    Map<Long, Long> latency) {

  /** The statistics of a node that has just started. */
  public static final ServerFigures NONE = new ServerFigures(Map.of(), List.of(), List.of());

  /** Creates statistics without a latency histogram. */
  public ServerFigures(
      Map<String, Long> fields, List<OfCommand> commands, List<OfDatabase> databases) {
    this(fields, commands, databases, Map.of());
  }

  /** A line of {@code INFO commandstats}. */
  public record OfCommand(String name, long calls, long micros, long rejected, long failed) {}

  /** A line of {@code INFO keyspace}. */
  public record OfDatabase(int number, long keys, long expiring) {}
}

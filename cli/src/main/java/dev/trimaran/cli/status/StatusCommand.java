package dev.trimaran.cli.status;

import dev.trimaran.cli.connection.ClusterOptions;
import dev.trimaran.cli.connection.Selection;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.operations.connection.kv.EndpointStatus;
import dev.trimaran.operations.text.ByteSize;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.StatusResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran status}. */
@Command(
    name = "status",
    description = {
      "Shows the status of each node.",
      "Prints each node's name and version, and the leader, term, log index and size of the"
          + " key-value store. For a cluster started with 'trimaran up', also prints the"
          + " status of the cache and the event store.",
      "With --endpoints, only the given nodes are queried, and the other members are"
          + " listed. The exit code is 0 if at least one node responds.",
      "A cache node's key count includes its replicas. HOLDS counts the shards that the"
          + " node stores, and PRIMARY OF counts the shards for which it is the primary. In"
          + " JSON, 'caches' lists all cache nodes, 'cache' is the first node that responded,"
          + " and 'ring' is the health of the cache cluster."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran status",
      "  trimaran status --endpoints 127.0.0.1:2379 --watch"
    })
public final class StatusCommand extends ConsoleCommand implements IExitCodeGenerator {

  private static final long WATCH_INTERVAL_MILLIS = 1000;

  @Mixin private final ClusterOptions connection = new ClusterOptions();

  @Option(names = "--watch", description = "Print the status every second until you press Ctrl-C.")
  boolean watch;

  private ExitCode exit = ExitCode.OK;

  @Override
  public void run() throws InterruptedException {
    boolean hasEvents = !connection.selection().localAddresses(Service.EVENTS).isEmpty();
    connection.select(
        true, hasEvents, !connection.selection().localAddresses(Service.CACHE).isEmpty());
    Selection cache = connection.cache(null).local();
    Credentials events =
        hasEvents ? connection.events(null).local().config().credentials() : Credentials.NONE;
    exit = report(cache, events);
    while (watch && !console().out().checkError()) {
      Thread.sleep(WATCH_INTERVAL_MILLIS);
      console().out().println();
      report(cache, events);
    }
  }

  /** Returns the exit code of the first report, which has already printed its errors. */
  @Override
  public int getExitCode() {
    return exit.number();
  }

  /** Prints the status once, and returns the exit code for it. */
  private ExitCode report(Selection cacheNodes, Credentials eventCredentials) {
    Map<String, EndpointStatus> reports =
        EndpointStatus.ofEach(connection.connect().clientConfig(), connection.credentials());
    OtherMembers others = addOtherMembers(reports);
    CacheStatusReport cache =
        CacheStatusReport.of(connection.selection().localAddresses(Service.CACHE), cacheNodes);
    EventStatusReport events =
        EventStatusReport.of(
            connection.selection().localAddresses(Service.EVENTS),
            eventCredentials,
            connection.timeout());
    Map<String, String> versions = versions(reports);
    Map<String, Object> data = data(reports, others, versions);
    cache.describe(data);
    if (!events.isEmpty()) {
      data.put("events", events.data());
    }
    if (!others.members().isEmpty()) {
      data.put("other_members", others.data());
    }
    output()
        .result(
            data,
            out -> {
              table(reports, others, versions).print(out);
              cache.print(out);
              if (!events.isEmpty()) {
                events.print(out);
              }
            });
    if (!others.members().isEmpty()) {
      output().info(others.line());
    }
    events.failures().values().forEach(output()::error);
    boolean hasResponse =
        reports.values().stream().anyMatch(EndpointStatus.Answer.class::isInstance);
    cache.errors().forEach(error -> output().error(error, hasResponse));
    return printFailures(reports, hasResponse);
  }

  /** Returns Trimaran's version for each endpoint that reports it. */
  private Map<String, String> versions(Map<String, EndpointStatus> reports) {
    Map<String, String> versions = new HashMap<>();
    reports.forEach((endpoint, report) -> {
      if (report instanceof EndpointStatus.Answer) {
        NodeVersion.of(endpoint, connection.credentials(), connection.timeout())
            .ifPresent(version -> versions.put(endpoint, version));
      }
    });
    return versions;
  }

  private ExitCode printFailures(Map<String, EndpointStatus> reports, boolean hasResponse) {
    boolean isDenied = false;
    for (Map.Entry<String, EndpointStatus> report : reports.entrySet()) {
      if (report.getValue() instanceof EndpointStatus.NoAnswer(KvException reason)) {
        TrimaranException error = connection.connect().error(reason, List.of(report.getKey()));
        Optional<String> checks =
            FailedChecks.of(report.getKey(), connection.credentials(), reason);
        String message =
            error instanceof TrimaranException.Unreachable unreachable && unreachable.isTls()
                ? error.message()
                : report.getKey() + ": " + checks.orElse(RequestErrors.reason(reason));
        String hint =
            checks.isPresent()
                ? "check that a majority of the members is running, and see the node's log"
                : error.hint();
        output().error(Failures.reword(error, message, hint), hasResponse);
        isDenied |= error instanceof Denied;
      }
    }
    if (hasResponse) {
      return ExitCode.OK;
    }
    return isDenied ? ExitCode.DENIED : ExitCode.UNREACHABLE;
  }

  /**
   * Looks for cluster members that are missing from {@code reports}. If the CLI is using a local
   * cluster or the default endpoint, this method queries those members and adds their status to
   * {@code reports}. If the user specified endpoints, it does not query them.
   *
   * @return the members that were not queried
   */
  private OtherMembers addOtherMembers(Map<String, EndpointStatus> reports) {
    OtherMembers others;
    try {
      others = OtherMembers.of(reports, connection.credentials(), connection.timeout());
    } catch (KvException e) {
      output()
          .error(
              TrimaranException.failed(
                  "NO_MEMBER_LIST",
                  "the cluster may have more members; its member list is not available: "
                      + e.text(),
                  "trimaran member list"));
      return OtherMembers.NONE;
    }
    if (connection.hasExplicitEndpoints() || others.addresses().isEmpty()) {
      return others;
    }
    reports.putAll(
        EndpointStatus.ofEach(
            KvClientConfig.of(others.addresses()).withTimeout(connection.timeout()),
            connection.credentials()));
    return others.withoutAddress();
  }

  private static Map<String, Object> data(
      Map<String, EndpointStatus> reports, OtherMembers members, Map<String, String> versions) {
    List<Map<String, Object>> nodes = new ArrayList<>();
    reports.forEach((endpoint, report) -> {
      Map<String, Object> node = new LinkedHashMap<>();
      node.put("endpoint", endpoint);
      members.name(endpoint, report).ifPresent(name -> node.put("name", name));
      if (versions.containsKey(endpoint)) {
        node.put("trimaran_version", versions.get(endpoint));
      }
      switch (report) {
        case EndpointStatus.Answer answer -> describe(node, answer);
        case EndpointStatus.NoAnswer(KvException reason) ->
            node.put("unreachable", RequestErrors.reason(reason));
      }
      nodes.add(node);
    });
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("nodes", nodes);
    return data;
  }

  private static void describe(Map<String, Object> node, EndpointStatus.Answer answer) {
    StatusResponse status = answer.status();
    node.put("id", Long.toHexString(answer.member()));
    node.put("version", status.getVersion());
    node.put("db_size_bytes", status.getDbSize());
    node.put("is_leader", answer.isLeader());
    node.put("is_learner", status.getIsLearner());
    node.put("raft_term", status.getRaftTerm());
    node.put("raft_index", status.getRaftIndex());
    node.put("raft_applied_index", status.getRaftAppliedIndex());
    node.put("errors", status.getErrorsList());
  }

  private static String leaderColumn(EndpointStatus.Answer answer) {
    if (answer.isLeader()) {
      return "yes";
    }
    return answer.status().getIsLearner() ? "learner" : "no";
  }

  private static Table table(
      Map<String, EndpointStatus> reports, OtherMembers members, Map<String, String> versions) {
    Table table =
        new Table(
            "ENDPOINT",
            "NAME",
            "ID",
            "VERSION",
            "DB SIZE",
            "LEADER",
            "TERM",
            "INDEX",
            "APPLIED",
            "ERRORS");
    reports.forEach((endpoint, report) -> {
      String name = members.name(endpoint, report).orElse("-");
      switch (report) {
        case EndpointStatus.Answer answer ->
            table.row(
                endpoint,
                name,
                Long.toHexString(answer.member()),
                versions.getOrDefault(endpoint, "etcd API " + answer.status().getVersion()),
                ByteSize.text(answer.status().getDbSize()),
                leaderColumn(answer),
                answer.status().getRaftTerm(),
                answer.status().getRaftIndex(),
                answer.status().getRaftAppliedIndex(),
                String.join("; ", answer.status().getErrorsList()));
        case EndpointStatus.NoAnswer(KvException reason) -> {
          String error = reason.kind() == KvException.Kind.DENIED ? "denied" : "unreachable";
          table.row(endpoint, name, "-", "-", "-", "-", "-", "-", "-", error);
        }
      }
    });
    return table;
  }
}

package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.operations.connection.events.EventClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran sub list}. */
@Command(
    name = "list",
    description = "Lists the consumer groups and their progress.",
    footer = {"", "Example:", "  trimaran sub list"})
final class SubscriptionListCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();

  @Override
  public void run() {
    List<SubscriptionInfo> groups =
        connection.connect().executeOnLeader(SubscriptionListCommand::list);
    output()
        .result(
            Map.of("groups", groups.stream().map(SubscriptionListCommand::data).toList()),
            out -> print(out, groups));
  }

  private static List<SubscriptionInfo> list(EventClient client) {
    var all = ListReq.Options.newBuilder().setListAllSubscriptions(Empty.getDefaultInstance());
    try {
      return client
          .groups()
          .list(ListReq.newBuilder().setOptions(all).build())
          .getSubscriptionsList();
    } catch (StatusRuntimeException e) {
      if (CallFailure.kind(e).equals("persistent-subscription-does-not-exist")
          && e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }

  private static Map<String, Object> data(SubscriptionInfo group) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("stream", group.getEventSource());
    data.put("group", group.getGroupName());
    data.put("status", group.getStatus());
    data.put("consumers", group.getConnectionsCount());
    data.put("checkpoint", group.getLastCheckpointedEventPosition());
    data.put("known", group.getLastKnownEventPosition());
    data.put("in_flight", group.getTotalInFlightMessages());
    data.put("parked", group.getParkedMessageCount());
    return data;
  }

  private static void print(PrintStream out, List<SubscriptionInfo> groups) {
    var table =
        new Table("STREAM", "GROUP", "STATUS", "CONSUMERS", "CHECKPOINT", "IN FLIGHT", "PARKED");
    for (SubscriptionInfo group : groups) {
      table.row(
          group.getEventSource(),
          group.getGroupName(),
          group.getStatus(),
          group.getConnectionsCount(),
          group.getLastCheckpointedEventPosition(),
          group.getTotalInFlightMessages(),
          group.getParkedMessageCount());
    }
    table.print(out);
  }
}

package dev.trimaran.chaos.process.cluster;

import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.gossip.MemberInfo;
import dev.trimaran.events.client.shared.Empty;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Queries the event store of a single server, given as {@code host:port}. */
public final class EventProbe {

  private static final int GOSSIP_TIMEOUT_MILLIS = 1_000;

  private EventProbe() {}

  /**
   * Returns the addresses of the live nodes that are in the given state according to the server's
   * gossip. The list is empty if the server does not respond.
   */
  public static List<String> nodesIn(
      MemberInfo.VNodeState state, String endpoint, Connector connector) {
    ManagedChannel channel = connector.grpc(endpoint).build();
    try {
      return GossipGrpc.newBlockingStub(channel)
          .withDeadlineAfter(GOSSIP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
          .read(Empty.getDefaultInstance())
          .getMembersList()
          .stream()
          .filter(member -> member.getIsAlive() && member.getState() == state)
          .map(MemberInfo::getHttpEndPoint)
          .map(address -> address.getAddress() + ":" + address.getPort())
          .toList();
    } catch (StatusRuntimeException e) {
      return List.of();
    } finally {
      channel.shutdownNow();
    }
  }

  static boolean isReady(Node node) {
    return node.connector().httpStatus(node.member().events(), "/health/ready")
        == HttpURLConnection.HTTP_NO_CONTENT;
  }
}

package dev.trimaran.chaos.process.cluster;

import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.gossip.MemberInfo;
import dev.trimaran.events.client.shared.Empty;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Queries the event store of a single server, given as {@code host:port}. */
public final class EventProbe {

  private static final int GOSSIP_TIMEOUT_MILLIS = 1_000;
  private static final int READY_TIMEOUT_MILLIS = 2_000;

  private EventProbe() {}

  /** Opens a gRPC channel to the server. */
  public static ManagedChannel open(String endpoint) {
    return NettyChannelBuilder.forTarget("dns:///" + endpoint).usePlaintext().build();
  }

  /**
   * Returns the addresses of the live nodes that are in the given state according to the server's
   * gossip. The list is empty if the server does not respond.
   */
  public static List<String> nodesIn(MemberInfo.VNodeState state, String endpoint) {
    ManagedChannel channel = open(endpoint);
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
    } catch (StatusRuntimeException _) {
      return List.of();
    } finally {
      channel.shutdownNow();
    }
  }

  static boolean isReady(String endpoint) {
    try {
      var url = URI.create("http://" + endpoint + "/health/ready").toURL();
      var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(READY_TIMEOUT_MILLIS);
      connection.setReadTimeout(READY_TIMEOUT_MILLIS);
      try {
        return connection.getResponseCode() == HttpURLConnection.HTTP_NO_CONTENT;
      } finally {
        connection.disconnect();
      }
    } catch (IOException _) {
      return false; // The server is not listening yet.
    }
  }
}

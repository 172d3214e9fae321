package dev.trimaran.admin.connection.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Sends a request over gRPC when the JSON gateway cannot be used. */
final class GrpcFallback {

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private GrpcFallback() {}

  static EtcdMessage call(
      KvClientConfig config, Credentials credentials, EtcdCall call, EtcdMessage request) {
    try (KvClient client = ClientConfigs.kvClient(config, credentials)) {
      Message response = KvClient.join(start(client, call, request));
      return EtcdMessage.read(PRINTER.print(response).getBytes(UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException("cannot convert a message to or from JSON", e);
    }
  }

  private static CompletableFuture<? extends Message> start(
      KvClient client, EtcdCall call, EtcdMessage request) throws IOException {
    return switch (call) {
      case RANGE -> client.range(parse(request, RangeRequest.newBuilder()).build());
      case PUT -> client.put(parse(request, PutRequest.newBuilder()).build());
      case DELETE -> client.delete(parse(request, DeleteRangeRequest.newBuilder()).build());
      case TXN -> client.txn(parse(request, TxnRequest.newBuilder()).build());
      case COMPACT -> client.compact(parse(request, CompactionRequest.newBuilder()).build());
      case LEASE_GRANT -> client.leaseGrant(parse(request, LeaseGrantRequest.newBuilder()).build());
      case LEASE_REVOKE ->
          client.leaseRevoke(parse(request, LeaseRevokeRequest.newBuilder()).build());
      case LEASE_TIME_TO_LIVE ->
          client.leaseTimeToLive(parse(request, LeaseTimeToLiveRequest.newBuilder()).build());
      case LEASES -> client.leases();
      case KEEP_ALIVE -> client.keepAlive(request.number("ID"));
      case MEMBERS -> client.members();
      case STATUS -> client.status();
      case AUTHENTICATE -> throw new IllegalArgumentException("KvClient logs in automatically");
    };
  }

  private static <B extends Message.Builder> B parse(EtcdMessage request, B into)
      throws IOException {
    JsonFormat.parser().merge(new String(request.write(), UTF_8), into);
    return into;
  }
}

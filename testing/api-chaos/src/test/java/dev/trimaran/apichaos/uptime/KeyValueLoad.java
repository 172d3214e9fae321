package dev.trimaran.apichaos.uptime;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.operations.connection.kv.KvConnection;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.Watch;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * The requests of etcd's clients, over gRPC and the JSON gateway.
 *
 * @param valueBytes the size of a value that is overwritten, which fills the Raft log
 */
record KeyValueLoad(Target target, int valueBytes) implements Workload {

  @Override
  public void run(long id) throws Exception {
    try (KvClient client = new KvConnection(target.config(Port.CLIENT, "root")).open()) {
      long lease = client.leaseGrant(ttl(30)).get().getID();
      watch(client, KvClient.bytes("kv/" + id), lease);
      client.keepAlive(lease).get();
      client.put("kv/large", "v".repeat(valueBytes)).get();
      client.get("kv/" + id).get();
      client.members().get();
      client.status().get();
      try (var http = new Http(target)) {
        recipes(http, id, lease);
        users(http, id);
      }
      client.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()).get();
      long expiring = client.leaseGrant(ttl(1)).get().getID();
      client.put(put(KvClient.bytes("kv/expiring/" + id), expiring)).get();
    }
  }

  /** Discards the history, whose size depends on the time since the last compaction. */
  static void compact(Target target) throws IOException, InterruptedException {
    try (var http = new Http(target)) {
      JsonNode put = http.call("kv/put", "{'key':'%s'}".formatted(Http.base64("kv/large")));
      http.call(
          "kv/compaction", "{'revision':%s,'physical':true}".formatted(put.at("/header/revision")));
    }
  }

  private static LeaseGrantRequest ttl(int seconds) {
    return LeaseGrantRequest.newBuilder().setTTL(seconds).build();
  }

  private static PutRequest put(ByteString key, long lease) {
    return PutRequest.newBuilder().setKey(key).setLease(lease).build();
  }

  /** Cancels one watch, and leaves the other open until the connection closes. */
  private static void watch(KvClient client, ByteString key, long lease) throws Exception {
    var operation = RequestOp.newBuilder().setRequestPut(put(key, lease));
    long revision =
        client
            .txn(TxnRequest.newBuilder().addSuccess(operation).build())
            .get()
            .getHeader()
            .getRevision();
    for (boolean isCanceled : List.of(true, false)) {
      var delivered = new CompletableFuture<Boolean>();
      Watch watch =
          client.watch(
              WatchCreateRequest.newBuilder().setKey(key).setStartRevision(revision).build(),
              new WatchListener() {
                @Override
                public void response(WatchResponse response) {
                  if (response.getEventsCount() > 0) {
                    delivered.complete(true);
                  }
                }

                @Override
                public void ended(KvException reason) {
                  delivered.completeExceptionally(reason);
                }
              });
      delivered.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (isCanceled) {
        watch.close();
      }
    }
  }

  private static void recipes(Http http, long id, long lease)
      throws IOException, InterruptedException {
    String name = "'name':'%s'".formatted(Http.base64("kv/lock/" + id));
    JsonNode lock = http.call("lock/lock", "{%s,'lease':'%s'}".formatted(name, lease));
    http.call("lock/unlock", "{'key':%s}".formatted(lock.get("key")));
    JsonNode leader = http.call("election/campaign", "{%s,'lease':'%s'}".formatted(name, lease));
    http.call("election/resign", "{'leader':%s}".formatted(leader.get("leader")));
    http.abandonCall("watch", "{'create_request':{'key':'%s'}}".formatted(Http.base64("kv/" + id)));
  }

  private static void users(Http http, long id) throws IOException, InterruptedException {
    http.call("auth/user/add", "{'name':'user-%s','password':'password'}".formatted(id));
    http.call("auth/user/delete", "{'name':'user-%s'}".formatted(id));
  }
}

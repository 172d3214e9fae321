package dev.trimaran.server.memory.etcd;

import static dev.trimaran.server.memory.etcd.StoreData.VALUE;
import static dev.trimaran.server.memory.etcd.StoreData.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.election.CampaignRequest;
import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.election.LeaderKey;
import dev.trimaran.raft.client.election.LeaderRequest;
import dev.trimaran.raft.client.election.ProclaimRequest;
import dev.trimaran.raft.client.election.ResignRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseLeasesRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.client.lock.UnlockRequest;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.testsupport.Soak;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The recipes for leases, locks and elections. */
record SessionRecipes(Transport via, StoreData data) {

  private static final String OWN = "session/";
  private static final long LEASE = 1_000_000;
  private static final int LEASED_KEYS = 8_000;
  private static final int LEASES = Soak.size(50, 2000);

  List<Recipe> all() {
    return List.of(
        via.recipe(
            "many leases",
            this::manyLeases,
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrpc.getLeaseLeasesMethod()),
        via.recipe(
                "lease with many keys",
                client -> listKeys(),
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseGrpc.getLeaseRevokeMethod())
            .before(() -> {
              grant(LEASE);
              data.putTiny(OWN, LEASED_KEYS, LEASE);
            })
            .after(this::cleanUp),
        via.recipe("flood of renewals", client -> renew(), LeaseGrpc.getLeaseKeepAliveMethod())
            .before(() -> grant(LEASE))
            .after(this::cleanUp),
        via.recipe(
                "waiters for a lock with a long name",
                this::lock,
                LockGrpc.getLockMethod(),
                LockGrpc.getUnlockMethod())
            .withClients(24)
            .after(() -> data.remove(OWN)),
        via.recipe(
                "election with many observers",
                client -> elect(),
                ElectionGrpc.getCampaignMethod(),
                ElectionGrpc.getProclaimMethod(),
                ElectionGrpc.getObserveMethod(),
                ElectionGrpc.getLeaderMethod(),
                ElectionGrpc.getResignMethod())
            .withClients(0)
            .before(() -> grant(LEASE))
            .after(this::cleanUp));
  }

  private void grant(long id) {
    via.call(
        LeaseGrpc.getLeaseGrantMethod(),
        LeaseGrantRequest.newBuilder().setID(id).setTTL(3600).build());
  }

  private void revoke(long id) {
    via.call(LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.newBuilder().setID(id).build());
  }

  private void cleanUp() {
    revoke(LEASE);
    assertThat(data.count(OWN)).isZero();
    data.remove(OWN);
  }

  private void manyLeases(int client) {
    long first = LEASE + (long) client * LEASES;
    LongStream.range(first, first + LEASES).forEach(this::grant);
    assertThat(
            via.call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                .getLeasesCount())
        .isGreaterThanOrEqualTo(LEASES);
    LongStream.range(first, first + LEASES).forEach(this::revoke);
  }

  private void listKeys() {
    var request = LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build();
    assertThat(via.call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getKeysCount())
        .isEqualTo(LEASED_KEYS);
  }

  /** Over plain frames, each renewal is a separate call with its own final status. */
  private void renew() {
    int count = via.name().equals(Transport.GRPC) ? Soak.size(1500, 50_000) : 100;
    try (var renewals =
        via.open(
            LeaseGrpc.getLeaseKeepAliveMethod(),
            LeaseKeepAliveRequest.newBuilder().setID(LEASE).build(),
            count)) {
      assertThat(
              Stream.generate(renewals::poll)
                  .filter(Objects::nonNull)
                  .limit(count)
                  .allMatch(renewal -> renewal.getTTL() == 3600))
          .isTrue();
    }
  }

  private void lock(int client) {
    grant(LEASE + client);
    try {
      var request =
          LockRequest.newBuilder()
              .setName(bytes(OWN + "n".repeat(50_000)))
              .setLease(LEASE + client)
              .build();
      ByteString key = via.call(LockGrpc.getLockMethod(), request).getKey();
      via.call(LockGrpc.getUnlockMethod(), UnlockRequest.newBuilder().setKey(key).build());
    } catch (StatusRuntimeException e) {
      assertThat(client).isPositive();
      assertThat(e.getMessage()).containsAnyOf("too many requests", "memory");
    } finally {
      revoke(LEASE + client);
    }
  }

  private void elect() {
    var election = LeaderRequest.newBuilder().setName(bytes(OWN)).build();
    LeaderKey leader =
        via.call(
                ElectionGrpc.getCampaignMethod(),
                CampaignRequest.newBuilder().setName(bytes(OWN)).setLease(LEASE).build())
            .getLeader();
    var observers =
        Stream.generate(() -> via.open(ElectionGrpc.getObserveMethod(), election))
            .limit(Soak.size(150, 500))
            .toList();
    observers.forEach(Transport.Call::next);
    via.call(
        ElectionGrpc.getProclaimMethod(),
        ProclaimRequest.newBuilder().setLeader(leader).setValue(VALUE).build());
    Concurrently.forEach(
        observers,
        observer -> {
          try (observer) {
            assertThat(observer.next().getKv().getValue().size()).isEqualTo(VALUE.size());
          }
        });
    assertThat(via.call(ElectionGrpc.getLeaderMethod(), election).getKv().getValue().size())
        .isEqualTo(VALUE.size());
    via.call(ElectionGrpc.getResignMethod(), ResignRequest.newBuilder().setLeader(leader).build());
  }
}

package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.hosting.Release;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.ListMembersRequest;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.client.members.MembersGrpc.MembersBlockingStub;
import dev.trimaran.raft.client.members.PromoteMemberRequest;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC member service on each of the ports that serve it. */
@Tag("slow")
class MemberServiceTest {

  private static final ListMembersRequest LIST =
      ListMembersRequest.newBuilder().setLinearizable(true).build();

  @TempDir private Path directory = Path.of("");

  private final List<String> addresses =
      FreePorts.pick(6).stream().map(port -> "127.0.0.1:" + port).toList();
  private final String client = addresses.get(0);
  private final String events = addresses.get(1);
  private final String unused = addresses.get(2);
  private final List<ManagedChannel> channels = new ArrayList<>();

  @AfterEach
  void disconnect() {
    channels.forEach(ManagedChannel::shutdownNow);
  }

  private RunningRoles start(String... flags) throws IOException {
    List<String> words = new ArrayList<>(List.of(flags));
    words.add("--listen-client=" + client);
    words.addAll(List.of("--listen-peer=" + addresses.get(3), "--election-timeout-ms=500"));
    return startReady(single(directory, Map.of(), words));
  }

  private MembersBlockingStub at(String address) {
    channels.add(NettyChannelBuilder.forTarget(address).usePlaintext().build());
    return MembersGrpc.newBlockingStub(channels.getLast());
  }

  private static AddMemberRequest add(String name, String address) {
    return AddMemberRequest.newBuilder().setName(name).addPeerAddresses(address).build();
  }

  private static RemoveMemberRequest remove(String member) {
    return RemoveMemberRequest.newBuilder().setMember(member).build();
  }

  private static void assertRejected(ThrowingCallable call, String... message) {
    assertThatThrownBy(call).hasMessageContainingAll(message);
  }

  @Test
  void bothStoresServeTheListAndTheEventStoreRequiresAnAdministrator() throws Exception {
    try (RunningRoles _ =
        start("--roles=kv,events", "--events-listen=" + events, "--events-authentication=on")) {
      MembersBlockingStub open = at(client);
      assertRejected(() -> open.add(add("", unused)), "INVALID_ARGUMENT", "no name");
      assertRejected(() -> open.add(add("n2", client)), "INVALID_ARGUMENT", "client address of n1");
      assertRejected(() -> open.add(add("n2", "https://" + unused)), "INVALID_ARGUMENT", "TLS");
      assertRejected(() -> open.add(add("n1", unused)), "ALREADY_EXISTS");
      assertRejected(() -> open.remove(remove("n1,n9")), "NOT_FOUND", "the members are n1");
      assertRejected(() -> open.remove(remove("n1")), "FAILED_PRECONDITION");
      var promoteVoter = PromoteMemberRequest.newBuilder().setMember("n1").build();
      assertRejected(() -> open.promote(promoteVoter), "FAILED_PRECONDITION", "already a voter");
      assertRejected(() -> at(events).add(add("n2", unused)), "PERMISSION_DENIED");
      assertThat(open.list(LIST).getMembersList())
          .extracting(ClusterMember::getRelease)
          .containsExactly(Release.version());

      Metadata admin = new Metadata();
      admin.put(
          Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
          "Basic " + Base64.getEncoder().encodeToString("admin:changeit".getBytes(UTF_8)));
      ClusterMember added =
          at(events)
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(admin))
              .add(add("n2", "http://" + unused + "/"))
              .getMember();
      assertThat(added.getState()).isEqualTo(MemberState.JOINING);
      assertThat(added.getPeerUrlsList()).containsExactly("http://" + unused);
      assertThat(open.remove(remove(Long.toHexString(added.getId()))).getMember().getState())
          .isIn(MemberState.LEAVING, MemberState.REMOVED);

      String learner = "{\"peerURLs\":[\"http://" + unused + "\"],\"isLearner\":true}";
      assertThat(post("add", learner)).contains("\"isLearner\":true");
      assertThat(post("add", learner)).contains("Peer URLs already exists", "\"code\":9");
    }
  }

  @Test
  void rejectsRemovalByNameIfALeavingMemberHasTheSameName() throws Exception {
    try (RunningRoles roles = start()) {
      requireNonNull(roles.host()).members().addGate(member -> "its cache data to move");
      MembersBlockingStub members = at(client);
      String old = Long.toHexString(members.add(add("n2", unused)).getMember().getId());
      members.remove(remove("n2"));
      members.add(add("n2", unused));
      assertRejected(
          () -> members.remove(remove("n2").toBuilder().setLost(true).build()),
          "INVALID_ARGUMENT",
          old + " (leaving)");
      members.remove(remove(old).toBuilder().setLost(true).build());
      assertThat(members.list(LIST).getMembersList())
          .extracting(ClusterMember::getState)
          .containsExactly(MemberState.VOTER, MemberState.LEAVING, MemberState.JOINING);
    }
  }

  private String post(String call, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + client + "/v3/cluster/member/" + call))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  @Test
  void aCacheOnlyMemberServesTheListOnItsClientAddress() throws Exception {
    try (RunningRoles _ =
        start(
            "--roles=cache",
            "--cache-shards=1",
            "--cache-listen=" + events,
            "--cache-cluster-listen=" + addresses.get(4),
            "--cache-bus-listen=" + addresses.get(5))) {
      MemberListing listing = at(client).list(LIST);
      assertThat(listing.getRolesList()).containsExactly("cache");
      assertThat(listing.getMembersList()).extracting(ClusterMember::getName).containsExactly("n1");
    }
  }
}

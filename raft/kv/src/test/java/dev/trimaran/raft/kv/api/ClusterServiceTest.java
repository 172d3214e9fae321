package dev.trimaran.raft.kv.api;

import static dev.trimaran.raft.kv.api.ApiFixture.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmRequest.AlarmAction;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.MemberAddRequest;
import dev.trimaran.raft.client.etcd.MemberAddResponse;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.etcd.MemberPromoteRequest;
import dev.trimaran.raft.client.etcd.MemberRemoveRequest;
import dev.trimaran.raft.client.etcd.MemberUpdateRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.members.PeerUrls;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** etcd's member API: its responses, its errors, and the calls that a learner serves. */
class ClusterServiceTest {

  private static final String URL = "http://127.0.0.1:3";
  private static final long SELF = LocalNode.SELF.value();
  private static final long PEER = LocalMembership.PEER.value();

  private ApiFixture fixture;
  private ClusterGrpc.ClusterBlockingStub cluster;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
    cluster = ClusterGrpc.newBlockingStub(fixture.channel);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private MemberAddResponse add(boolean isLearner, String... urls) {
    return cluster.memberAdd(
        MemberAddRequest.newBuilder()
            .addAllPeerURLs(List.of(urls))
            .setIsLearner(isLearner)
            .build());
  }

  private List<Member> promote(long id) {
    return cluster
        .memberPromote(MemberPromoteRequest.newBuilder().setID(id).build())
        .getMembersList();
  }

  private List<Member> remove(long id) {
    return cluster
        .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build())
        .getMembersList();
  }

  private List<Member> update(long id, String url) {
    return cluster
        .memberUpdate(MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url).build())
        .getMembersList();
  }

  private List<Member> list() {
    return cluster
        .memberList(MemberListRequest.newBuilder().setLinearizable(true).build())
        .getMembersList();
  }

  @Test
  void aJoiningMemberIsListedAsAnUnstartedVoter() {
    fixture.membership.startFounders();
    MemberAddResponse added = add(false, URL);
    assertThat(added.getMember())
        .isEqualTo(Member.newBuilder().setID(0x53).addPeerURLs(URL).build());
    assertThat(added.getMembersList()).extracting(Member::getID).containsExactly(SELF, PEER, 0x53L);
    assertThat(added.getHeader().getRevision()).isZero();
    assertRefused(
        Code.FAILED_PRECONDITION,
        "etcdserver: can only promote a learner member",
        () -> promote(0x53));
  }

  @Test
  void aLearnerIsPromotedAndALeavingMemberIsHidden() {
    fixture.membership.startFounders();
    Member learner = add(true, URL).getMember();
    assertThat(learner.getIsLearner()).isTrue();
    assertThat(promote(learner.getID())).noneMatch(Member::getIsLearner);
    assertThat(remove(PEER)).extracting(Member::getID).containsExactly(SELF, learner.getID());
    assertThat(add(false, "http://127.0.0.1:2").getMembersCount()).isEqualTo(3);
  }

  @Test
  void anUpdateOverridesThePublishedPeerUrls() {
    fixture.membership.startFounders();
    Member self =
        Member.newBuilder()
            .setID(SELF)
            .setName("n1")
            .addPeerURLs("http://127.0.0.1:1")
            .addClientURLs("http://127.0.0.1:9")
            .build();
    fixture.api.members().publish(fixture.node, self).join();
    assertThat(update(SELF, URL)).contains(self.toBuilder().setPeerURLs(0, URL).build());
  }

  @Test
  void withPeerTlsTheSchemeIsShownButNotStored() {
    fixture.membership.startFounders();
    fixture.api.members().usePeerUrls(PeerUrls.TLS_REQUIRED);
    assertThat(add(true, "https://host:3", "http://host:4").getMember().getPeerURLsList())
        .containsExactly("https://host:3", "https://host:4");
    assertThat(fixture.membership.list().members().getLast().addresses())
        .containsExactly("host:3", "host:4");
    fixture.api.members().usePeerUrls(PeerUrls.TLS_OPTIONAL);
    assertThat(update(SELF, "https://host:5"))
        .anyMatch(member -> member.getPeerURLsList().equals(List.of("http://host:5")));
  }

  @Test
  void badRequestsGetEtcdsErrorsAndChangeNothing() {
    fixture.membership.startFounders();
    MemberList before = fixture.membership.list();
    String badUrls = "etcdserver: given member URLs are invalid";
    for (String url :
        List.of("127.0.0.1:3", "http://host", "http://host:3/a", "ftp://host:3", "")) {
      assertRefused(Code.INVALID_ARGUMENT, badUrls, () -> add(false, url));
      assertRefused(Code.INVALID_ARGUMENT, badUrls, () -> update(SELF, url));
    }
    assertRefused(Code.INVALID_ARGUMENT, badUrls, () -> add(false));
    assertThatThrownBy(() -> add(false, "https://host:3")).hasMessageContaining("TLS");
    String taken = "etcdserver: Peer URLs already exists";
    assertRefused(Code.FAILED_PRECONDITION, taken, () -> add(true, "http://127.0.0.1:2"));
    assertRefused(Code.FAILED_PRECONDITION, taken, () -> update(SELF, "http://127.0.0.1:2"));
    for (long id : List.of(0L, 7L)) {
      String unknown = "etcdserver: member not found";
      assertRefused(Code.NOT_FOUND, unknown, () -> remove(id));
      assertRefused(Code.NOT_FOUND, unknown, () -> promote(id));
      assertRefused(Code.NOT_FOUND, unknown, () -> update(id, URL));
    }
    assertThat(fixture.membership.list()).isEqualTo(before);
    remove(PEER);
    assertRefused(
        Code.FAILED_PRECONDITION,
        "etcdserver: re-configuration failed due to not enough started members",
        () -> remove(SELF));
  }

  @Test
  void changesNeedAReportFromEveryFounderAndAMajority() {
    assertThat(list()).hasSize(2);
    assertThatThrownBy(() -> add(false, URL))
        .hasMessageContainingAll("FAILED_PRECONDITION", "every founder has started");
    fixture.membership.startFounders();
    fixture.membership.isAvailable = false;
    assertRefused(Code.UNAVAILABLE, "etcdserver: unhealthy cluster", () -> add(false, URL));
  }

  @Test
  void theAlarmOfARemovedMemberCanBeDisarmed() {
    fixture.membership.startFounders();
    var maintenance = MaintenanceGrpc.newBlockingStub(fixture.channel);
    var alarm = AlarmRequest.newBuilder().setMemberID(PEER).setAlarm(AlarmType.CORRUPT);
    maintenance.alarm(alarm.setAction(AlarmAction.ACTIVATE).build());
    remove(PEER);
    assertThat(fixture.machine.reader().hasCorruptAlarm()).isTrue();
    maintenance.alarm(alarm.setAction(AlarmAction.DEACTIVATE).build());
    assertThat(fixture.machine.reader().alarms()).isEmpty();
  }

  private void assertLearnerCode(String clientVersion, String method, String code) {
    AuthClient client = AuthClient.anonymous(fixture).with("client-api-version", clientVersion);
    assertThat(client.outcome(method, ""))
        .isEqualTo(code + " etcdserver: rpc not supported for learner");
  }

  @Test
  void onlyALearnerIsRestrictedToStatusAndSerializableReads() {
    var kv = KVGrpc.newBlockingStub(fixture.channel);
    var range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    List<ThrowingCallable> restricted =
        List.of(
            () -> kv.range(range),
            () -> kv.put(PutRequest.newBuilder().setKey(range.getKey()).build()),
            this::list);
    KvError error = KvError.NOT_SUPPORTED_FOR_LEARNER;
    for (State state : List.of(State.JOINING, State.LEARNER, State.VOTER, State.LEAVING)) {
      MemberList list = fixture.membership.list();
      var members = List.of(list.members().getFirst(), list.members().getLast().withState(state));
      fixture.membership.set(new MemberList(2, 2, members, list.groups()));

      kv.range(range.toBuilder().setSerializable(true).build());
      var maintenance = MaintenanceGrpc.newBlockingStub(fixture.channel);
      assertThat(maintenance.status(StatusRequest.getDefaultInstance()).getIsLearner())
          .isEqualTo(state == State.LEARNER);
      if (state == State.LEARNER) {
        assertLearnerCode("3.5", "Put", "UNAVAILABLE");
        assertLearnerCode("3.6", "Put", "FAILED_PRECONDITION");
        assertLearnerCode("3.10", "Range", "FAILED_PRECONDITION");
        assertLearnerCode("3.6", "Watch", "UNAVAILABLE");
      }
      for (ThrowingCallable call : restricted) {
        if (state == State.LEARNER) {
          assertRefused(Statuses.asStatus(error).getCode(), error.text(), call);
        } else {
          assertThatCode(call).doesNotThrowAnyException();
        }
      }
    }
    assertThat(KvException.of(Statuses.asStatus(error), false).mayRetry())
        .as("a client tries the next endpoint")
        .isTrue();
  }
}

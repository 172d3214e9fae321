package dev.trimaran.raft.kv.api;

import static dev.trimaran.raft.kv.api.ApiFixture.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.MemberAddRequest;
import dev.trimaran.raft.client.etcd.MemberPromoteRequest;
import dev.trimaran.raft.client.etcd.MemberRemoveRequest;
import dev.trimaran.raft.client.etcd.MemberUpdateRequest;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnsupportedCallsTest {

  private ApiFixture fixture;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private static void assertNotServed(String text, ThrowingCallable call) {
    assertThat(text).startsWith("trimaran: ");
    assertRefused(Code.UNIMPLEMENTED, text, call);
  }

  @Test
  void membersSayWhatIsMissing() {
    var cluster = ClusterGrpc.newBlockingStub(fixture.channel);
    var add = MemberAddRequest.getDefaultInstance();
    assertNotServed(UnsupportedCalls.MEMBERS, () -> cluster.memberAdd(add));
    var remove = MemberRemoveRequest.getDefaultInstance();
    assertNotServed(UnsupportedCalls.MEMBERS, () -> cluster.memberRemove(remove));
    var update = MemberUpdateRequest.getDefaultInstance();
    assertNotServed(UnsupportedCalls.MEMBERS, () -> cluster.memberUpdate(update));
    var promote = MemberPromoteRequest.getDefaultInstance();
    assertNotServed(UnsupportedCalls.MEMBERS, () -> cluster.memberPromote(promote));
  }

  /** gRPC's own text for an unknown method never answers a method of etcd 3.4. */
  @Test
  void everyMethodOfEtcdIsRegistered() {
    Set<String> names = new HashSet<>();
    fixture
        .api
        .services()
        .forEach(service ->
            service
                .getMethods()
                .forEach(method -> names.add(method.getMethodDescriptor().getFullMethodName())));
    assertThat(names)
        .hasSizeGreaterThanOrEqualTo(46)
        .contains("etcdserverpb.Auth/UserGrantRole", "v3electionpb.Election/Resign");
  }
}

package dev.trimaran.raft.kv.api.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.SystemClock;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.api.AuthClient;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.LeaderMonitor;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.CallOptions;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A call without permission must neither affect other users nor appear to succeed. */
class DeniedCallsTest {

  @Test
  void aWriteWithoutPermissionRaisesNoAlarm() throws IOException {
    try (var fixture = new ApiFixture(new KvLimits(4096, KvLimits.DEFAULT.maxLeases(), 100))) {
      AuthClient root = AuthClient.enable(fixture);
      AuthClient nobody = root.addUser("nobody");
      String put = "key: 'k' value: '" + "v".repeat(8192) + "'";
      assertThat(nobody.outcome("Put", put)).isNotEqualTo(AuthClient.OK);
      assertThat(nobody.outcome("Txn", "success {request_put {" + put + "}}"))
          .isNotEqualTo(AuthClient.OK);
      assertThat(AuthClient.text(root.call("Alarm", ""))).doesNotContain("NOSPACE");
    }
  }

  @Test
  void anAbortedCallSendsNoResponse() throws IOException {
    try (var fixture = new ApiFixture()) {
      var limits = new ApiLimits(1024, 1, 1024, Duration.ofSeconds(1), ApiFixture.NOTICES);
      var calls =
          new BlockingCall.Starter(
              fixture.machine.watches(),
              new LeaderMonitor(fixture.node, limits, 0),
              new Authorizer(fixture.node, fixture.machine.reader()),
              new CallMemory(
                  fixture.machine.memory(), fixture.machine.reader(), new SystemClock()));
      var method =
          KVGrpc.getRangeMethod().toBuilder().setFullMethodName("etcdserverpb.KV/New").build();
      ServerCalls.UnaryMethod<RangeRequest, RangeResponse> handler =
          (request, observer) ->
              calls.start(
                  observer,
                  call -> {
                    call.require(access -> KvError.PERMISSION_DENIED);
                    call.reply(RangeResponse.getDefaultInstance());
                  });
      fixture.laterServices.addService(
          ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
              .addMethod(method, ServerCalls.asyncUnaryCall(handler))
              .build());
      ApiFixture.assertRefused(
          Status.Code.PERMISSION_DENIED,
          "etcdserver: permission denied",
          () ->
              ClientCalls.blockingUnaryCall(
                  fixture.channel, method, CallOptions.DEFAULT, RangeRequest.getDefaultInstance()));
    }
  }
}

package dev.trimaran.raft.kv.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthStatusRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** etcd's responses for a store that has never had users. */
class AuthServiceTest {

  private static final String NO_USER = "FAILED_PRECONDITION etcdserver: user name not found";
  private static final String NO_ROLE = "FAILED_PRECONDITION etcdserver: role name not found";

  private ApiFixture fixture;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private <Q, R> String answer(MethodDescriptor<Q, R> method, Q request) {
    try {
      ClientCalls.blockingUnaryCall(fixture.channel, method, CallOptions.DEFAULT, request);
      return "OK";
    } catch (StatusRuntimeException e) {
      Status status = e.getStatus();
      return status.getCode() + " " + status.getDescription();
    }
  }

  @SuppressWarnings("unchecked")
  private <R> String answerToNothing(MethodDescriptor<?, R> method) {
    var typed = (MethodDescriptor<Message, R>) method;
    var marshaller = (PrototypeMarshaller<Message>) typed.getRequestMarshaller();
    return answer(typed, requireNonNull(marshaller.getMessagePrototype()));
  }

  @Test
  void everyAuthCallReturnsEtcdsResponseWhileAuthenticationIsDisabled() {
    Map<String, String> answers = new TreeMap<>();
    AuthGrpc.getServiceDescriptor()
        .getMethods()
        .forEach(method -> answers.put(method.getBareMethodName(), answerToNothing(method)));
    assertThat(answers)
        .containsExactlyInAnyOrderEntriesOf(
            Map.ofEntries(
                Map.entry(
                    "Authenticate",
                    "FAILED_PRECONDITION etcdserver: authentication is not enabled"),
                Map.entry("AuthStatus", "OK"),
                Map.entry("AuthEnable", "FAILED_PRECONDITION etcdserver: root user does not exist"),
                Map.entry("AuthDisable", "OK"),
                Map.entry("UserAdd", "INVALID_ARGUMENT etcdserver: user name is empty"),
                Map.entry("UserList", "OK"),
                Map.entry("UserGet", NO_USER),
                Map.entry("UserDelete", NO_USER),
                Map.entry("UserChangePassword", NO_USER),
                Map.entry("UserGrantRole", NO_USER),
                Map.entry("UserRevokeRole", NO_USER),
                Map.entry("RoleAdd", "INVALID_ARGUMENT etcdserver: role name is empty"),
                Map.entry("RoleList", "OK"),
                Map.entry("RoleGet", NO_ROLE),
                Map.entry("RoleDelete", NO_ROLE),
                Map.entry(
                    "RoleGrantPermission", "INVALID_ARGUMENT etcdserver: permission not given"),
                Map.entry("RoleRevokePermission", NO_ROLE)));
  }

  @Test
  void anEmptyPasswordFailsAuthentication() {
    AuthClient root = AuthClient.enable(fixture);
    root.call("UserAdd", "name: 'app'");
    assertThat(root.outcome("Authenticate", "name: 'app'")).contains("authentication failed");
    root.call("UserChangePassword", "name: 'app' password: 'first'");
    root.login("app", "first");

    root.call("UserChangePassword", "name: 'app'");
    assertThat(root.outcome("Authenticate", "name: 'app'")).contains("authentication failed");
    assertThat(root.outcome("Authenticate", "name: 'app' password: 'first'"))
        .contains("authentication failed");
    assertThat(root.outcome("UserChangePassword", "name: 'root'")).startsWith("INVALID_ARGUMENT");
    root.login("root", "root");
  }

  @Test
  void theStatusReportsThatAuthenticationIsDisabled() {
    var status =
        AuthGrpc.newBlockingStub(fixture.channel)
            .authStatus(AuthStatusRequest.getDefaultInstance());
    assertThat(status.getEnabled()).isFalse();
    assertThat(status.getAuthRevision()).isEqualTo(1);
    assertThat(status.getHeader().getRevision()).isEqualTo(1);
  }
}

package dev.trimaran.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthUserAddRequest;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.testsupport.Await;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new cluster with an initial root password, whose founders start one at a time. */
@Tag("slow")
class InitialRootTest {

  private static final String PASSWORD = "root-password-7f3a";
  private static final String WAITING = "waiting for the cluster to create the initial root user";
  private static final String NO_USER = "etcdserver: user name is empty";
  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

  /** A serializable read needs no leader, so only the missing password can prevent it. */
  private static final RangeRequest READ =
      RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();

  @TempDir Path root;

  @Test
  void servesWhileAFounderHasNeverStartedAndIsNeverOpen() throws IOException {
    String password =
        "--auth-root-password-file=" + Files.writeString(root.resolve("pw"), PASSWORD);
    try (var cluster = new InProcessCluster(root, 3, "--roles=kv", "--bcrypt-cost=4", password)) {
      cluster.start(1);
      Channel first = cluster.channel(1, Port.CLIENT);
      assertThat(anonymousErrors(first)).allMatch(error -> error.contains(WAITING));

      startAndAwaitRoot(cluster, 2);
      cluster.awaitReady();
      assertThat(asRoot(first).put(PUT).getHeader().getRevision())
          .as("revision of the first write")
          .isEqualTo(2);
      assertThat(anonymousErrors(first)).allMatch(error -> error.contains(NO_USER));
      assertThat(cluster.host(1).members().list().members())
          .anyMatch(member -> member.name().equals("n3") && !member.hasStarted());

      startAndAwaitRoot(cluster, 3);
      Channel late = cluster.channel(3, Port.CLIENT);
      assertThat(asRoot(late).range(READ.toBuilder().setSerializable(false).build()).getCount())
          .isOne();
    }
  }

  /** Sends anonymous requests from the node's start until it knows the root user. */
  private static void startAndAwaitRoot(InProcessCluster cluster, int node) throws IOException {
    cluster.start(node);
    Channel channel = cluster.channel(node, Port.CLIENT);
    Await.until(
        "n" + node + " requires a user",
        () -> {
          List<String> errors = anonymousErrors(channel);
          assertThat(errors).allMatch(error -> error.contains(WAITING) || error.contains(NO_USER));
          return errors.getFirst().contains(NO_USER);
        });
  }

  private static List<String> anonymousErrors(Channel channel) {
    var user = AuthUserAddRequest.newBuilder().setName("app").setPassword("password").build();
    return Stream.<Runnable>of(
            () -> KVGrpc.newBlockingStub(channel).range(READ),
            () -> KVGrpc.newBlockingStub(channel).put(PUT),
            () -> AuthGrpc.newBlockingStub(channel).userAdd(user))
        .map(InitialRootTest::error)
        .toList();
  }

  private static String error(Runnable call) {
    try {
      call.run();
      return "the call succeeded";
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static KVGrpc.KVBlockingStub asRoot(Channel channel) {
    var login = AuthenticateRequest.newBuilder().setName("root").setPassword(PASSWORD).build();
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
        AuthGrpc.newBlockingStub(channel).authenticate(login).getToken());
    return KVGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}

package dev.trimaran.events.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.node.access.Access;
import dev.trimaran.events.node.api.call.EventServices;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Remote clients are rejected while the default passwords are in use. */
final class OtherMachinesTest {

  private static final String LOOPBACK = "127.0.0.1";
  private static final String OTHER = "192.0.2.7";

  private ApiFixture node;
  private Access access;
  private Server server;
  private ManagedChannel channel;

  /** The simulated source address of calls. */
  private volatile String from = LOOPBACK;

  /** The simulated destination address of calls. */
  private volatile String to = LOOPBACK;

  private final class AddressInterceptor implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return next.startCall(
          new ForwardingServerCall.SimpleForwardingServerCall<Q, R>(call) {
            @Override
            public Attributes getAttributes() {
              return super.getAttributes().toBuilder()
                  .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, new InetSocketAddress(from, 9))
                  .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, new InetSocketAddress(to, 2113))
                  .build();
            }
          },
          headers);
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new ApiFixture(directory);
    EventServices services = node.services();
    access = access(Map.of());
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .addServices(
                access.guard(new KurrentApi(services).definitions(List.of())).stream()
                    .map(service -> ServerInterceptors.intercept(service, new AddressInterceptor()))
                    .toList())
            .build()
            .start();
    channel = NettyChannelBuilder.forAddress(LOOPBACK, server.getPort()).usePlaintext().build();
  }

  /** Returns the access control of a node with the given configured passwords. */
  private Access access(Map<String, String> passwords) {
    EventServices services = node.services();
    return Access.guarded(
        new Access.AccessContext(
            services.reader(),
            node.node().writer(),
            services.barrier(),
            services.clock(),
            services.randomness(),
            passwords,
            services.memory()),
        true);
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
    node.close();
  }

  private static String basic(String credentials) {
    return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
  }

  /** Returns the result of a call that every administrator may make and that has no effect. */
  private Status answer(String address, String credentials) {
    from = address;
    var headers = new Metadata();
    if (!credentials.isEmpty()) {
      headers.put(
          Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), basic(credentials));
    }
    var streams =
        StreamsGrpc.newBlockingStub(channel)
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    var options =
        DeleteReq.Options.newBuilder()
            .setStreamIdentifier(GroupClients.stream("never"))
            .setAny(Empty.getDefaultInstance());
    return catchThrowableOfType(
            StatusRuntimeException.class,
            () -> streams.delete(DeleteReq.newBuilder().setOptions(options).build()))
        .getStatus();
  }

  private void refused(String address, String credentials, String why) {
    Status status = answer(address, credentials);
    assertThat(status.getCode()).as(credentials).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(status.getDescription()).as(credentials).contains(why);
  }

  private void served(String address, String credentials) {
    assertThat(answer(address, credentials).getCode())
        .as(credentials)
        .isEqualTo(Code.FAILED_PRECONDITION);
  }

  @Test
  @Tag("slow")
  void acceptsTheDefaultPasswordFromTheNodesOwnAddress() {
    to = "192.0.2.1";
    served("192.0.2.1", "admin:changeit");
    refused(OTHER, "admin:changeit", "until the default password of admin is changed");
  }

  @Test
  @Tag("slow")
  void otherMachinesAreServedOnceTheDefaultPasswordIsChanged() throws IOException {
    String reason = "until the default password of admin is changed";
    assertThat(access.hasDefaultPassword()).isTrue();
    for (String anybody : List.of("", "admin:changeit", "admin:wrong", "ops:changeit")) {
      refused(OTHER, anybody, reason);
    }
    assertThat(
            GossipGrpc.newBlockingStub(channel).read(Empty.getDefaultInstance()).getMembersCount())
        .isEqualTo(2);
    served(LOOPBACK, "admin:changeit");
    assertThat(access.isAuthenticated(basic("admin:changeit"))).isFalse();

    access(Map.of("admin", "own")).replaceDefaultPasswords();
    assertThat(access.hasDefaultPassword()).isFalse();
    served(OTHER, "admin:own");
    served(LOOPBACK, "admin:own");
    assertThat(access.isAuthenticated(basic("admin:own"))).isTrue();
    refused(OTHER, "ops:changeit", "cannot log in with the default password");
    refused(LOOPBACK, "ops:changeit", "the login or password is wrong");
    refused(LOOPBACK, "admin:changeit", "the login or password is wrong");

    access(Map.of("admin", "another")).replaceDefaultPasswords();
    served(OTHER, "admin:own");
  }
}

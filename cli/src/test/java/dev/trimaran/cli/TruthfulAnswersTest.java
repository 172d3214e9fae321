package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.persistent.GetInfoReq;
import dev.trimaran.events.client.persistent.GetInfoResp;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.ListResp;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveResponse;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.etcd.MemberListResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the CLI's output for missing data, lost connections and endpoints of the wrong service.
 */
class TruthfulAnswersTest {

  private final List<AutoCloseable> servers = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable server : servers) {
      server.close();
    }
  }

  private String serve(BindableService... services) throws IOException {
    var builder =
        NettyServerBuilder.forAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()));
    List.of(services).forEach(builder::addService);
    Server server = builder.build().start();
    servers.add(server::shutdownNow);
    return "127.0.0.1:" + server.getPort();
  }

  /** Starts a server that replies to each chunk of input, or disconnects if the reply is empty. */
  private String serveText(Function<String, String> replies) throws IOException {
    var listener = new ServerSocket(FreePorts.pick(), 8, InetAddress.getLoopbackAddress());
    servers.add(listener);
    Thread.ofVirtual().start(() -> converse(listener, replies));
    return "127.0.0.1:" + listener.getLocalPort();
  }

  private static void converse(ServerSocket listener, Function<String, String> replies) {
    try (Socket socket = listener.accept()) {
      Thread.ofVirtual().start(() -> converse(listener, replies));
      byte[] chunk = new byte[8192];
      for (int size; (size = socket.getInputStream().read(chunk)) > 0; ) {
        String reply = replies.apply(new String(chunk, 0, size, UTF_8));
        if (reply.isEmpty()) {
          return;
        }
        socket.getOutputStream().write(reply.getBytes(ISO_8859_1));
      }
    } catch (IOException _) {
      // The client has disconnected, or the test has finished.
    }
  }

  /** Acknowledges the handshake of a Redis client, and gives one reply to everything else. */
  private String serveCache(String reply) throws IOException {
    return serveText(request ->
        request.contains("HELLO")
            ? "*6\r\n+server\r\n+redis\r\n+version\r\n+7.0.0\r\n+proto\r\n:2\r\n"
            : request.contains("CLIENT")
                ? "+OK\r\n".repeat(request.split("CLIENT", -1).length - 1)
                : reply);
  }

  private static <T> void answer(StreamObserver<T> observer, T value) {
    observer.onNext(value);
    observer.onCompleted();
  }

  @Test
  void suggestsCheckingThePortWhenAnotherServiceResponds() throws IOException {
    String grpc = serve();
    String http =
        serveText(_ -> "HTTP/1.1 404 Not Found\r\nContent-Length: 14\r\n\r\n{\"error\":\"no\"}");
    for (String line : List.of("kv put k v", "stream read s")) {
      for (String address : List.of(grpc, http)) {
        Invocation.of(line + " --timeout 30s --endpoints " + address)
            .assertFails(3, "check the port");
      }
    }
    Invocation.of("cache get k --timeout 30s --endpoint " + http).assertFails(3, "check the port");
  }

  @Test
  void statusListsTheMembersThatItDidNotQuery() throws IOException {
    String address =
        serve(
            new MaintenanceGrpc.MaintenanceImplBase() {
              @Override
              public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
                answer(
                    observer,
                    StatusResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setMemberId(1))
                        .build());
              }
            },
            new ClusterGrpc.ClusterImplBase() {
              @Override
              public void memberList(
                  MemberListRequest request, StreamObserver<MemberListResponse> observer) {
                answer(
                    observer,
                    MemberListResponse.newBuilder()
                        .addMembers(Member.newBuilder().setID(1).setName("n1"))
                        .addMembers(
                            Member.newBuilder()
                                .setID(2)
                                .setName("n2")
                                .addClientURLs("http://n2.invalid:2379"))
                        .build());
              }
            });
    assertThat(Invocation.of("status --timeout 30s --endpoints " + address).err())
        .isEqualTo("the cluster has 2 members; not queried: n2 (n2.invalid:2379)\n");
  }

  @Test
  void aLeaseThatDoesNotExistIsNotFound() throws IOException {
    String address =
        serve(
            new LeaseGrpc.LeaseImplBase() {
              @Override
              public void leaseTimeToLive(
                  LeaseTimeToLiveRequest request,
                  StreamObserver<LeaseTimeToLiveResponse> observer) {
                answer(observer, LeaseTimeToLiveResponse.newBuilder().setTTL(-1).build());
              }
            });
    Invocation.of("kv lease timetolive 77 --timeout 30s --endpoints " + address)
        .assertFails(4, "never existed");
  }

  @Test
  void aGroupThatDoesNotExistIsNotFound() throws IOException {
    String address =
        serve(
            new Events(9),
            new PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase() {
              @Override
              public void getInfo(GetInfoReq request, StreamObserver<GetInfoResp> observer) {
                var trailers = new Metadata();
                trailers.put(
                    Metadata.Key.of("exception", Metadata.ASCII_STRING_MARSHALLER),
                    "persistent-subscription-does-not-exist");
                observer.onError(
                    Status.NOT_FOUND.withDescription("no such group").asRuntimeException(trailers));
              }
            });
    Invocation.of("sub parked s g --timeout 30s --endpoints " + address)
        .assertFails(4, "no such group");
  }

  @Test
  void followsARedirectFromAFollowerToTheLeader() throws IOException {
    String leader =
        serve(
            new PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase() {
              @Override
              public void list(ListReq request, StreamObserver<ListResp> observer) {
                answer(observer, ListResp.getDefaultInstance());
              }
            });
    String follower =
        serve(
            new PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase() {
              @Override
              public void list(ListReq request, StreamObserver<ListResp> observer) {
                var trailers = new Metadata();
                trailers.put(
                    Metadata.Key.of("leader-endpoint-host", Metadata.ASCII_STRING_MARSHALLER),
                    "127.0.0.1");
                trailers.put(
                    Metadata.Key.of("leader-endpoint-port", Metadata.ASCII_STRING_MARSHALLER),
                    leader.substring(leader.indexOf(':') + 1));
                observer.onError(Status.UNAVAILABLE.asRuntimeException(trailers));
              }
            });
    assertThat(Invocation.of("sub list --timeout 30s --endpoints " + follower).exit()).isZero();
  }

  /** A stream with the revisions 0 to 3, on a node that fails after it has sent some events. */
  private static final class Events extends StreamsGrpc.StreamsImplBase {
    private final int sendsBeforeFailure;

    Events(int sendsBeforeFailure) {
      this.sendsBeforeFailure = sendsBeforeFailure;
    }

    @Override
    public void read(ReadReq request, StreamObserver<ReadResp> observer) {
      ReadReq.Options options = request.getOptions();
      int step = options.getReadDirection() == ReadReq.Options.ReadDirection.Backwards ? -1 : 1;
      long next = options.getStream().hasEnd() ? 3 : options.getStream().getRevision();
      next += options.hasSubscription() && options.getStream().hasRevision() ? 1 : 0;
      long count = options.hasCount() ? options.getCount() : Long.MAX_VALUE;
      for (int sent = 0; next >= 0 && next <= 3 && sent < count; sent++, next += step) {
        if (sent == sendsBeforeFailure) {
          observer.onError(Status.UNAVAILABLE.asRuntimeException());
          return;
        }
        observer.onNext(
            ReadResp.newBuilder()
                .setEvent(
                    ReadResp.ReadEvent.newBuilder()
                        .setEvent(
                            ReadResp.ReadEvent.RecordedEvent.newBuilder().setStreamRevision(next)))
                .build());
      }
      observer.onCompleted();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "read s, 0123",
    "read s --max 3, 012",
    "read s --backwards, 3210",
    "tail s --after -1 --max-events 3, 012"
  })
  void aReadContinuesAtTheNextNodeWithoutRepeating(String line, String revisions)
      throws IOException {
    String url = "esdb://" + serve(new Events(2)) + "," + serve(new Events(9)) + "?tls=false";
    assertThat(
            Invocation.of("stream " + line + " --timeout 30s --endpoints " + url)
                .out()
                .replaceAll("\\D", ""))
        .isEqualTo(revisions);
  }

  @Test
  void reportsAnUnknownOutcomeIfTheEventStoreCrashesDuringAWrite() throws IOException {
    String emptySettingsFrame = "\0\0\0\4\0\0\0\0\0";
    String ignoredFrame = "\0\0\0\77\0\0\0\0\0";
    String address =
        serveText(request ->
            request.startsWith("PRI")
                ? emptySettingsFrame
                : request.contains("doomed") ? "" : ignoredFrame);
    Invocation.of("stream delete doomed --timeout 30s --endpoints " + address)
        .assertFails(5, "the connection was lost");
  }

  @Test
  void reportsAnUnknownOutcomeIfTheCacheCrashesDuringAWrite() throws IOException {
    Invocation.of("cache set k v --timeout 30s --endpoint redis://" + serveCache(""))
        .assertFails(5, "may or may not have happened");
  }

  @Test
  void cacheGetPreservesTrailingSpacesAndBinaryValues() throws IOException {
    assertThat(
            Invocation.of("cache get k --timeout 30s --endpoint " + serveCache("$2\r\na \r\n"))
                .out())
        .isEqualTo("a \n");
    assertThat(
            Invocation.of(
                    "cache get k -o json --timeout 30s --endpoint " + serveCache("$1\r\n\377\r\n"))
                .out())
        .contains("\"value_base64\":\"/w==\"");
  }

  @Test
  void rejectsAnUnknownInfoSectionOrKeyType() throws IOException {
    Invocation.of("cache info memroy --timeout 30s --endpoint " + serveCache("$0\r\n\r\n"))
        .assertFails(4, "no section memroy");
    Invocation.of(
            "cache scan --type map --timeout 30s --endpoint "
                + serveCache("*2\r\n$1\r\n0\r\n*0\r\n"))
        .assertFails(2, "not a type");
  }
}

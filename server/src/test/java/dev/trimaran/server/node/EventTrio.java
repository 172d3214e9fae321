package dev.trimaran.server.node;

import com.google.protobuf.ByteString;
import dev.trimaran.base.net.FreePorts;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** An event store of three nodes in this process. */
final class EventTrio implements AutoCloseable {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  private final Path directory;
  private final List<String> members;
  private final List<ServerConfig> configs = new ArrayList<>();
  private final List<RaftHost> hosts = new ArrayList<>();
  private final List<EventServer> servers = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();

  /**
   * @param directory of all nodes' directories
   * @param more flags for each
   */
  EventTrio(Path directory, String... more) throws IOException {
    this(directory, freeMembers(), more);
  }

  private static List<String> freeMembers() throws IOException {
    List<Integer> ports = FreePorts.pick(3);
    return IntStream.range(0, 3).mapToObj(i -> "n" + i + "=127.0.0.1:" + ports.get(i)).toList();
  }

  private EventTrio(Path directory, List<String> members, String... more) {
    this.directory = directory;
    this.members = members;
    for (int i = 0; i < 3; i++) {
      List<String> words =
          new ArrayList<>(
              List.of(
                  "--roles=events",
                  "--name=n" + i,
                  "--data-dir=" + directory.resolve("n" + i),
                  "--events-listen=127.0.0.1:0",
                  "--listen-peer=" + members.get(i).substring(3),
                  "--initial-cluster=" + String.join(",", members)));
      words.addAll(List.of(more));
      configs.add(ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of())));
    }
  }

  /** The same nodes, to be started after these are closed, with other flags. */
  EventTrio again(String... more) {
    return new EventTrio(directory, members, more);
  }

  List<ServerConfig> configs() {
    return configs;
  }

  EventTrio start() throws IOException {
    // A node with a new role waits for a majority, so the hosts must be opened concurrently.
    List<FutureTask<RaftHost>> opening =
        configs.stream().map(config -> new FutureTask<>(() -> RaftHost.open(config))).toList();
    opening.forEach(Thread.ofPlatform().daemon()::start);
    for (int i = 0; i < configs.size(); i++) {
      ServerConfig config = configs.get(i);
      RaftHost host;
      try {
        host = opening.get(i).get(60, TimeUnit.SECONDS);
      } catch (ExecutionException | InterruptedException | TimeoutException e) {
        throw new IOException(config.member().name() + " did not start", e);
      }
      hosts.add(host);
      EventServer server = EventServer.start(host, config, List.of());
      servers.add(server);
      channels.add(
          NettyChannelBuilder.forAddress("127.0.0.1", server.address().port())
              .usePlaintext()
              .maxInboundMessageSize(64 << 20)
              .build());
    }
    servers.forEach(server -> server.ready().orTimeout(60, TimeUnit.SECONDS).join());
    return this;
  }

  ManagedChannel channel(int node) {
    return channels.get(node);
  }

  /** The node that leads. */
  int leader() {
    long leader = 0;
    for (RaftHost host : hosts) {
      var raft = host.groups().node(2);
      var known = raft == null ? null : raft.view().leader();
      leader = known == null ? leader : known.value();
    }
    for (int i = 0; i < hosts.size(); i++) {
      if (hosts.get(i).topology().self().value() == leader) {
        return i;
      }
    }
    return 0;
  }

  void stop(int node) {
    servers.get(node).close();
    hosts.get(node).close();
  }

  /** Appends an event to the stream "s"; its id follows from the number. */
  AppendResp append(int node, int number, String metadata, ByteString data)
      throws InterruptedException, StatusException {
    BlockingClientCall<AppendReq, AppendResp> call =
        StreamsGrpc.newBlockingV2Stub(channels.get(node))
            .withDeadlineAfter(10, TimeUnit.SECONDS)
            .append();
    var stream = StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8("s"));
    call.write(
        AppendReq.newBuilder()
            .setOptions(AppendReq.Options.newBuilder().setStreamIdentifier(stream).setAny(EMPTY))
            .build());
    call.write(
        AppendReq.newBuilder()
            .setProposedMessage(
                AppendReq.ProposedMessage.newBuilder()
                    .setId(UUID.newBuilder().setString(new java.util.UUID(1, number).toString()))
                    .putMetadata("type", "written")
                    .putMetadata("content-type", "application/octet-stream")
                    .setCustomMetadata(ByteString.copyFromUtf8(metadata))
                    .setData(data))
            .build());
    call.halfClose();
    AppendResp answer = call.read();
    return answer == null ? AppendResp.getDefaultInstance() : answer;
  }

  /** All events, as a node tells them once it has what was acknowledged until now. */
  List<ReadResp.ReadEvent> all(int node) {
    var raft = hosts.get(node).groups().node(2);
    if (raft != null) {
      raft.readIndex().join();
    }
    ReadReq request =
        ReadReq.newBuilder()
            .setOptions(
                ReadReq.Options.newBuilder()
                    .setAll(ReadReq.Options.AllOptions.newBuilder().setStart(EMPTY))
                    .setNoFilter(EMPTY)
                    .setCount(Long.MAX_VALUE)
                    .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY)))
            .build();
    List<ReadResp.ReadEvent> events = new ArrayList<>();
    StreamsGrpc.newBlockingStub(channels.get(node))
        .read(request)
        .forEachRemaining(answer -> {
          if (answer.hasEvent()) {
            events.add(answer.getEvent());
          }
        });
    return events;
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    servers.forEach(EventServer::close);
    hosts.forEach(RaftHost::close);
  }
}

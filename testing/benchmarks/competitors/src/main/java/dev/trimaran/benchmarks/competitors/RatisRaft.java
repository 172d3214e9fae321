package dev.trimaran.benchmarks.competitors;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/**
 * Three Apache Ratis nodes with the gRPC transport and the default log, which syncs before it
 * acknowledges. Requests go directly to the leader's server object, as with the other libraries.
 */
public final class RatisRaft implements Function<byte[], CompletableFuture<?>> {

  private final RaftGroupId groupId = RaftGroupId.randomId();
  private final ClientId clientId = ClientId.randomId();
  private final RaftServer leader;
  private long calls;

  public RatisRaft(Path directory, List<Integer> ports) throws IOException, InterruptedException {
    List<RaftPeer> peers =
        ports.stream()
            .map(port ->
                RaftPeer.newBuilder().setId("node-" + port).setAddress("127.0.0.1:" + port).build())
            .toList();
    List<RaftServer> servers = new ArrayList<>();
    for (int i = 0; i < ports.size(); i++) {
      RaftServer server =
          RaftServer.newBuilder()
              .setServerId(peers.get(i).getId())
              .setGroup(RaftGroup.valueOf(groupId, peers))
              .setProperties(settings(directory.resolve("node-" + i), ports.get(i)))
              .setStateMachine(new BaseStateMachine())
              .setOption(RaftStorage.StartupOption.FORMAT)
              .build();
      servers.add(server);
    }
    for (RaftServer server : servers) {
      server.start();
    }
    int candidate = 0;
    while (!servers.get(candidate).getDivision(groupId).getInfo().isLeaderReady()) {
      candidate = (candidate + 1) % servers.size();
      Thread.sleep(10);
    }
    leader = servers.get(candidate);
  }

  private static RaftProperties settings(Path data, int port) {
    var settings = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(settings, List.of(data.toFile()));
    GrpcConfigKeys.Server.setHost(settings, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(settings, port);
    // The default pause between appends would limit a single writer.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(settings, millis(0));
    // With the default election timeout of 150 ms, a busy leader would be replaced.
    RaftServerConfigKeys.Rpc.setTimeoutMin(settings, millis(3_000));
    RaftServerConfigKeys.Rpc.setTimeoutMax(settings, millis(6_000));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(settings, millis(500));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(settings, millis(1_500));
    return settings;
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletableFuture<?> apply(byte[] command) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(leader.getId())
            .setGroupId(groupId)
            .setCallId(++calls)
            .setMessage(Message.valueOf(ByteString.copyFrom(command)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      return leader
          .submitClientRequestAsync(request)
          .thenAccept(reply -> {
            if (!reply.isSuccess()) {
              throw new IllegalStateException(reply.toString());
            }
          });
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}

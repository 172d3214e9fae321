package dev.trimaran.benchmarks.competitors;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Three SOFAJRaft nodes with the default settings, which sync the RocksDB log on every write. */
public final class SofaRaft implements Function<byte[], CompletableFuture<?>> {

  private final Node leader;

  public SofaRaft(Path directory, List<Integer> ports) throws IOException, InterruptedException {
    List<PeerId> peers = ports.stream().map(port -> new PeerId("127.0.0.1", port)).toList();
    List<Node> nodes = new ArrayList<>();
    for (PeerId peer : peers) {
      Path data = Files.createDirectory(directory.resolve("node-" + peer.getPort()));
      var options = new NodeOptions();
      options.setFsm(new Stateless());
      options.setLogUri(data.resolve("log").toString());
      options.setRaftMetaUri(data.resolve("meta").toString());
      options.setInitialConf(new Configuration(peers));
      options.getRaftOptions().setSync(true);
      // The default server would listen on every interface.
      var server = new BoltRpcServer(new RpcServer(peer.getIp(), peer.getPort(), true));
      RaftRpcServerFactory.addRaftRequestProcessors(server);
      nodes.add(new RaftGroupService("benchmark", peer, options, server).start());
    }
    int candidate = 0;
    while (!nodes.get(candidate).isLeader()) {
      candidate = (candidate + 1) % nodes.size();
      Thread.sleep(10);
    }
    leader = nodes.get(candidate);
  }

  @Override
  public CompletableFuture<?> apply(byte[] command) {
    var applied = new CompletableFuture<Status>();
    leader.apply(
        new Task(
            ByteBuffer.wrap(command),
            status -> {
              if (status.isOk()) {
                applied.complete(status);
              } else {
                applied.completeExceptionally(new IOException(status.toString()));
              }
            }));
    return applied;
  }

  private static final class Stateless extends StateMachineAdapter {
    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        if (entries.done() != null) {
          entries.done().run(Status.OK());
        }
      }
    }
  }
}

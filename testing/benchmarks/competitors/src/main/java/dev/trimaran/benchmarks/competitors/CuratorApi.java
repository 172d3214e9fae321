package dev.trimaran.benchmarks.competitors;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three ZooKeeper servers that sync their logs, and one Curator client. It has only locks. */
public final class CuratorApi {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int MEMBERS = 3;

  private final CuratorFramework client;

  public CuratorApi(Path directory, List<Integer> ports) throws Exception {
    // The admin server would listen on every interface.
    System.setProperty("zookeeper.admin.enableServer", "false");
    System.setProperty("zookeeper.sasl.client", "false");
    System.setProperty("zookeeper.forceSync", "yes");
    var settings = new Properties();
    settings.setProperty("tickTime", "2000");
    settings.setProperty("initLimit", "10");
    settings.setProperty("syncLimit", "5");
    settings.setProperty("quorumListenOnAllIPs", "false");
    var addresses = new StringJoiner(",");
    var free = ports.iterator();
    for (int id = 1; id <= MEMBERS; id++) {
      String peers = LOOPBACK + ":" + free.next() + ":" + free.next();
      String clients = LOOPBACK + ":" + free.next();
      settings.setProperty("server." + id, peers + ";" + clients);
      addresses.add(clients);
    }
    for (int id = 1; id <= MEMBERS; id++) {
      Path data = Files.createDirectory(directory.resolve("server-" + id));
      Files.writeString(data.resolve("myid"), String.valueOf(id));
      settings.setProperty("dataDir", data.toString());
      var config = new QuorumPeerConfig();
      config.parseProperties(settings);
      Thread.ofPlatform().name("zookeeper-" + id).daemon().start(() -> serve(config));
    }
    client = CuratorFrameworkFactory.newClient(addresses.toString(), new RetryNTimes(3, 100));
    client.start();
    client.blockUntilConnected();
  }

  private static void serve(QuorumPeerConfig config) {
    try {
      new QuorumPeerMain().runFromConfig(config);
    } catch (Exception e) {
      throw new IllegalStateException("a ZooKeeper server failed", e);
    }
  }

  public Callable<AutoCloseable> lock(String name) {
    var lock = new InterProcessMutex(client, "/" + name);
    return () -> {
      lock.acquire();
      return lock::release;
    };
  }
}

package dev.trimaran.benchmarks.competitors;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.map.IMap;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Three Hazelcast members that form one CP group. The application uses the first member. */
public final class HazelcastApi {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int MEMBERS = 3;

  private final HazelcastInstance member;

  public HazelcastApi(Path directory, List<Integer> freePorts) throws InterruptedException {
    List<Integer> ports = freePorts.subList(0, MEMBERS);
    List<HazelcastInstance> members =
        ports.stream().map(port -> Hazelcast.newHazelcastInstance(config(port, ports))).toList();
    member = members.getFirst();
    var cp = member.getCPSubsystem().getCPSubsystemManagementService();
    if (!cp.awaitUntilDiscoveryCompleted(1, TimeUnit.MINUTES)
        || member.getCluster().getMembers().size() != MEMBERS) {
      throw new IllegalStateException("the members did not form one cluster");
    }
  }

  private static Config config(int port, List<Integer> ports) {
    var config = new Config().setClusterName("benchmark-" + ports.getFirst());
    // By default, a member reports its usage, listens on every interface, and searches for others.
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    NetworkConfig network = config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
    network.getInterfaces().setEnabled(true).addInterface(LOOPBACK);
    JoinConfig join = network.getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true);
    ports.forEach(each -> join.getTcpIpConfig().addMember(LOOPBACK + ":" + each));

    config.setProperty("hazelcast.logging.type", "slf4j");
    config.setProperty("hazelcast.wait.seconds.before.join", "0");
    config.getCPSubsystemConfig().setCPMemberCount(MEMBERS);
    config.getMapConfig("plain").setBackupCount(1).setAsyncBackupCount(0);
    // The default near cache would deserialize every hit, and omit the member's own third.
    var near =
        new NearCacheConfig()
            .setInMemoryFormat(InMemoryFormat.OBJECT)
            .setCacheLocalEntries(true)
            .setTimeToLiveSeconds((int) TimeUnit.HOURS.toSeconds(1));
    config.getMapConfig("near").setBackupCount(1).setAsyncBackupCount(0).setNearCacheConfig(near);
    return config;
  }

  public Callable<AutoCloseable> lock(String name) {
    FencedLock lock = member.getCPSubsystem().getLock(name);
    return () -> {
      lock.lockAndGetFence();
      return lock::unlock;
    };
  }

  public Function<String, @Nullable String> reader(String cache) {
    return map(cache)::get;
  }

  /** Uses {@code set}, because {@code put} would also fetch the previous value. */
  public BiConsumer<String, String> writer(String cache) {
    return map(cache)::set;
  }

  public long nearHits(String cache) {
    return map(cache).getLocalMapStats().getNearCacheStats().getHits();
  }

  private IMap<String, String> map(String name) {
    return member.getMap(name);
  }
}

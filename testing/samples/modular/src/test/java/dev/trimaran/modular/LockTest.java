package dev.trimaran.modular;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.testcluster.TrimaranCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.redisson.Redisson;
import org.redisson.config.Config;

/** Redisson implements its locks in Lua. */
class LockTest {

  @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

  @Test
  void aLockHasOneHolder() {
    var config = new Config();
    config.useSingleServer().setAddress(cluster.redisUri().toString());
    var first = Redisson.create(config);
    var second = Redisson.create(config);
    try {
      assertTrue(first.getLock("job").tryLock());
      assertFalse(second.getLock("job").tryLock());
      first.getLock("job").unlock();
      assertTrue(second.getLock("job").tryLock());
    } finally {
      first.shutdown();
      second.shutdown();
    }
  }
}

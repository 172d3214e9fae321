package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.ClassUtils;

/**
 * Spring Integration's view of the cluster's locks. It stores nothing, because the client's views
 * of one name share their hold count.
 */
final class ClusterLockRegistry implements LockRegistry<Lock> {
  private final Trimaran trimaran;

  ClusterLockRegistry(Trimaran trimaran) {
    this.trimaran = trimaran;
  }

  @Override
  public Lock obtain(Object key) {
    // The toString of another class can differ between JVMs, and the lock would then exclude
    // nobody.
    if (key instanceof String
        || key instanceof UUID
        || key instanceof Long
        || key instanceof Integer) {
      return trimaran.lock(key.toString()).asLock();
    }
    throw new IllegalArgumentException(
        "cannot use a "
            + ClassUtils.getDescriptiveType(key)
            + " as the name of a lock: use a String, UUID, Long or Integer");
  }
}

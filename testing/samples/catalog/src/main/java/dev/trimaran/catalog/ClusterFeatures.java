package dev.trimaran.catalog;

import dev.trimaran.client.Trimaran;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.job.JobRun;
import dev.trimaran.spring.job.OncePerCluster;
import java.util.concurrent.locks.Lock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Uses the starter's jobs, locks, maps and event store. */
@Configuration(proxyBeanMethods = false)
@Profile("features")
@EnableScheduling
class ClusterFeatures {
  record Counted(int number) {}

  private final Trimaran trimaran;
  private final LockRegistry<Lock> locks;

  ClusterFeatures(Trimaran trimaran, LockRegistry<Lock> locks) {
    this.trimaran = trimaran;
    this.locks = locks;
  }

  @Bean
  JsonEvents events() {
    return JsonEvents.of(Counted.class);
  }

  @OncePerCluster("count")
  @Scheduled(fixedRate = 1000)
  void count() {
    JobRun.current(); // Fails if Spring runs the method without the lock.
    Lock lock = locks.obtain("counts");
    lock.lock();
    try {
      trimaran.map("counts", String.class, Counted.class).put("last", new Counted(1));
    } finally {
      lock.unlock();
    }
  }
}

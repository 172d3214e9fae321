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

/** Uses the starter's other features, whose Spring types differ between Spring Boot 3.5 and 4. */
@Configuration(proxyBeanMethods = false)
@Profile("features")
@EnableScheduling
@SuppressWarnings("rawtypes") // LockRegistry has no type parameter in Spring Boot 3.5.
class ClusterFeatures {
  record Counted(int number) {}

  private final Trimaran trimaran;
  private final LockRegistry locks;

  ClusterFeatures(Trimaran trimaran, LockRegistry locks) {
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

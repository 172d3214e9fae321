package dev.trimaran.benchmarks.library.child;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.FencedLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** A client of the servers that a system property names. It has only locks. */
public final class RemoteLocks {
  public static final String ENDPOINTS = "bench.endpoints";

  private final Trimaran client = Trimaran.builder().etcd(System.getProperty(ENDPOINTS)).build();

  public RemoteLocks(Path unusedDirectory, List<Integer> unusedPorts) {}

  public Callable<AutoCloseable> lock(String name) {
    FencedLock lock = client.lock(name);
    return () -> lock.acquire(Duration.ofMinutes(2));
  }
}

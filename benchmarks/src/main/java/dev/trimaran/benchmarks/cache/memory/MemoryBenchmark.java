package dev.trimaran.benchmarks.cache.memory;

import dev.trimaran.benchmarks.cache.resp.Loader;
import dev.trimaran.benchmarks.cache.resp.SetRequests;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Fills each server with entries and reads its resident memory before and after. Each measurement
 * uses a fresh server, and no other server runs at the same time. The order of the servers rotates
 * from round to round.
 */
public final class MemoryBenchmark {

  /** Time for a server to finish background work, such as memcached resizing its hash table. */
  private static final long SETTLE_MILLIS = 2_000;

  private final MemoryPlan plan;
  private final Consumer<String> progress;

  public MemoryBenchmark(MemoryPlan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /** Runs all rounds and returns the results in order of measurement. */
  public List<MemoryCell> run(List<CacheProgram> programs)
      throws IOException, InterruptedException {
    List<MemoryCell> all = new ArrayList<>();
    for (int round = 1; round <= plan.rounds(); round++) {
      for (MemoryPlan.Shape shape : plan.shapes()) {
        for (int i = 0; i < programs.size(); i++) {
          CacheProgram program = programs.get((i + round - 1) % programs.size());
          MemoryCell footprint = measure(program, shape, round);
          all.add(footprint);
          progress.accept(MemoryReport.line(footprint));
        }
      }
    }
    return List.copyOf(all);
  }

  private MemoryCell measure(CacheProgram program, MemoryPlan.Shape shape, int round)
      throws IOException, InterruptedException {
    try (RunningCache server = RunningCache.start(program)) {
      try {
        TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
        long empty = server.residentBytes();
        var meter = new CpuMeter(List.of(server.pid()));
        meter.start();
        Loader.fill(server.address(), filler(program, shape), shape.entries());
        CpuReading cpu = meter.read();
        TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
        long held = EntryCount.of(server);
        if (held != shape.entries()) {
          throw new IOException(
              "it holds "
                  + held
                  + " of "
                  + shape.entries()
                  + " entries; give it more memory, or reduce --entries");
        }
        long loaded = server.residentBytes();
        TimeUnit.SECONDS.sleep(plan.restSeconds());
        return new MemoryCell(
            shape,
            program.name(),
            round,
            empty,
            loaded,
            server.residentBytes(),
            shape.entries() / cpu.wall(),
            1e6 * cpu.servers() / shape.entries(),
            cpu.foreignPercent());
      } catch (IOException e) {
        throw server.keepLogAndWrap("loading " + shape.entries() + " entries", e);
      }
    }
  }

  private SetRequests filler(CacheProgram program, MemoryPlan.Shape shape) {
    int seconds = shape.timeToLive() ? MemoryPlan.TTL_SECONDS : 0;
    return switch (program.protocol()) {
      case RESP -> SetRequests.redis(MemoryPlan.KEY_FORMAT, plan.valueBytes(), seconds);
      case MEMCACHED -> SetRequests.memcached(MemoryPlan.KEY_FORMAT, plan.valueBytes(), seconds);
    };
  }
}

package dev.trimaran.benchmarks.cache.server;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.report.SuiteResult;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The programs and options that the cache suites share. */
public abstract class CacheSuiteCommand extends SuiteCommand {

  protected static final String VALKEY = SuiteResult.VALKEY;
  protected static final String REDIS = SuiteResult.REDIS;
  protected static final String MEMCACHED = "memcached";
  protected static final String ANSWERER = SuiteResult.EMPTY_SERVER;

  /** A value must have room for its key's number. */
  protected static final int MIN_VALUE_BYTES = 12;

  protected static final int MAX_VALUE_BYTES = 1 << 20;

  @Option(
      names = "--valkey",
      paramLabel = "PATH",
      description = "Path or name of the Valkey executable (default: valkey-server).")
  private String valkey = "valkey-server";

  @Option(
      names = "--redis",
      paramLabel = "PATH",
      description = "Path or name of the Redis executable (default: redis-server).")
  private String redis = "redis-server";

  @Option(
      names = "--memcached",
      paramLabel = "PATH",
      description =
          "Path or name of the memcached executable, for the memory benchmark (default: memcached).")
  private String memcached = MEMCACHED;

  @Option(
      names = "--redis-benchmark",
      paramLabel = "PATH",
      description =
          "Path or name of the load generator for the throughput benchmark (default:"
              + " redis-benchmark, or else valkey-benchmark).")
  private String loadGenerator = "";

  /** Starts the program and measures the suite's rows. */
  protected abstract void measure(CacheProgram program, Turn turn)
      throws IOException, InterruptedException;

  /** Returns the program as this suite runs it. By default, its persistence stays off. */
  protected CacheProgram configure(CacheProgram program) {
    return program;
  }

  protected final String loadGenerator() {
    if (!loadGenerator.isEmpty()) {
      return loadGenerator;
    }
    return Stream.of("redis-benchmark", "valkey-benchmark")
        .filter(name -> Executables.find(name).isPresent())
        .findFirst()
        .orElse("redis-benchmark");
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, VALKEY, REDIS);
  }

  /** Prefers Valkey, unless it is not installed or the options select only Redis. */
  @Override
  protected List<String> competitors() {
    if (isSpecified("--redis")) {
      return isSpecified("--valkey") ? List.of(VALKEY, REDIS) : List.of(REDIS);
    }
    boolean hasValkey = isSpecified("--valkey") || Executables.find(valkey).isPresent();
    return hasValkey ? List.of(VALKEY) : List.of(VALKEY, REDIS);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    CacheProgram plain =
        switch (name) {
          case VALKEY -> CacheProgram.valkey(valkey);
          case REDIS ->
              CacheProgram.redis(
                  redis,
                  "install it (Debian: apt-get install redis-server), or specify --redis PATH");
          case MEMCACHED -> CacheProgram.memcached(memcached);
          case ANSWERER -> CacheProgram.answerer();
          default -> CacheProgram.trimaran(launcher(name));
        };
    CacheProgram program = configure(plain);
    boolean hasJit = !program.isRedis() && !name.equals(MEMCACHED);
    return new Contender(program.describe(), hasJit, turn -> measure(program, turn));
  }
}

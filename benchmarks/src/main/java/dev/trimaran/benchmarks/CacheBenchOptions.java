package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options shared by the cache benchmarks: the servers to run and the output format. */
final class CacheBenchOptions {

  @Option(
      names = "--rivals",
      paramLabel = "NAME",
      split = ",",
      description =
          "Comma-separated list of the servers to compare: trimaran, released (an earlier Trimaran"
              + " release), redis, memcached or answerer (a stub server that shows the maximum"
              + " speed of the load generator). The first server is compared with each of the"
              + " others. A name can be repeated (default: trimaran and redis, plus memcached if"
              + " the benchmark supports it).")
  List<String> rivals = List.of();

  @Option(
      names = "--redis",
      paramLabel = "PATH",
      defaultValue = "redis-server",
      description = "Path or name of the Redis executable (default: ${DEFAULT-VALUE}).")
  String redis = "redis-server";

  @Option(
      names = "--memcached",
      paramLabel = "PATH",
      defaultValue = "memcached",
      description = "Path or name of the memcached executable (default: ${DEFAULT-VALUE}).")
  String memcached = "memcached";

  @Option(
      names = "--trimaran",
      paramLabel = "PATH",
      defaultValue = "",
      description =
          "Path of the trimaran script to benchmark (default: the script that started this"
              + " command).")
  String trimaran = "";

  @Option(
      names = "--released",
      paramLabel = "PATH",
      defaultValue = "",
      description =
          "Path of the trimaran script of an earlier release. It is used when --rivals includes"
              + " \"released\".")
  String released = "";

  @Option(
      names = "--redis-benchmark",
      paramLabel = "PATH",
      defaultValue = "redis-benchmark",
      description =
          "Path or name of the load generator for the throughput benchmark (default:"
              + " ${DEFAULT-VALUE}).")
  String redisBenchmark = "redis-benchmark";

  @Option(
      names = "--quick",
      description = "Run fewer and shorter measurements, which takes about a minute per benchmark.")
  boolean quick;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "table",
      description = "Output format: table or json (default: table).")
  ResultFormat output = ResultFormat.table;

  /** Returns the programs selected by {@code --rivals}, or the given defaults. */
  List<CacheProgram> programs(String... defaults) throws IOException {
    List<CacheProgram> found = new ArrayList<>();
    for (String name : rivals.isEmpty() ? List.of(defaults) : rivals) {
      CacheProgram program =
          switch (name) {
            case "trimaran" -> CacheProgram.trimaran(trimaran);
            case "released" ->
                CacheProgram.trimaran(ProgramVersion.released(released)).withName(name);
            case "redis" -> CacheProgram.redis(redis);
            case "memcached" -> CacheProgram.memcached(memcached);
            case "answerer" -> CacheProgram.answerer();
            default ->
                throw new IOException(
                    "unknown cache "
                        + name
                        + "; choose from trimaran, released, redis, memcached, answerer");
          };
      long same = found.stream().filter(other -> other.version().equals(program.version())).count();
      found.add(same == 0 ? program : program.withName(name + "-" + (same + 1)));
    }
    return found;
  }
}

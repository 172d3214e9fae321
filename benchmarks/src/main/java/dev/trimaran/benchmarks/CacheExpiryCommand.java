package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.expiry.ExpiryBenchmark;
import dev.trimaran.benchmarks.cache.expiry.ExpiryCell;
import dev.trimaran.benchmarks.cache.expiry.ExpiryPlan;
import dev.trimaran.benchmarks.cache.expiry.ExpiryReport;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.Protocol;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench cache expiry}. */
@Command(
    name = "expiry",
    mixinStandardHelpOptions = true,
    description = {
      "Measures how promptly the cache expires keys.",
      "Sets a number of probe keys with a TTL, and measures the delay between each key's expiry"
          + " time and the notification that the key has expired. Meanwhile, the cache holds many"
          + " background keys that also have a TTL."
    },
    footer = {"", "Example:", "  trimaran bench cache expiry --others 0,100000"})
final class CacheExpiryCommand implements Callable<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Mixin CacheBenchOptions options = new CacheBenchOptions();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of times each measurement is repeated on every server (default: 3, or 1 with"
              + " --quick).")
  @Nullable Integer rounds;

  @Option(
      names = "--others",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of background key counts. The benchmark runs once for each count"
              + " (default: 0,10000,100000,1000000; with --quick: 0,100000).")
  List<Long> others = List.of();

  @Option(
      names = "--probes",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of probe keys whose expiry is timed (default: 1000).")
  int probes;

  @Option(
      names = "--spread",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      defaultValue = "5",
      description =
          "Period over which the expiry times of the probe keys are distributed, in seconds"
              + " (default: 5).")
  double spread;

  @Option(
      names = "--window",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Time to wait for notifications after the last expiry time, in seconds (default: 30, or"
              + " 10 with --quick).")
  @Nullable Double window;

  @Override
  public Integer call() throws Exception {
    double defaultWindow = options.quick ? 10 : 30;
    var plan =
        new ExpiryPlan(
            rounds == null ? (options.quick ? 1 : 3) : rounds,
            others.isEmpty() ? defaultKeyCounts() : others,
            probes,
            spread,
            window == null ? defaultWindow : window);
    List<CacheProgram> programs = options.programs("trimaran", "redis");
    if (programs.stream().anyMatch(program -> program.protocol() != Protocol.RESP)) {
      throw new IllegalArgumentException(
          "memcached does not send expiry notifications; use --rivals trimaran,redis");
    }
    CacheOutput.programs(spec, programs);
    List<ExpiryCell> all = new ExpiryBenchmark(plan, CacheOutput.progress(spec)).run(programs);
    PrintWriter out = spec.commandLine().getOut();
    switch (options.output) {
      case table -> {
        out.println(CacheOutput.comparisonHeading(programs));
        out.println(heading(plan));
        out.print(new ExpiryReport(all).table());
      }
      case json ->
          out.println(CacheOutput.json(Map.of("plan", plan, "servers", programs, "lags", all)));
    }
    out.flush();
    return 0;
  }

  private List<Long> defaultKeyCounts() {
    return options.quick ? List.of(0L, 100_000L) : List.of(0L, 10_000L, 100_000L, 1_000_000L);
  }

  private static String heading(ExpiryPlan plan) {
    return String.format(
        Locale.ROOT,
        "notify-keyspace-events Ex; %d keys expire within %.1f s, and notifications are awaited for"
            + " %.1f s more%n%d rounds, each on a fresh server running alone; medians, with (min .."
            + " max) of p99%nevents: notifications received in the worst round; a lag marked with >"
            + " is a lower bound%n",
        plan.probes(),
        plan.spreadSeconds(),
        plan.windowSeconds(),
        plan.rounds());
  }
}

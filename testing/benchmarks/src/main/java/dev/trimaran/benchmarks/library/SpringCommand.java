package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Contender;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code trimaran bench spring}. */
@Command(
    name = "spring",
    mixinStandardHelpOptions = true,
    description =
        "Compares @Cacheable methods on the local cache with Caffeine. Programs: trimaran, released,"
            + " caffeine.",
    footer = {"", "Example:", "  trimaran bench spring --first 0"})
public final class SpringCommand extends SpringSuiteCommand {

  private static final String CAFFEINE = "caffeine";

  public SpringCommand() {
    super(CAFFEINE, CAFFEINE, List.of("record:hit", "record:miss", "list:hit", "list:miss"));
  }

  @Override
  protected Contender contender(String name) throws IOException {
    if (name.equals(CAFFEINE)) {
      return application(
          name,
          jarVersion(CAFFEINE),
          _ ->
              withFixedHeap(
                  "-Dbench.cache-manager=CaffeineCacheManager", "-Dspring.cache.type=caffeine"));
    }
    return application(
        name,
        launcher(name).version(),
        _ ->
            withFixedHeap(
                "-Dbench.cache-manager=TrimaranCaches",
                "-Dtrimaran.cache.replace-provider=true",
                "-Dtrimaran.cache.max-size=32MB"));
  }

  /** The misses would enlarge the heap, and the hits would then pay for its page faults. */
  private static List<String> withFixedHeap(String... flags) {
    return Stream.concat(Stream.of("-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch"), Stream.of(flags))
        .toList();
  }

  @Override
  protected String method() {
    return super.method()
        + " The record has a String and a long. Caffeine shares its objects with the caller, and is"
        + " limited to 10,000 entries. Trimaran returns copies, and is limited to 32 MB.";
  }
}

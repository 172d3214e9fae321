package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench spring-server}. */
@Command(
    name = "spring-server",
    mixinStandardHelpOptions = true,
    description =
        "Compares @Cacheable methods on a cache server with Spring Data Redis on Valkey. Programs:"
            + " trimaran, released, valkey.",
    footer = {"", "Example:", "  trimaran bench spring-server --first 0"})
public final class SpringServerCommand extends SpringSuiteCommand {

  private static final String VALKEY = "valkey";
  private static final String CLIENT_JAR = "spring/spring-data-redis";

  @Option(
      names = "--valkey",
      paramLabel = "PATH",
      description = "Path or name of the Valkey executable (default: valkey-server).")
  private String valkey = "valkey-server";

  public SpringServerCommand() {
    super(VALKEY, CLIENT_JAR, List.of("list:hit", "list:miss"));
  }

  @Override
  protected Contender contender(String name) throws IOException {
    if (name.equals(VALKEY)) {
      CacheProgram server = CacheProgram.valkey(valkey);
      return application(
          name,
          server.version() + " with " + jarVersion(CLIENT_JAR),
          group ->
              List.of(
                  "-Dbench.cache-manager=RedisCacheManager",
                  "-Dspring.cache.type=redis",
                  "-Dspring.data.redis.url=" + start(server, group)));
    }
    CacheProgram server = CacheProgram.trimaran(launcher(name));
    return application(
        name,
        server.version(),
        group ->
            List.of(
                "-Dbench.cache-manager=ClusterCaches",
                "-Dtrimaran.cache.replace-provider=true",
                "-Dtrimaran.cluster.redis=" + start(server, group)));
  }

  /** Starts a server, and returns its URI. */
  private static String start(CacheProgram server, ServerGroup group)
      throws IOException, InterruptedException {
    return "redis://127.0.0.1:" + RunningCache.start(server, group).address().getPort();
  }

  @Override
  protected String method() {
    return super.method()
        + " Each server is one node without persistence, and both clients have their default"
        + " settings. Spring Data Redis uses Lettuce and Java serialization, and does not wait for a"
        + " put. Trimaran waits for each put, which includes a copy in JSON.";
  }
}

package dev.trimaran.apichaos.application;

import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.HistoryWriter;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.embedded.EmbeddedMember;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * An application process. Its arguments are a {@link Launch} and, for an embedded member, the flags
 * that a server would receive. It runs until it is killed or its standard input is closed.
 */
public final class Application {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private Application() {}

  public static void main(String[] args) throws IOException {
    // An exception that the API does not document must not go unnoticed.
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    List<String> flags = List.of(args);
    Launch launch = JsonMapper.shared().readValue(value(flags, Launch.FLAG), Launch.class);
    ProxySelector.setDefault(
        ProxySelector.of(new InetSocketAddress("127.0.0.1", launch.proxyPort())));
    var history =
        new HistoryWriter(
            Path.of(launch.directory()), launch.name() + "-" + ProcessHandle.current().pid());
    Trimaran client =
        launch.embedded()
            ? startMember(launch, flags).client()
            : configure(Trimaran.builder(), launch)
                .uri("trimaran://" + String.join(",", launch.endpoints()))
                .build();
    new Driver(client, launch, history).start();
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }

  /** A wiped member receives the same settings, and must rejoin automatically. */
  private static EmbeddedMember startMember(Launch launch, List<String> flags) {
    List<String> endpoints = launch.endpoints();
    EmbeddedMember member =
        EmbeddedMember.builder()
            .members(
                IntStream.range(0, endpoints.size())
                    .mapToObj(at -> "n" + (at + 1) + "=" + endpoints.get(at))
                    .toArray(String[]::new))
            .name(value(flags, "--name"))
            .directory(Path.of(launch.directory()))
            .setting("server.roles", value(flags, "--roles"))
            .setting("chaos.allowed", "true")
            .setting("dashboard.listen", value(flags, "--dashboard-listen"))
            // The checkers need the store's whole history.
            .setting("store.auto-compaction-mode", "periodic")
            .setting("store.auto-compaction-retention", "0")
            .client(client -> configure(client, launch))
            .start();
    // On a small machine, failing calls would slow down the member's start.
    member.awaitReady(Duration.ofDays(1));
    return member;
  }

  private static TrimaranBuilder configure(TrimaranBuilder client, Launch launch) {
    return client.redis(launch.cacheAddresses()).timeout(TIMEOUT).sessionTtl(Fixture.SESSION_TTL);
  }

  private static String value(List<String> flags, String flag) {
    return flags.get(flags.indexOf(flag) + 1);
  }
}

package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.cluster.LocalCredentials;
import dev.trimaran.cli.cluster.LocalCredentials.Password;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports events between secure clusters, and then restarts, backs up and restores the target. */
@Tag("long")
class EventImportIT extends WithLocalCluster {
  private static final String PATIENT = " --timeout 30";
  private static final String EQUAL = "the source and the target are equal";

  private Path source() {
    return cluster().resolveSibling("source");
  }

  @AfterEach
  void stopSource() {
    Invocation.of("down --force --dir " + source());
  }

  /** Starts the source, and returns the arguments that select it. */
  private String startSource() throws IOException {
    up(" --secure --nodes 1 --no-cache");
    run("stream append order-1 Placed {}" + PATIENT);
    run("stream append order-1 Paid {}" + PATIENT);
    run("stream append order-2 Placed {}" + PATIENT);
    run("stream delete order-2" + PATIENT);
    run("sub create order-1 mail --from 1" + PATIENT);
    run("down");
    Files.move(cluster(), source());
    Invocation started = Invocation.of("up --timeout 120 --dir " + source());
    assertThat(started.exit()).as(started.err()).isZero();
    LocalCredentials own = LocalCredentials.in(source()).orElseThrow();
    return "kurrentdb://admin:%s@%s --source-cacert %s --source-cert %s --source-key %s"
        .formatted(
            Files.readString(own.file(Password.EVENTS)).strip(),
            LocalCluster.eventsEndpoints(source()).getFirst(),
            own.authority(),
            own.certificate(),
            own.key());
  }

  @Test
  void anImportWithTlsAndLoginsSurvivesARestartAndARestore() throws IOException {
    String command = "import " + startSource();
    up(" --secure --nodes 3 --no-cache");

    assertThat(attempt(command.replace("admin:", "admin:wrong")).err()).contains("denied access");
    assertThat(run(command)).contains(EQUAL).containsPattern("events written +4\n");

    run("down");
    run("up --timeout 120");
    assertThat(run(command)).contains(EQUAL).containsPattern("events written +0\n");

    Path backup = cluster().resolveSibling("backup");
    run("stream backup --to " + backup + PATIENT);
    String port = LocalCluster.endpoints(cluster()).getFirst().replaceFirst(".*:", "");
    run("down");
    Files.move(cluster(), cluster().resolveSibling("backed-up"));
    run("stream restore " + backup + " --port-base " + port);
    run("up --timeout 120");
    assertThat(run("sub list" + PATIENT)).contains("mail");
    assertThat(run(command)).contains(EQUAL).containsPattern("events written +0\n");
  }
}

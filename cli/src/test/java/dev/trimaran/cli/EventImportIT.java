package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports events between secure clusters, and then restarts, backs up and restores the target. */
@Tag("slow")
class EventImportIT {

  private static final String EQUAL = "the source and the target are equal";

  @AutoClose private final ProcessCluster cluster;
  @AutoClose private final ProcessCluster source;

  EventImportIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
    source = new ProcessCluster(temporary.resolve("source"));
  }

  /** Starts the source, and returns the arguments that select it. */
  private String startSource() throws IOException {
    source.create("up --secure --nodes 1 --no-cache");
    source.run("stream append order-1 Placed {}");
    source.run("stream append order-1 Paid {}");
    source.run("stream append order-2 Placed {}");
    source.run("stream delete order-2");
    source.run("sub create order-1 mail --from 1");

    LocalCredentials own = LocalCredentials.in(source.directory).orElseThrow();
    return "kurrentdb://admin:%s@%s --source-cacert %s --source-cert %s --source-key %s"
        .formatted(
            Files.readString(own.file(Password.EVENTS)).strip(),
            new ClusterDirectory(source.directory).endpoints(Service.EVENTS).getFirst(),
            own.authority(),
            own.certificate(),
            own.key());
  }

  @Test
  void anImportWithTlsAndAuthenticationSurvivesARestartAndARestore() throws IOException {
    String command = "import " + startSource();
    cluster.create("up --secure --nodes 3 --no-cache");

    assertThat(cluster.attempt(command.replace("admin:", "admin:wrong")).err())
        .contains("denied access");
    assertThat(cluster.run(command)).contains(EQUAL).containsPattern("events written +4\n");

    cluster.run("down");
    cluster.run("up");
    assertThat(cluster.run(command)).contains(EQUAL).containsPattern("events written +0\n");

    Path backup = cluster.directory.resolveSibling("backup");
    cluster.run("stream backup --to " + backup);
    String port =
        new ClusterDirectory(cluster.directory)
            .endpoints(Service.KV)
            .getFirst()
            .replaceFirst(".*:", "");
    cluster.run("down");
    Files.move(cluster.directory, cluster.directory.resolveSibling("backed-up"));
    cluster.run("stream restore " + backup + " --port-base " + port);
    cluster.run("up");
    assertThat(cluster.run("sub list")).contains("mail");
    assertThat(cluster.run(command)).contains(EQUAL).containsPattern("events written +0\n");
  }
}

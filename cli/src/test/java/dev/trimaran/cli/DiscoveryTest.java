package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.discovery.Clusters;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The CLI needs only one address and one credentials file to reach all systems of a cluster. */
@Tag("slow")
class DiscoveryTest {

  @TempDir private Path directory = Path.of("");

  private static String freeAddress() {
    return "127.0.0.1:" + FreePorts.pick();
  }

  private Invocation backUp(String options) {
    return Invocation.of("backup --to " + directory.resolve("backup") + " " + options);
  }

  private RunningRoles start(String store, String flags) throws IOException {
    String line =
        ("--name=n1 --data-dir=%s --listen-peer=%s --listen-client=%s"
                + " --events-listen=%s --cache-listen=%s %s")
            .formatted(
                directory.resolve("data"),
                freeAddress(),
                store,
                freeAddress(),
                freeAddress(),
                flags);
    Map<String, String> passwords =
        flags.contains("--tls")
            ? Map.of(
                "TRIMARAN_CACHE_PASSWORD", "c-secret", "TRIMARAN_EVENTS_ADMIN_PASSWORD", "e-secret")
            : Map.of();
    var settings = ResolvedSettings.of(Dialect.TRIMARAN, List.of(line.split(" ")), passwords);
    return RunningRoles.start(ConfigReader.read(settings), Instruments.NONE);
  }

  private static void awaitReady(RunningRoles node) {
    node.ready().orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Test
  void backsUpASecuredClusterFromOneAddress() throws IOException {
    Path certificate = directory.resolve("node.crt");
    Path key = directory.resolve("node.key");
    Credential.selfSigned(CertificateRequest.server("node", "127.0.0.1")).write(certificate, key);
    Path file =
        Files.writeString(
            directory.resolve("prod.conf"),
            "tls-ca=node.crt\nevents-user=admin\nevents-password=e-secret\ncache-password=c-secret\n");
    String store = freeAddress();
    String options = "--timeout 30 --endpoints trimaran://" + store + " --credentials " + file;
    try (var node =
        start(store, "--roles=kv,cache,events --tls-cert=" + certificate + " --tls-key=" + key)) {
      awaitReady(node);
      Invocation.of("cache set k v " + options).success();
      assertThat(backUp("--cache " + options).success())
          .contains("store   revision", "events  position", "cache   keys      1");
      backUp("--endpoints " + store).assertFails(3, "uses TLS");
      // The event store has no TLS option, but must not be contacted in clear text.
      backUp("--endpoints " + store + " --kv-tls-ca " + certificate)
          .assertFails(3, "not signed by a trusted authority");
      Files.writeString(file, "tls-ca=node.crt\ncache-password=wrong\n");
      Invocation.of("cache get k " + options).assertFails(6, "(--credentials)");
    }
  }

  @Test
  void findsTheOtherNodesAndSkipsASeedThatIsDown() throws IOException {
    try (var cluster = InProcessCluster.eventStore(directory, 2)) {
      List<String> all = List.of(cluster.addresses().split(","));
      String uri = "trimaran://" + freeAddress() + "," + all.getFirst();
      Await.until(
          "both nodes are found",
          () ->
              Clusters.discover(uri, Map.of(), Set.of(Service.values()), Await.TIMEOUT)
                  .service(Service.EVENTS)
                  .orElseThrow()
                  .addresses()
                  .equals(all));
      assertThat(backUp("--events-endpoints " + all.getLast()).success())
          .contains("events  position");
      assertThat(backUp("--cache --events-endpoints " + all.getLast()).failure())
          .contains("runs no cache");
    }
  }

  @Test
  void rejectsAnAdvertisedAddressAtWhichAnotherClusterResponds() throws IOException {
    String store = freeAddress();
    try (var other = InProcessCluster.eventStore(directory, 1);
        var node = start(store, "--roles=kv,events --events-advertise=" + other.addresses())) {
      awaitReady(node);
      assertThat(backUp("--endpoints " + store).failure()).contains("another node responds there");
    }
  }
}

package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A real etcd on loopback. Without the program, tests are skipped, except in CI. */
record EtcdProcess(Process process, String address, KvClient client) implements AutoCloseable {

  static EtcdProcess start(Path directory) throws IOException {
    String address = "127.0.0.1:" + FreePorts.pick();
    String peer = "http://127.0.0.1:" + FreePorts.pick();
    var command =
        new ProcessBuilder(
            "etcd",
            "--data-dir=" + directory.resolve("etcd"),
            "--listen-client-urls=http://" + address,
            "--advertise-client-urls=http://" + address,
            "--listen-peer-urls=" + peer,
            "--initial-advertise-peer-urls=" + peer,
            "--initial-cluster=default=" + peer);
    Process process;
    try {
      process =
          command
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("etcd.log").toFile())
              .start();
    } catch (IOException e) {
      if (System.getenv("CI") != null) {
        throw e;
      }
      System.out.println("The import from etcd is not tested (Debian: apt install etcd-server)");
      return abort("etcd is not installed");
    }
    return new EtcdProcess(process, address, connect(List.of(address)));
  }

  /** Returns a client that waits for a server that is starting. */
  static KvClient connect(List<String> addresses) {
    return KvClient.connect(KvClientConfig.of(addresses).withTimeout(Duration.ofMinutes(1)));
  }

  void etcdctl(String line) throws IOException {
    String[] words =
        ("etcdctl --dial-timeout=60s --command-timeout=60s --endpoints " + address + " " + line)
            .split(" ");
    Process etcdctl = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(etcdctl.getInputStream().readAllBytes(), UTF_8);
    assertThat(etcdctl.onExit().join().exitValue()).as(output).isZero();
  }

  @Override
  public void close() {
    client.close();
    process.destroyForcibly().onExit().join();
  }
}

package dev.trimaran.benchmarks.cluster;

import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A key-value server program that accepts etcd's flags.
 *
 * @param name the name used in reports
 * @param version the version that the program reports
 * @param command the command line without the flags
 */
public record KvProgram(String name, String version, List<String> command) {

  public KvProgram {
    command = List.copyOf(command);
  }

  /**
   * Returns the current Trimaran server.
   *
   * @param launcher the path of the launcher, or empty for the launcher that started this process
   */
  public static KvProgram trimaran(String launcher) throws IOException {
    return launched("trimaran", ProgramVersion.launcher(launcher));
  }

  /**
   * Returns an earlier release of Trimaran.
   *
   * @param launcher the path of that release's launcher
   */
  public static KvProgram released(String launcher) throws IOException {
    return launched("released", ProgramVersion.released(launcher));
  }

  private static KvProgram launched(String name, String path) throws IOException {
    return new KvProgram(
        name, ProgramVersion.firstLine(List.of(path, "--version")), List.of(path, "etcd"));
  }

  /**
   * Returns the locally installed etcd.
   *
   * @param binary the path or name of the executable
   */
  public static KvProgram etcd(String binary) throws IOException {
    try {
      return new KvProgram(
          "etcd", ProgramVersion.firstLine(List.of(binary, "--version")), List.of(binary));
    } catch (IOException e) {
      throw new IOException(
          "etcd was not found ("
              + binary
              + "), but is needed as the baseline; install it (Debian: apt-get install"
              + " etcd-server), specify --etcd PATH, or skip it with --rivals trimaran",
          e);
    }
  }

  /** Returns the complete command line of one node. */
  List<String> commandLine(Member self, List<Member> all, Path data) {
    var peers = new StringBuilder();
    for (Member member : all) {
      peers.append(peers.isEmpty() ? "" : ",").append(member.name()).append('=');
      peers.append(member.peerUrl());
    }
    List<String> line = new ArrayList<>(command);
    line.addAll(
        List.of("--name", self.name(), "--data-dir", data.toString(), "--listen-client-urls"));
    line.addAll(List.of(self.clientUrl(), "--advertise-client-urls", self.clientUrl()));
    line.addAll(List.of("--listen-peer-urls", self.peerUrl()));
    line.addAll(List.of("--initial-advertise-peer-urls", self.peerUrl()));
    line.addAll(List.of("--initial-cluster", peers.toString()));
    line.addAll(List.of("--initial-cluster-token", "bench", "--initial-cluster-state", "new"));
    return line;
  }

  /** One node's name and addresses. */
  record Member(String name, String scheme, int clientPort, int peerPort) {

    String endpoint() {
      return "127.0.0.1:" + clientPort;
    }

    String clientUrl() {
      return scheme + "://127.0.0.1:" + clientPort;
    }

    String peerUrl() {
      return scheme + "://127.0.0.1:" + peerPort;
    }
  }
}

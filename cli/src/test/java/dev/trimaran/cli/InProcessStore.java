package dev.trimaran.cli;

import dev.trimaran.base.net.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.node.Instruments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A key-value store of one node in this process, and a client without TLS. */
record InProcessStore(RunningRoles node, Path data, int port, KvClient client)
    implements AutoCloseable {

  static InProcessStore start(Path directory, String... flags) throws IOException {
    return start(newData(directory), FreePorts.pick(), flags);
  }

  private static InProcessStore start(Path data, int port, String... flags) throws IOException {
    List<String> words = new ArrayList<>(List.of(flags));
    words.add("--roles=kv");
    words.add("--data-dir=" + data);
    words.add("--listen-client=127.0.0.1:" + port);
    words.add("--listen-peer=127.0.0.1:0");
    var config = ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
    RunningRoles node = RunningRoles.start(config, Instruments.NONE);
    node.ready().join();
    return new InProcessStore(node, data, port, EtcdProcess.connect(List.of("127.0.0.1:" + port)));
  }

  /** Replaces this store with an empty store that has the same address and the same cluster ID. */
  InProcessStore recreate(Path directory, String... flags) throws IOException {
    close();
    return start(newData(directory), port, flags);
  }

  InProcessStore restart(String... flags) throws IOException {
    close();
    return start(data, port, flags);
  }

  private static Path newData(Path directory) throws IOException {
    return Files.createTempDirectory(directory, "node");
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  @Override
  public void close() {
    client.close();
    node.close();
  }
}

package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cluster.KvProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the programs for the key-value benchmarks. */
final class KvProgramOptions {

  @Option(
      names = "--rivals",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "trimaran,etcd",
      description =
          "Comma-separated list of the systems to compare: trimaran, released (an earlier Trimaran"
              + " release) or etcd (default: ${DEFAULT-VALUE}).")
  List<String> rivals = List.of();

  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      defaultValue = "etcd",
      description = "Path or name of the etcd executable (default: etcd).")
  String etcd = "etcd";

  @Option(
      names = "--trimaran",
      paramLabel = "PATH",
      defaultValue = "",
      description =
          "Path of the trimaran script to benchmark (default: the script that started this"
              + " command).")
  String trimaran = "";

  @Option(
      names = "--released",
      paramLabel = "PATH",
      defaultValue = "",
      description =
          "Path of the trimaran script of an earlier release. It is used when --rivals includes"
              + " \"released\".")
  String released = "";

  List<KvProgram> rivals() throws IOException {
    List<KvProgram> found = new ArrayList<>();
    for (String name : rivals) {
      found.add(
          switch (name) {
            case "trimaran" -> KvProgram.trimaran(trimaran);
            case "released" -> KvProgram.released(released);
            case "etcd" -> KvProgram.etcd(etcd);
            default ->
                throw new IOException(
                    "unknown system " + name + "; choose from trimaran, released, etcd");
          });
    }
    return found;
  }
}

package dev.trimaran.operations.local.directory;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The server flags in a cluster directory. Every command restarts a node with the flags of that
 * node's last start.
 *
 * @param shared the flags that new nodes inherit
 * @param nodes the flags of each node, by name
 */
public record SavedFlags(ServerFlags shared, Map<String, ServerFlags> nodes) {
  private static final String FILE = "server-flags";

  /** Matches a flag that has no value yet and is not a switch. */
  private static final Pattern AWAITS_VALUE =
      Pattern.compile(
          "--(?!cache-append-only|insecure-bind|chaos$|auth-certificate-users|.*auto-tls)[^=]+");

  public static SavedFlags read(WritableDirectory cluster, List<Member> members)
      throws IOException {
    // Release 0.2.0 saved flags only in the file that enables fault injection.
    ServerFlags shared =
        read(cluster.path().resolve(FILE), read(cluster.chaosMark(), ServerFlags.NONE));
    Map<String, ServerFlags> nodes = new LinkedHashMap<>();
    for (Member member : members) {
      nodes.put(member.name(), read(cluster.home(member).resolve(FILE), shared));
    }
    return new SavedFlags(shared, nodes);
  }

  private static ServerFlags read(Path file, ServerFlags fallback) throws IOException {
    if (!Files.exists(file)) {
      return fallback;
    }
    List<String> words = new ArrayList<>();
    try {
      for (String line : TextInput.decode(TextInput.bytes(file), file.toString())) {
        // Release 0.3.0 wrote each value on a line of its own, even an empty value.
        if (!line.isBlank()
            || (!words.isEmpty() && AWAITS_VALUE.matcher(words.getLast()).matches())) {
          words.add(line.strip());
        }
      }
      return ServerFlags.parse(words).lasting();
    } catch (TrimaranException e) {
      throw TrimaranException.failed(
          "BAD_CLUSTER_FILE",
          file + " cannot be read: " + e.message(),
          "correct the file, which has one --name=value on each line, or delete it");
    }
  }

  /**
   * Saves and returns the flags of a node that is about to be added.
   *
   * @param isNew whether to discard the flags of an earlier node with the same name
   */
  public static ServerFlags add(
      WritableDirectory cluster, Member member, ServerFlags given, boolean isNew)
      throws IOException {
    SavedFlags saved = read(cluster, isNew ? List.of() : List.of(member));
    ServerFlags flags = saved.of(member).with(given);
    new SavedFlags(saved.shared, Map.of(member.name(), flags)).write(cluster);
    return flags;
  }

  public ServerFlags of(Member member) {
    return nodes.getOrDefault(member.name(), shared);
  }

  public void write(WritableDirectory cluster) throws IOException {
    write(cluster.path().resolve(FILE), shared, ServerFlags.NONE);
    if (cluster.isChaosAllowed()) {
      WritableDirectory.setMark(cluster.chaosMark(), true); // Drops the flags of release 0.2.0.
    }
    for (Map.Entry<String, ServerFlags> node : nodes.entrySet()) {
      write(cluster.path().resolve(node.getKey()).resolve(FILE), node.getValue(), shared);
    }
  }

  private static void write(Path file, ServerFlags flags, ServerFlags fallback) throws IOException {
    if (flags.lasting().equals(fallback.lasting())) {
      DurableFiles.delete(file);
    } else {
      DurableFiles.write(file, String.join("\n", flags.lasting().words()) + "\n");
    }
  }
}

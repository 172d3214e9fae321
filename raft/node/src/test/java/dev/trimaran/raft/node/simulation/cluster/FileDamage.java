package dev.trimaran.raft.node.simulation.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.node.healing.Discard;
import dev.trimaran.raft.node.healing.LastDiscard;
import dev.trimaran.simulation.DiskFaults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Flips bits in the files of a simulated node, which may be running or down. */
public final class FileDamage {

  private FileDamage() {}

  /** Damages a random file that has content. Returns its path, or null if there is no such file. */
  public static @Nullable String damageAny(DiskFaults disk, Randomness random) {
    List<String> paths =
        disk.copy().entrySet().stream()
            .filter(file -> usedBytes(file.getValue()) > 0 && !isDiscarded(file.getKey()))
            .map(file -> file.getKey())
            .toList();
    if (paths.isEmpty()) {
      return null;
    }
    String path = paths.get(random.nextInt(paths.size()));
    damage(disk, path, random);
    return path;
  }

  /** Flips a random bit of a file, but not in the zeros with which a segment is preallocated. */
  public static void damage(DiskFaults disk, String path, Randomness random) {
    disk.flipBit(path, random.nextInt(usedBytes(disk, path)), random.nextInt(8));
  }

  /** Returns the length of a file without its trailing zeros. */
  public static int usedBytes(DiskFaults disk, String path) {
    return usedBytes(requireNonNull(disk.copy().get(path), path));
  }

  private static int usedBytes(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }

  /** Lets the node discard files again, although an hour has not passed since the last time. */
  public static void forgetLastHealing(DiskFaults disk) {
    disk.copy()
        .forEach((path, bytes) -> {
          if (path.endsWith(LastDiscard.PATH) && bytes.length == 16 && bytes[0] == 0) {
            disk.flipBit(path, 0, 0);
          }
        });
  }

  /** Returns whether the node has discarded files that it has not deleted yet. */
  public static boolean isHealing(DiskFaults disk) {
    return disk.paths().stream().anyMatch(FileDamage::isDiscarded);
  }

  private static boolean isDiscarded(String path) {
    return ("/" + path).contains("/" + Discard.DIRECTORY + "/");
  }
}

package dev.trimaran.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Injects faults into the disk of one node, whether or not the node is running. */
public final class DiskFaults {

  private final SimulatedNode node;
  private final Trace trace;
  private final FaultSchedule faults;

  DiskFaults(SimulatedNode node, Trace trace, FaultSchedule faults) {
    this.node = node;
    this.trace = trace;
    this.faults = faults;
  }

  /** Changes the latencies, failure rates and capacity of the disk. */
  public void settings(DiskSettings settings) {
    faults.describe("set the disk of node " + node.id + " to " + settings);
    node.image.settings = settings;
  }

  /** Returns the current settings of the disk. */
  public DiskSettings settings() {
    return node.image.settings;
  }

  /**
   * Makes all subsequent syncs fail for the given directory and for the files in it, including
   * those in subdirectories. Pass null to clear the fault.
   */
  public void failSyncsOf(@Nullable String directory) {
    if (directory != null) {
      faults.describeFault("fail the syncs of " + directory + " on node " + node.id);
    }
    node.image.unsyncable = directory;
  }

  /** Returns the number of disk operations that the node has performed, including reads. */
  public long operations() {
    return node.image.operations;
  }

  /** Returns the paths of all files on the disk, sorted. */
  public List<String> paths() {
    return List.copyOf(node.image.paths());
  }

  /** Returns the length of a file in bytes. */
  public long size(String path) {
    return file(path).size();
  }

  /** Silently inverts one stored bit. Bit 0 is the least significant bit of the byte. */
  public void flipBit(String path, long position, int bit) {
    faults.describeFault("flip a bit at byte " + position + " of " + path + " on node " + node.id);
    trace.record(node.id.value(), Trace.Kind.ROT, position * 8 + bit);
    file(path).flip(position, bit);
  }

  /** Makes reads of the sector at this position fail until the sector is written again. */
  public void breakSector(String path, long position) {
    faults.describeFault(
        "break the sector at byte " + position + " of " + path + " on node " + node.id);
    trace.record(node.id.value(), Trace.Kind.ROT, position);
    file(path).breakSector(position);
  }

  /** Replaces the disk with an empty one. The node must be down. */
  public void wipe() {
    faults.describeFault("wipe the disk of node " + node.id);
    trace.record(node.id.value(), Trace.Kind.DELETE, 0);
    node.image.wipe();
  }

  /** Returns a copy of the current content of all files, keyed by path. */
  public Map<String, byte[]> copy() {
    Map<String, byte[]> files = new TreeMap<>();
    for (String path : node.image.paths()) {
      ByteBuffer bytes = ByteBuffer.allocate((int) size(path));
      try {
        file(path).read(0, bytes);
      } catch (IOException e) {
        throw new UncheckedIOException("a broken disk cannot be copied", e);
      }
      files.put(path, bytes.array());
    }
    return files;
  }

  /** Replaces the content of the disk with an earlier {@link #copy}. The node must be down. */
  public void restore(Map<String, byte[]> copy) {
    wipe();
    copy.forEach((path, bytes) -> {
      FileImage file = node.image.create(path);
      file.write(0, ByteBuffer.wrap(bytes));
      file.sync();
      node.image.syncDirectory(DiskImage.directoryOf(path));
    });
  }

  private FileImage file(String path) {
    return Objects.requireNonNull(node.image.find(path), () -> "no such file: " + path);
  }
}

package dev.trimaran.testsupport;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The resources that a JVM on Linux holds after a full garbage collection.
 *
 * @param objects the number of live objects, which includes virtual threads
 * @param disk the bytes of the files in each directory, without its subdirectories
 */
public record Census(
    long objects,
    long heapBytes,
    LiveObjects live,
    long threads,
    long descriptors,
    Map<String, Long> disk) {

  private static final Pattern TOTAL = Pattern.compile("(?m)^Total +(\\d+) +(\\d+)");

  /**
   * Counts the resources of a process, which may be this one, and of its data directory.
   *
   * @param bounded matches the names of the classes whose contents are counted separately
   */
  public static Census of(long pid, Path directory, Pattern bounded)
      throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory("census");
    Path dump = scratch.resolve("heap.hprof");
    Path commands = scratch.resolve("commands");
    Path output = scratch.resolve("output");
    try {
      Files.writeString(
          commands, "GC.class_histogram\nGC.heap_dump -all -parallel=1 \"" + dump + "\"\n");
      jcmd(pid, commands, output);
      String text = Files.readString(output);
      Matcher total = TOTAL.matcher(text);
      if (!total.find() || !Files.exists(dump)) {
        throw new IOException("jcmd cannot count the objects of process " + pid + ": " + text);
      }
      return new Census(
          Long.parseLong(total.group(1)),
          Long.parseLong(total.group(2)),
          new LiveObjects(new HeapDump(dump), bounded),
          entries(pid, "task"),
          entries(pid, "fd"),
          sizes(directory));
    } finally {
      for (Path file : List.of(dump, commands, output, scratch)) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** A JVM is paused while it writes its histogram, so it could not empty a pipe for its own. */
  private static void jcmd(long pid, Path commands, Path output)
      throws IOException, InterruptedException {
    new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-J-Dsun.tools.attach.attachTimeout=" + Await.TIMEOUT.toMillis(),
            Long.toString(pid),
            "-f",
            commands.toString())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start()
        .waitFor();
  }

  private static long entries(long pid, String kind) throws IOException {
    try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), kind))) {
      return entries.count();
    }
  }

  private static Map<String, Long> sizes(Path root) throws IOException {
    Map<String, Long> sizes = new TreeMap<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            Path parent = root.relativize(file).getParent();
            sizes.merge(parent == null ? "." : parent.toString(), attributes.size(), Long::sum);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
            if (cause instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE; // The process has just deleted the file.
            }
            throw cause;
          }
        });
    return sizes;
  }
}

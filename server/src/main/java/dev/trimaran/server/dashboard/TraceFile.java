package dev.trimaran.server.dashboard;

import dev.trimaran.raft.node.trace.FlightRecorder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies new lines from the flight recorder (the in-memory trace of Raft activity) to a file
 * several times per second, so that they survive a crash of the process. When the file reaches its
 * size limit, the suffix {@code .old} is added to its name. Any previous {@code .old} file is
 * overwritten.
 */
final class TraceFile implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TraceFile.class);
  private static final long MAX_BYTES = 16 << 20;
  private static final Duration COPY_INTERVAL = Duration.ofMillis(100);

  private final FlightRecorder recorder;
  private final Path file;
  private final Thread thread;
  private volatile boolean isClosed;

  TraceFile(FlightRecorder recorder, Path file) throws IOException {
    this.recorder = recorder;
    this.file = file;
    try {
      open().close();
    } catch (IOException e) {
      throw new IOException("--trace-file " + file + " cannot be written: " + e, e);
    }
    thread = Thread.ofPlatform().daemon().name("trace-file").start(this::copy);
  }

  private OutputStream open() throws IOException {
    return Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private void copy() {
    try {
      long offset = 0;
      for (boolean isLast = false; !isLast; Thread.sleep(isLast ? Duration.ZERO : COPY_INTERVAL)) {
        isLast = isClosed;
        try (OutputStream out = open()) {
          offset = recorder.writeTo(out, offset);
        }
        if (Files.size(file) >= MAX_BYTES) {
          Files.move(file, Path.of(file + ".old"), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    } catch (IOException | InterruptedException e) {
      LOG.warn("stopped writing the trace to {}: {}", file, e.toString());
    }
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

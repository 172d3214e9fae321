package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A child process that runs {@code trimaran fault} commands, one at a time. The process is started
 * in advance and reused, because a JVM takes seconds to start on a busy machine. The commands
 * cannot run in this node, because they may kill or pause it.
 *
 * <p>A request is one line of arguments. The reply is a line with {@link #REPLY_PREFIX} and a JSON
 * object. The process exits at the end of its input, and therefore also if this node crashes.
 */
final class FaultWorker implements AutoCloseable {

  /** Distinguishes replies from the messages of the launcher and the JVM. */
  private static final String REPLY_PREFIX = "reply ";

  /** A value of {@link #shortestDelayMs} that cancels all starts in the background. */
  private static final long CANCELED = -1;

  private final List<String> command;
  private final AtomicLong shortestDelayMs = new AtomicLong(Long.MAX_VALUE);
  private final ReentrantLock lock = new ReentrantLock();
  private volatile @Nullable Process process;

  FaultWorker(List<String> command) {
    this.command = command;
  }

  /** Starts the process in the background. A further call matters only with a shorter delay. */
  void prepare(long delayMs) {
    if (delayMs < shortestDelayMs.getAndAccumulate(delayMs, Math::min)) {
      CompletableFuture.delayedExecutor(delayMs, MILLISECONDS, Thread::startVirtualThread)
          .execute(this::startInAdvance);
    }
  }

  private void startInAdvance() {
    lock.lock();
    try {
      if (shortestDelayMs.get() != CANCELED) {
        ensureStarted();
      }
    } catch (IOException _) {
      // The first command tries again, and reports the failure.
    } finally {
      lock.unlock();
    }
  }

  private Process ensureStarted() throws IOException {
    Process current = process;
    if (current == null || !current.isAlive()) {
      current = new ProcessBuilder(command).redirectErrorStream(true).start();
      process = current;
    }
    return current;
  }

  /** Runs a command and returns its output. The arguments must not contain white space. */
  String run(List<String> arguments) throws InterruptedException, RejectedRequestException {
    lock.lockInterruptibly();
    try {
      Process worker = ensureStarted();
      Writer requests = worker.outputWriter(UTF_8);
      requests.write(String.join(" ", arguments) + "\n");
      requests.flush();
      JsonNode reply = readReply(worker);
      String output = reply.path("output").asString();
      if (reply.path("exit").asInt() != 0) {
        throw new RejectedRequestException(409, output);
      }
      return output;
    } catch (IOException e) {
      close();
      throw new RejectedRequestException(
          503,
          "the process that injects faults has failed ("
              + e.getMessage()
              + "); try again, or run trimaran fault in a terminal");
    } finally {
      lock.unlock();
    }
  }

  private static JsonNode readReply(Process worker) throws IOException {
    String lastMessage = "it exited without a message";
    String line;
    while ((line = worker.inputReader(UTF_8).readLine()) != null) {
      if (line.startsWith(REPLY_PREFIX)) {
        return Request.JSON.readTree(line.substring(REPLY_PREFIX.length()));
      }
      lastMessage = line;
    }
    throw new IOException(lastMessage);
  }

  /** Lets the process finish its current command and exit. */
  @Override
  public void close() {
    shortestDelayMs.set(CANCELED);
    Process current = process;
    process = null;
    try {
      if (current != null) {
        current.getOutputStream().close();
      }
    } catch (IOException _) {
      // The process has already exited.
    }
  }
}

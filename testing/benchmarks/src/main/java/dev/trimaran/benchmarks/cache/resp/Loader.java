package dev.trimaran.benchmarks.cache.resp;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Sends requests over one connection as fast as the server accepts them, and counts the replies on
 * another thread. TCP flow control provides the backpressure.
 */
public final class Loader {

  private static final int BATCH_BYTES = 64 << 10;
  private static final int TIMEOUT_MILLIS = 60_000;

  private Loader() {}

  /**
   * Writes the keys {@code 0 .. count - 1} and waits for all replies.
   *
   * @throws IOException on the first error reply, or if the server sends nothing for a minute
   */
  public static void fill(InetSocketAddress server, SetRequests requests, long count)
      throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(server, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      InputStream in = socket.getInputStream();
      var replies = new CompletableFuture<Void>();
      Thread.ofPlatform()
          .name("loader-answers")
          .daemon()
          .start(() -> {
            try {
              count(in, requests.successByte(), count);
              replies.complete(null);
            } catch (IOException e) {
              replies.completeExceptionally(e);
            }
          });
      send(socket.getOutputStream(), requests.template(), count, replies);
      replies.join();
    } catch (CompletionException e) {
      throw new IOException(e.getCause() == null ? e.getMessage() : e.getCause().getMessage(), e);
    }
  }

  private static void send(
      OutputStream out, SetRequests.Template template, long count, CompletableFuture<Void> replies)
      throws IOException {
    int size = template.bytes().length;
    int inBatch = Math.max(1, BATCH_BYTES / size);
    byte[] batch = new byte[inBatch * size];
    for (int i = 0; i < inBatch; i++) {
      System.arraycopy(template.bytes(), 0, batch, i * size, size);
    }
    int digits = template.keyDigits();
    for (long next = 0; next < count && !replies.isDone(); next += inBatch) {
      int used = (int) Math.min(inBatch, count - next);
      for (int i = 0; i < used; i++) {
        template.number(batch, i * size, next + i, digits);
      }
      out.write(batch, 0, used * size);
    }
  }

  /** Reads {@code count} reply lines and checks that each starts with {@code successByte}. */
  private static void count(InputStream in, byte successByte, long count) throws IOException {
    byte[] buffer = new byte[BATCH_BYTES];
    boolean isLineStart = true;
    for (long remaining = count; remaining > 0; ) {
      int read = in.read(buffer);
      if (read < 0) {
        throw new IOException(
            "the connection was closed with " + remaining + " replies outstanding");
      }
      for (int i = 0; i < read; i++) {
        if (isLineStart && buffer[i] != successByte) {
          throw new IOException(
              "rejected: " + new String(buffer, i, read - i, StandardCharsets.US_ASCII).strip());
        }
        isLineStart = buffer[i] == '\n';
        remaining -= isLineStart ? 1 : 0;
      }
    }
  }
}

package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps the last lines of a node's response. The first response contains the node's whole trace,
 * which may be much larger than what this node retains.
 */
final class LastLines extends OutputStream {

  private static final int LINE_OVERHEAD_BYTES = 48;

  private final long maxBytes;
  private final Deque<String> complete = new ArrayDeque<>();
  private final ByteArrayOutputStream current = new ByteArrayOutputStream();
  private long bytes;

  LastLines(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns a handler for the body of an HTTP response. */
  static HttpResponse.BodyHandler<List<String>> handler(long maxBytes) {
    return head -> {
      var last = new LastLines(maxBytes);
      return HttpResponse.BodySubscribers.mapping(
          HttpResponse.BodySubscribers.ofByteArrayConsumer(
              part -> part.ifPresent(data -> last.write(data, 0, data.length))),
          _ -> last.lines());
    };
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] data, int offset, int length) {
    int start = offset;
    for (int i = offset; i < offset + length; i++) {
      if (data[i] == '\n') {
        current.write(data, start, i - start);
        endLine();
        start = i + 1;
      }
    }
    current.write(data, start, offset + length - start);
  }

  private void endLine() {
    while (bytes > maxBytes) {
      bytes -= LINE_OVERHEAD_BYTES + complete.removeFirst().length();
    }
    complete.add(current.toString(UTF_8));
    bytes += LINE_OVERHEAD_BYTES + complete.getLast().length();
    current.reset();
  }

  List<String> lines() {
    if (current.size() > 0) {
      endLine();
    }
    return List.copyOf(complete);
  }
}

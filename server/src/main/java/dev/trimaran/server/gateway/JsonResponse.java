package dev.trimaran.server.gateway;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.server.http.HttpPostHandler.ResponseStream;
import dev.trimaran.server.http.HttpReply;
import java.nio.charset.StandardCharsets;
import java.util.LinkedList;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the messages of one call as JSON. A message stays in its binary form, which shares its
 * values with the store, and each piece of text is printed when the previous piece has been sent.
 *
 * <p>Any thread may queue a message. The connection's thread prints it without holding this
 * object's lock, so the thread that applies writes never waits for the printing.
 */
final class JsonResponse implements Holder {

  private static final Logger LOG = LoggerFactory.getLogger(JsonResponse.class);

  private static final int MAX_UNARY_PIECE_BYTES = 128 << 10;

  /** Some clients parse each HTTP chunk as a message, so a line is one piece if memory allows. */
  private static final int MAX_LINE_PIECE_BYTES = 4 << 20;

  /** A client has made progress when it has read this much, or everything. */
  private static final int MIN_PROGRESS_BYTES = 64 << 10;

  /** Progress also takes this fraction of a message, so a trickle cannot keep it for hours. */
  private static final int PROGRESS_DIVISOR = 16;

  /** The heap that a queued message takes in addition to its data, which the service counts. */
  private static final int MESSAGE_BYTES = 256;

  private record Queued(Message message, boolean isLine) {}

  private final ResponseStream out;
  private final Backlog backlog;

  /** An array would keep the size of the longest burst. */
  private final Queue<Queued> queue = new LinkedList<>();

  private volatile Runnable onReady = () -> {};
  private @Nullable Runnable ending;

  /** The number of messages in the queue, plus the message that is being written. */
  private long unsentMessages;

  private long textBytes;
  private long progressBytes;
  private volatile int currentMessageBytes;
  private boolean isWriting;
  private boolean isDone;

  JsonResponse(ResponseStream out, Backlog backlog) {
    this.out = out;
    this.backlog = backlog;
    out.onDone(this::release);
  }

  /** Sends the only message of a call. */
  void sendUnary(Message message) {
    enqueue(new Queued(message, false));
  }

  /** Sends one message of a stream. */
  void sendLine(Message message) {
    enqueue(new Queued(message, true));
  }

  /** Sends an error instead of any message. */
  void sendError(HttpReply error) {
    out.sendWhole(error);
  }

  /** Ends a stream after its queued messages, with a last line unless that is empty. */
  synchronized void end(String lastLine) {
    ending =
        () -> {
          if (!lastLine.isEmpty()) {
            out.sendChunk(lastLine.getBytes(StandardCharsets.UTF_8));
          }
          out.end();
        };
    startWriting();
  }

  private synchronized void enqueue(Queued next) {
    if (!isDone) {
      queue.add(next);
      unsentMessages++;
      backlog.addMessages(MESSAGE_BYTES);
      startWriting();
    }
  }

  private void startWriting() {
    if (!isWriting && !isDone) {
      isWriting = true;
      backlog.guard.watch(this, Policy.Stall.JSON_RESPONSE);
      execute(this::writeNextMessage);
    }
  }

  private void writeNextMessage() {
    Queued next = poll();
    if (next == null) {
      return;
    }
    currentMessageBytes = next.message().getSerializedSize();
    if (next.isLine()) {
      var text = new JsonText("{\"result\":", next.message(), "}\n");
      write(print(text, MAX_LINE_PIECE_BYTES), text, this::lineWritten);
      return;
    }
    var text = new JsonText("", next.message(), "");
    byte[] first = print(text, MAX_UNARY_PIECE_BYTES);
    if (text.hasNext()) {
      out.keepConnection();
      write(first, text, out::end);
    } else {
      out.sendWhole(new HttpReply(200, "application/json", first));
    }
  }

  /** Returns the next message. If there is none, ends the stream or stops writing. */
  private synchronized @Nullable Queued poll() {
    if (queue.isEmpty() && ending != null) {
      execute(ending);
    } else if (queue.isEmpty()) {
      isWriting = false;
      backlog.guard.unwatch(this);
    }
    return queue.poll();
  }

  private byte[] print(JsonText text, int maxBytes) {
    byte[] piece = text.next(backlog.pieceBytes(maxBytes));
    replaceText(piece.length);
    return piece;
  }

  private void write(byte[] piece, JsonText rest, Runnable afterLast) {
    Runnable next =
        rest.hasNext()
            ? () -> write(print(rest, MAX_UNARY_PIECE_BYTES), rest, afterLast)
            : afterLast;
    out.sendChunk(piece).thenRun(() -> execute(next));
  }

  private void lineWritten() {
    synchronized (this) {
      if (isDone) {
        return;
      }
      replaceText(0);
      unsentMessages--;
      backlog.addMessages(-MESSAGE_BYTES);
    }
    if (isReady()) {
      onReady.run();
    }
    writeNextMessage();
  }

  /** Counts a piece in place of the previous piece, which has been sent. */
  private synchronized void replaceText(int bytes) {
    if (!isDone) {
      progressBytes += textBytes;
      backlog.addText(bytes - textBytes);
      textBytes = bytes;
    }
  }

  private void execute(Runnable step) {
    try {
      out.executor().execute(() -> runUnlessDone(step));
    } catch (RejectedExecutionException e) {
      // The port has been closed, and its connections with it.
    }
  }

  private void runUnlessDone(Runnable step) {
    try {
      if (!isDone()) {
        step.run();
      }
    } catch (RuntimeException e) {
      LOG.error("a JSON response failed", e);
      out.abort();
    }
  }

  /** Returns whether all messages have been sent, so that the service may stop counting them. */
  synchronized boolean isReady() {
    return !isDone && unsentMessages == 0;
  }

  void onReady(Runnable callback) {
    onReady = callback;
  }

  @Override
  public synchronized long heldBytes() {
    return isWriting && !isDone
        ? unsentMessages * MESSAGE_BYTES + currentMessageBytes + textBytes + MESSAGE_BYTES
        : 0;
  }

  @Override
  public synchronized long progress() {
    return progressBytes;
  }

  @Override
  public long minProgress() {
    return Math.max(MIN_PROGRESS_BYTES, currentMessageBytes / PROGRESS_DIVISOR);
  }

  @Override
  public void evict() {
    execute(() -> {
      LOG.info("aborting a JSON response: its client has stopped reading, and memory is low");
      out.abort();
    });
  }

  private synchronized boolean isDone() {
    return isDone;
  }

  private synchronized void release() {
    replaceText(0);
    isDone = true;
    queue.clear();
    onReady = () -> {};
    backlog.addMessages(-unsentMessages * MESSAGE_BYTES);
    backlog.guard.unwatch(this);
  }
}

package dev.trimaran.server.http;

import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.server.admission.ClientConnection;
import dev.trimaran.server.admission.HeldInput;
import dev.trimaran.server.admission.IncomingMessage;
import dev.trimaran.server.admission.RequestType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/** Collects the body of one HTTP/1.1 or HTTP/2 request as its memory is granted. */
final class RequestBody implements IncomingMessage.Receiver, Holder {

  interface Listener {
    /** The array stays counted until the body is closed. */
    void complete(byte[] body);

    void rejected(HttpReply reply);

    /** Reports that {@link #isWaiting} may have become false. */
    void resumed();
  }

  /** A body this small may use the essential reserve, as lease renewals and deletions must. */
  private static final int ESSENTIAL_BYTES = 1 << 10;

  private final ClientConnection connection;
  private final long declaredBytes;
  private final int maxBytes;
  private final Listener listener;
  private final HeldInput held;

  /** Null while a body of unknown length may still turn out to be small. */
  private @Nullable IncomingMessage message;

  private int receivedBytes;
  private boolean hasEnded;
  private boolean isWaiting;
  private boolean isDone;

  /** Takes the declared length of the body, or a negative number if there is none. */
  RequestBody(ClientConnection connection, long declaredBytes, int maxBytes, Listener listener) {
    this.connection = connection;
    this.declaredBytes = declaredBytes;
    this.maxBytes = maxBytes;
    this.listener = listener;
    held = new HeldInput(connection);
  }

  /** Returns the reply to a request that lacks memory, in the format of the JSON gateway. */
  static HttpReply rejection(String reason) {
    String text = RequestType.notExecuted(reason).getDescription();
    return HttpReply.json(
        429, "{\"error\":\"%s\",\"message\":\"%s\",\"code\":8}".formatted(text, text));
  }

  /** Returns whether the transport should hold back further data. */
  boolean isWaiting() {
    return isWaiting && !isDone;
  }

  void receive(ByteBuf data, boolean end) {
    if (isDone) {
      return;
    }
    if (Math.max(declaredBytes, (long) receivedBytes + data.readableBytes()) > maxBytes) {
      close();
      listener.rejected(HttpHandler.TOO_LONG);
      return;
    }
    receivedBytes += data.readableBytes();
    hasEnded = end;
    if (message == null
        && (end || declaredBytes >= 0 || receivedBytes > IncomingMessage.CHUNK_BYTES)) {
      int expected = declaredBytes >= 0 ? (int) declaredBytes : maxBytes;
      int length = end ? receivedBytes : expected;
      message = new IncomingMessage(connection, length, length <= ESSENTIAL_BYTES, this);
    }
    advance(data);
    if (!isDone && !held.tryAdd(data)) {
      reject(held.describeLimit());
    }
    connection.guard().watch(this, Policy.Stall.UPLOAD);
  }

  private void advance(ByteBuf data) {
    IncomingMessage current = message;
    if (current == null) {
      return;
    }
    isWaiting = !current.reserveBuffers();
    if (isWaiting) {
      return;
    }
    held.drainTo(current::append);
    current.append(data);
    if (!hasEnded) {
      current.awaitData();
    } else if (current.reserveArray()) {
      isDone = true;
      listener.complete(current.toByteArray());
    } else {
      isWaiting = true;
    }
  }

  @Override
  public void resume() {
    advance(Unpooled.EMPTY_BUFFER);
    listener.resumed();
  }

  @Override
  public void reject(String reason) {
    close();
    listener.rejected(rejection(reason));
  }

  void close() {
    isDone = true;
    connection.guard().unwatch(this);
    held.clear();
    if (message != null) {
      message.close();
    }
  }

  @Override
  public long heldBytes() {
    return message == null ? held.bytes() : 0;
  }

  @Override
  public long progress() {
    return receivedBytes;
  }

  @Override
  public void evict() {
    connection.execute(() -> {
      if (heldBytes() > 0) {
        reject("the body arrived too slowly, and " + held.describeLimit());
      }
    });
  }
}

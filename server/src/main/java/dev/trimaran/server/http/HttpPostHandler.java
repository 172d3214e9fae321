package dev.trimaran.server.http;

import io.grpc.Attributes;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Handles POST requests. A request is answered either with a single response or with a stream of
 * chunks, which can continue for as long as the client is connected.
 */
public interface HttpPostHandler {

  /** A handler that serves no path. */
  HttpPostHandler NONE =
      new HttpPostHandler() {
        @Override
        public boolean serves(String path) {
          return false;
        }

        @Override
        public void post(
            String path,
            Map<String, String> headers,
            Attributes connection,
            byte[] body,
            ResponseStream response) {
          throw new IllegalArgumentException("no handler for path " + path);
        }
      };

  boolean serves(String path);

  /**
   * Starts handling a request to a path that this handler serves. This method must not block.
   *
   * @param headers the request headers, keyed by lowercase name
   * @param connection the attributes that a gRPC call on the same connection would have: the local
   *     and remote addresses and, with TLS, {@link io.grpc.Grpc#TRANSPORT_ATTR_SSL_SESSION}. If the
   *     session has a peer certificate, that certificate was verified.
   */
  void post(
      String path,
      Map<String, String> headers,
      Attributes connection,
      byte[] body,
      ResponseStream response);

  /** The destination of a response. Any thread may call its methods, but not concurrently. */
  interface ResponseStream {

    /** Sends a complete response. */
    void sendWhole(HttpReply reply);

    /**
     * Keeps the connection open after a streamed response, which suits a response that ends soon.
     * Call this method before the first chunk.
     */
    default void keepConnection() {}

    /**
     * Sends one chunk of a streamed JSON response, without buffering.
     *
     * @return a stage that completes if and when the operating system has accepted the chunk
     */
    CompletionStage<Void> sendChunk(byte[] part);

    /** Ends a streamed response. */
    void end();

    /** Discards unsent data, and closes the connection or resets the HTTP/2 stream. */
    void abort();

    /** Returns the connection's thread. */
    Executor executor();

    /**
     * Registers a callback that runs once, when the response is fully written or the connection is
     * closed.
     */
    void onDone(Runnable callback);
  }
}

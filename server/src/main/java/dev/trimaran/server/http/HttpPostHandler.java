package dev.trimaran.server.http;

import java.util.Map;

/** Answers POST requests, at once or piece by piece for as long as the client stays. */
public interface HttpPostHandler {

  /** Nothing is served. */
  HttpPostHandler NONE =
      new HttpPostHandler() {
        @Override
        public boolean serves(String path) {
          return false;
        }

        @Override
        public void post(String path, byte[] body, ResponseStream answer) {
          throw new IllegalArgumentException("no handler for path " + path);
        }
      };

  boolean serves(String path);

  /** Begins to answer a path that is served; never blocks. */
  void post(String path, byte[] body, ResponseStream answer);

  /**
   * The same for a request with headers.
   *
   * @param headers by name in lower case
   */
  default void post(String path, Map<String, String> headers, byte[] body, ResponseStream answer) {
    post(path, body, answer);
  }

  /** Where the answer goes; its methods may be called by any thread, one at a time. */
  interface ResponseStream {

    /** All of it. */
    void whole(HttpReply reply);

    /** A part, of JSON; the client gets it at once. */
    void piece(byte[] part);

    /** No more parts come. */
    void end();

    /** Whether the client takes what it was sent. */
    boolean isReady();

    /** Runs when the client takes more again. */
    void onReady(Runnable ready);

    /** Runs once: when all is written, or the connection has ended. */
    void onOver(Runnable over);
  }
}

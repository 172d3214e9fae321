package dev.trimaran.server.memory.clients;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A RESP2 connection that reads only when it is asked to, and returns summaries of the replies. */
final class RawClient implements AutoCloseable {

  private static final int MAX_TEXT_BYTES = 1000;

  private final Socket socket = new Socket();
  private final RespStream in;

  RawClient(int port) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) Await.TIMEOUT.toMillis());
    socket.setSoLinger(true, 0); // Thousands of closed connections must not use up the ports.
    socket.connect(new InetSocketAddress(Target.HOST, port));
    in = new RespStream(socket.getInputStream());
  }

  /** Encodes the words of {@code head}, followed by more arguments. */
  static byte[] request(String head, Object... arguments) {
    List<Object> words = new ArrayList<>(List.of(head.split(" ")));
    Collections.addAll(words, arguments);
    return RespStream.encode(words);
  }

  static Object[] times(int count, IntFunction<Object> argument) {
    return IntStream.range(0, count).mapToObj(argument).toArray();
  }

  /** Returns non-repeating bytes, so that the node cannot deduplicate parts of a reply. */
  static byte[] noise(int seed, int length) {
    byte[] bytes = new byte[length];
    long state = seed;
    for (int i = 0; i < length; i++) {
      state = state * 6364136223846793005L + 1442695040888963407L;
      bytes[i] = (byte) (state >>> 56);
    }
    return bytes;
  }

  void send(byte[] request) throws IOException {
    socket.getOutputStream().write(request);
  }

  /** Sends a request on a connection that the node may have closed to free memory. */
  void sendUnlessClosed(byte[] request) throws IOException {
    try {
      send(request);
    } catch (SocketException closed) {
      close();
    }
  }

  String call(String head, Object... arguments) throws IOException {
    return call(request(head, arguments));
  }

  String call(byte[] request) throws IOException {
    send(request);
    return read();
  }

  /** Returns the elements, separated by spaces. A long string is shown as {@code $LENGTH}. */
  String read() throws IOException {
    return summary(in.read(1, MAX_TEXT_BYTES).getFirst());
  }

  private static String summary(Reply reply) {
    return switch (reply) {
      case Reply.Bulk bulk -> bulk.size() > MAX_TEXT_BYTES ? "$" + bulk.size() : bulk.text();
      case Reply.Int number -> Long.toString(number.value());
      case Reply.Failure failure -> "-" + failure.message();
      case Reply.Array array ->
          array.elements().stream()
              .limit(8)
              .map(RawClient::summary)
              .collect(Collectors.joining(" "));
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

package dev.trimaran.server.memory.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** A Redis connection that returns a short summary of each reply. */
final class Connection implements AutoCloseable {

  private static final int MAX_TEXT_BYTES = 100;

  private final Socket socket;
  private final RespStream in;

  Connection(int port) throws IOException {
    socket = new Socket(Target.HOST, port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) Await.TIMEOUT.toMillis());
    in = new RespStream(socket.getInputStream());
  }

  /** Encodes the words of {@code head}, followed by {@code count} groups of arguments. */
  static byte[] request(String head, int count, IntFunction<List<?>> group) {
    List<Object> words = new ArrayList<>(List.of(head.split(" ")));
    for (int i = 0; i < count; i++) {
      words.addAll(group.apply(i));
    }
    return RespStream.encode(words);
  }

  String call(String head, Object... arguments) throws IOException {
    return call(request(head, 1, _ -> List.of(arguments)));
  }

  String call(byte[] request) throws IOException {
    send(request);
    return read();
  }

  void succeed(byte[] request) throws IOException {
    assertThat(call(request)).doesNotStartWith("-");
  }

  void send(byte[] request) throws IOException {
    socket.getOutputStream().write(request);
  }

  /** Returns a number, a short text, {@code $LENGTH}, {@code *ELEMENTS} or {@code -ERROR}. */
  String read() throws IOException {
    return switch (in.read(1, MAX_TEXT_BYTES).getFirst()) {
      case Reply.Bulk bulk -> bulk.size() > MAX_TEXT_BYTES ? "$" + bulk.size() : bulk.text();
      case Reply.Int number -> Long.toString(number.value());
      case Reply.Failure failure -> "-" + failure.message();
      case Reply.Array array -> "*" + array.elements().size();
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

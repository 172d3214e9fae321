package dev.trimaran.server.dashboard;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;

/**
 * A RESP2 connection to the cache that keeps only the beginning of each string in a reply. An
 * element of a collection may have hundreds of megabytes, and Redis has no command that returns a
 * part of an element.
 */
final class CacheConnection implements AutoCloseable {

  private final Socket socket;
  private final RespStream in;
  private final OutputStream out;

  CacheConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new RespStream(socket.getInputStream(), ReadMeter::reserve);
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /**
   * Sends commands in one batch and returns their replies.
   *
   * @param commands the words of each command; a word is a byte array or is sent as its string form
   * @param maxBytes the number of bytes to keep of each string
   */
  List<Reply> pipeline(List<? extends List<?>> commands, int maxBytes) throws IOException {
    for (List<?> command : commands) {
      out.write(RespStream.encode(command));
    }
    out.flush();
    return in.read(commands.size(), maxBytes);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is unusable either way.
    }
  }
}

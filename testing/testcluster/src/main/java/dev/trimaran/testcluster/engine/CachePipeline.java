package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A direct connection to a cache server, for binary data. No fault applies to it. */
final class CachePipeline implements Closeable {

  private static final int TIMEOUT_MS = 30_000;

  /** Bounds the replies that the server buffers while this connection is still writing. */
  private static final int BATCH_COMMANDS = 256;

  private final Socket socket;
  private final RespStream in;

  CachePipeline(int port) throws IOException {
    socket = new Socket(Relay.LOOPBACK, port);
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    in = new RespStream(socket.getInputStream());
  }

  Reply call(Object... words) throws IOException {
    return callAll(List.of(List.of(words))).getFirst();
  }

  /** Returns the replies, and throws if any is an error, also within a transaction. */
  List<Reply> callAll(List<List<?>> commands) throws IOException {
    List<Reply> replies = new ArrayList<>();
    var out = new BufferedOutputStream(socket.getOutputStream());
    while (replies.size() < commands.size()) {
      int count = Math.min(BATCH_COMMANDS, commands.size() - replies.size());
      for (List<?> command : commands.subList(replies.size(), replies.size() + count)) {
        out.write(RespStream.encode(command.stream().map(CachePipeline::word).toList()));
      }
      out.flush();
      replies.addAll(in.read(count, Integer.MAX_VALUE));
    }
    check(replies);
    return replies;
  }

  /** Sends a transaction or single commands, because a pipeline keeps no order across shards. */
  void callInOrder(List<List<?>> commands, boolean isAtomic) throws IOException {
    if (isAtomic) {
      call("MULTI");
      callAll(commands);
      call("EXEC");
    } else {
      for (List<?> command : commands) {
        callAll(List.of(command));
      }
    }
  }

  private static Object word(Object word) {
    return word instanceof ByteString bytes ? bytes.toByteArray() : word;
  }

  private static void check(List<Reply> replies) throws IOException {
    for (Reply reply : replies) {
      if (reply instanceof Reply.Failure(String message)) {
        throw new IOException(message);
      }
      check(reply.elements());
    }
  }

  static ByteString bytes(Reply reply) {
    return ByteString.copyFrom(((Reply.Bulk) reply).head());
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

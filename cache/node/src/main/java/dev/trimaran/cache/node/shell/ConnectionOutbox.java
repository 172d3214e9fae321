package dev.trimaran.cache.node.shell;

import dev.trimaran.base.codec.Address;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.node.listener.Connection;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Predicate;

/**
 * Passes the replies that the cache engine produces for a client to that client's network
 * connection.
 *
 * @param isWaiting tests whether a connection must stay paused even after the engine has unblocked
 *     it, for example because its {@code SAVE} command has not finished
 */
record ConnectionOutbox(Connection connection, Predicate<Connection> isWaiting) implements Outbox {

  @Override
  public Reply reply() {
    return connection.reply();
  }

  @Override
  public void wrote() {
    connection.wrote();
  }

  @Override
  public void unblocked() {
    if (!isWaiting.test(connection)) {
      connection.resume();
    }
  }

  @Override
  public void close() {
    connection.closeAfterReply();
  }

  @Override
  public String remoteAddress() {
    return text(connection.remoteAddress());
  }

  @Override
  public String localAddress() {
    return text(connection.localAddress());
  }

  @Override
  public long queryBytes() {
    return connection.queryBytes();
  }

  @Override
  public long outputBytes() {
    return connection.outputBytes();
  }

  @Override
  public int outputWrites() {
    return connection.outputWrites();
  }

  @Override
  public void listening(boolean value) {
    connection.listening(value);
  }

  @Override
  public void unauthenticated(boolean value) {
    connection.unauthenticated(value);
  }

  private static String text(SocketAddress address) {
    if (address instanceof InetSocketAddress inet) {
      return Address.format(inet.getAddress().getHostAddress(), inet.getPort());
    }
    return "";
  }
}

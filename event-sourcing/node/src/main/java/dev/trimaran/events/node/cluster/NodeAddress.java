package dev.trimaran.events.node.cluster;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;

/**
 * The address at which a node serves event store clients.
 *
 * @param host the host that clients connect to
 * @param priority the node's priority; a resigning leader hands over to the node with the highest
 *     priority
 */
public record NodeAddress(String host, int port, int priority) {

  private static final int VERSION = 2;

  /** Creates an address with priority 0. */
  public NodeAddress(String host, int port) {
    this(host, port, 0);
  }

  byte[] encode() {
    ByteBuffer encoded =
        new Encoder(40).u8(VERSION).string(host).varint(port).i64(priority).toBuffer();
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    return bytes;
  }

  static NodeAddress decode(byte[] bytes) throws DecodeException {
    var in = new Decoder(ByteBuffer.wrap(bytes));
    int version = in.u8();
    String host = in.string();
    long port = in.varint();
    long priority = in.i64();
    in.end();
    if (version != VERSION || port < 0 || port > 65_535) {
      throw new DecodeException("invalid address: format version " + version + ", port " + port, 0);
    }
    return new NodeAddress(host, (int) port, Math.toIntExact(priority));
  }
}

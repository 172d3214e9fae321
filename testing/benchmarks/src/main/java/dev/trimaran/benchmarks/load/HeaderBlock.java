package dev.trimaran.benchmarks.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * The headers of a gRPC request, encoded with HPACK, the header compression of HTTP/2 (RFC 7541).
 * HPACK can replace a header with an index into a predefined static table (appendix A) or a
 * per-connection dynamic table. Four of the request's headers are not in the static table. The
 * first request on a connection adds them to the dynamic table, so that each later request needs
 * only six bytes of indexes.
 */
final class HeaderBlock {

  private static final byte[] METHOD_POST_SCHEME_HTTP = {(byte) 0x83, (byte) 0x86};

  /**
   * The header block for every request on a connection except the first. It refers to the headers
   * path, authority, te and content-type as dynamic table entries 65, 64, 63 and 62.
   */
  static final byte[] SUBSEQUENT_REQUESTS = {
    (byte) 0x83, (byte) 0x86, (byte) 0xC1, (byte) 0xC0, (byte) 0xBF, (byte) 0xBE
  };

  private HeaderBlock() {}

  static byte[] first(String path, String authority) {
    ByteBuf block = Unpooled.buffer(128);
    block.writeBytes(METHOD_POST_SCHEME_HTTP);
    block.writeByte(0x44); // :path
    string(block, path);
    block.writeByte(0x41); // :authority
    string(block, authority);
    block.writeByte(0x40); // The header name follows as a literal.
    string(block, "te");
    string(block, "trailers");
    block.writeByte(0x5F); // content-type
    string(block, "application/grpc");
    return ByteBufUtil.getBytes(block);
  }

  private static void string(ByteBuf block, String text) {
    if (text.length() > 126) {
      throw new IllegalArgumentException("header too long: " + text);
    }
    block.writeByte(text.length());
    block.writeCharSequence(text, US_ASCII);
  }
}

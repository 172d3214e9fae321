package dev.trimaran.benchmarks.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.benchmarks.load.GrpcMessage;
import dev.trimaran.benchmarks.load.Protobuf;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * Encodes the protobuf fields that are common to the requests of KurrentDB's Streams gRPC service.
 */
final class RequestFields {

  static final String SERVICE = "/event_store.client.streams.Streams/";

  private RequestFields() {}

  static String stream(String prefix, long number) {
    return prefix + "-" + number;
  }

  /**
   * Encodes a {@code StreamIdentifier} message as field 1 of a request. Within that message, the
   * stream name is field 3.
   */
  static byte[] identifier(String stream) {
    ByteBuf identifier = Unpooled.buffer();
    Protobuf.bytes(identifier, 3, stream.getBytes(UTF_8));
    ByteBuf field = Unpooled.buffer();
    Protobuf.bytes(field, 1, identifier);
    return ByteBufUtil.getBytes(field);
  }

  /** Replaces a buffer's content with the options of an append or a deletion at any revision. */
  static void anyRevision(ByteBuf options, String stream) {
    Protobuf.bytes(options.clear().writeBytes(identifier(stream)), 4, new byte[0]);
  }

  /** Writes a gRPC message with a single field. */
  static void field(ByteBuf out, int field, ByteBuf content) {
    int messageStart = GrpcMessage.begin(out);
    Protobuf.bytes(out, field, content);
    GrpcMessage.end(out, messageStart);
  }
}

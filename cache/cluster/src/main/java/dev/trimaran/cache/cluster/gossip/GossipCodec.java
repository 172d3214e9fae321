package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Body;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Metadata;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumors;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes messages. The fields are: format, the sender's incarnation number, kind, body and rumors.
 */
final class GossipCodec {

  /**
   * The space for rumors, or for the members in a push. The other 128 bytes hold the longest
   * header, a ping with its metadata, and the rumor about the recipient.
   */
  static final int PAYLOAD_BYTES = Gossip.MAX_MESSAGE_BYTES - 128;

  private static final int FORMAT = 1;
  private static final int PING = 1;
  private static final int ACK = 2;
  private static final int PING_REQUEST = 3;
  private static final int NACK = 4;
  private static final int ONLY_RUMORS = 5;
  private static final int PUSH = 6;
  private static final int PUSH_AND_PULL = 7;
  private static final int MIN_RUMOR_BYTES = 3;
  private static final List<Health> HEALTHS = List.of(Health.values());

  private GossipCodec() {}

  static byte[] encode(GossipMessage message) {
    Encoder out = new Encoder(128).u8(FORMAT);
    out.varint(message.incarnation());
    switch (message.body()) {
      case Ping(long number, Metadata metadata) -> metadata(out.u8(PING).varint(number), metadata);
      case Ack(long number, Metadata metadata) -> metadata(out.u8(ACK).varint(number), metadata);
      case PingRequest(long number, int target) ->
          out.u8(PING_REQUEST).varint(number).varint(target);
      case Nack(long number) -> out.u8(NACK).varint(number);
      case OnlyRumors _ -> out.u8(ONLY_RUMORS);
      case Push(boolean pulls, List<Known> members) -> {
        out.u8(pulls ? PUSH_AND_PULL : PUSH).varint(members.size());
        for (Known known : members) {
          rumor(out, known.state());
          metadata(out, known.metadata());
        }
      }
    }
    out.varint(message.rumors().size());
    message.rumors().forEach(rumor -> rumor(out, rumor));
    return array(out.toBuffer());
  }

  static GossipMessage decode(byte[] bytes) throws DecodeException {
    Decoder in = new Decoder(ByteBuffer.wrap(bytes));
    int format = in.u8();
    if (format != FORMAT) {
      throw new DecodeException(
          "unsupported gossip format " + format + "; this release supports format " + FORMAT);
    }
    GossipMessage message = new GossipMessage(number(in), body(in), rumors(in));
    in.end();
    return message;
  }

  private static Body body(Decoder in) throws DecodeException {
    int kind = in.u8();
    return switch (kind) {
      case PING -> new Ping(number(in), metadata(in));
      case ACK -> new Ack(number(in), metadata(in));
      case PING_REQUEST -> new PingRequest(number(in), run(in));
      case NACK -> new Nack(number(in));
      case ONLY_RUMORS -> new OnlyRumors();
      case PUSH, PUSH_AND_PULL -> {
        List<Known> members = new ArrayList<>();
        for (int left = in.count(MIN_RUMOR_BYTES); left > 0; left--) {
          members.add(new Known(rumor(in), metadata(in)));
        }
        yield new Push(kind == PUSH_AND_PULL, members);
      }
      default -> throw new DecodeException("unknown gossip message kind " + kind);
    };
  }

  private static List<Rumor> rumors(Decoder in) throws DecodeException {
    List<Rumor> rumors = new ArrayList<>();
    for (int left = in.count(MIN_RUMOR_BYTES); left > 0; left--) {
      rumors.add(rumor(in));
    }
    return rumors;
  }

  private static void rumor(Encoder out, Rumor rumor) {
    out.varint(rumor.run()).varint(rumor.incarnation()).u8(rumor.health().ordinal());
    if (rumor.health() == Health.SUSPECT) {
      out.varint(rumor.accuser());
    }
  }

  private static Rumor rumor(Decoder in) throws DecodeException {
    int run = run(in);
    long incarnation = number(in);
    int code = in.u8();
    if (code >= HEALTHS.size()) {
      throw new DecodeException("unknown member health code " + code);
    }
    Health health = HEALTHS.get(code);
    return new Rumor(run, incarnation, health, health == Health.SUSPECT ? run(in) : 0);
  }

  private static void metadata(Encoder out, Metadata metadata) {
    out.varint(metadata.number()).bytes(ByteBuffer.wrap(metadata.bytes()));
  }

  private static Metadata metadata(Decoder in) throws DecodeException {
    Metadata metadata = new Metadata(number(in), array(in.bytes()));
    if (metadata.bytes().length > Gossip.MAX_METADATA_BYTES) {
      throw new DecodeException(
          "gossip metadata is too long: " + metadata.bytes().length + " bytes");
    }
    return metadata;
  }

  private static int run(Decoder in) throws DecodeException {
    long run = number(in);
    if (run > Integer.MAX_VALUE) {
      throw new DecodeException("run ID exceeds 31 bits");
    }
    return (int) run;
  }

  private static long number(Decoder in) throws DecodeException {
    long number = in.varint();
    if (number < 0) {
      throw new DecodeException("number exceeds 63 bits");
    }
    return number;
  }

  private static byte[] array(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  /** Returns the encoded size of a rumor. */
  static int size(Rumor rumor) {
    int accuser = rumor.health() == Health.SUSPECT ? size(rumor.accuser()) : 0;
    return size(rumor.run()) + size(rumor.incarnation()) + 1 + accuser;
  }

  /** Returns the encoded size of a member in a push. */
  static int size(Known known) {
    int metadata = size(known.metadata().number()) + 1 + known.metadata().bytes().length;
    return size(known.state()) + metadata;
  }

  private static int size(long varint) {
    return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(varint | 1), 7);
  }
}

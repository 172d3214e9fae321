package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Body;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Facts;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumours;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Messages as bytes: format, incarnation, kind, body, rumours. */
final class GossipCodec {

  /**
   * The room for rumours, or for the members of a push. The rest holds the longest header, a ping
   * with its facts, and the rumour about the receiver.
   */
  static final int PAYLOAD_BYTES = Gossip.MOST_MESSAGE_BYTES - 128;

  private static final int FORMAT = 1;
  private static final int PING = 1;
  private static final int ACK = 2;
  private static final int PING_REQUEST = 3;
  private static final int NACK = 4;
  private static final int ONLY_RUMOURS = 5;
  private static final int PUSH = 6;
  private static final int PUSH_AND_PULL = 7;
  private static final int SHORTEST_RUMOUR_BYTES = 3;
  private static final List<Health> HEALTHS = List.of(Health.values());

  private GossipCodec() {}

  static byte[] encode(GossipMessage message) {
    Encoder out = new Encoder(128).u8(FORMAT);
    out.varint(message.incarnation());
    switch (message.body()) {
      case Ping(long number, Facts facts) -> facts(out.u8(PING).varint(number), facts);
      case Ack(long number, Facts facts) -> facts(out.u8(ACK).varint(number), facts);
      case PingRequest(long number, int target) ->
          out.u8(PING_REQUEST).varint(number).varint(target);
      case Nack(long number) -> out.u8(NACK).varint(number);
      case OnlyRumours _ -> out.u8(ONLY_RUMOURS);
      case Push(boolean pulls, List<Known> members) -> {
        out.u8(pulls ? PUSH_AND_PULL : PUSH).varint(members.size());
        for (Known known : members) {
          rumour(out, known.state());
          facts(out, known.facts());
        }
      }
    }
    out.varint(message.rumours().size());
    message.rumours().forEach(rumour -> rumour(out, rumour));
    return array(out.toBuffer());
  }

  static GossipMessage decode(byte[] bytes) throws DecodeException {
    Decoder in = new Decoder(ByteBuffer.wrap(bytes));
    int format = in.u8();
    if (format != FORMAT) {
      throw new DecodeException(
          "unsupported gossip format " + format + "; this release supports format " + FORMAT);
    }
    GossipMessage message = new GossipMessage(number(in), body(in), rumours(in));
    in.end();
    return message;
  }

  private static Body body(Decoder in) throws DecodeException {
    int kind = in.u8();
    return switch (kind) {
      case PING -> new Ping(number(in), facts(in));
      case ACK -> new Ack(number(in), facts(in));
      case PING_REQUEST -> new PingRequest(number(in), run(in));
      case NACK -> new Nack(number(in));
      case ONLY_RUMOURS -> new OnlyRumours();
      case PUSH, PUSH_AND_PULL -> {
        List<Known> members = new ArrayList<>();
        for (int left = in.count(SHORTEST_RUMOUR_BYTES); left > 0; left--) {
          members.add(new Known(rumour(in), facts(in)));
        }
        yield new Push(kind == PUSH_AND_PULL, members);
      }
      default -> throw new DecodeException("unknown gossip message kind " + kind);
    };
  }

  private static List<Rumour> rumours(Decoder in) throws DecodeException {
    List<Rumour> rumours = new ArrayList<>();
    for (int left = in.count(SHORTEST_RUMOUR_BYTES); left > 0; left--) {
      rumours.add(rumour(in));
    }
    return rumours;
  }

  private static void rumour(Encoder out, Rumour rumour) {
    out.varint(rumour.run()).varint(rumour.incarnation()).u8(rumour.health().ordinal());
    if (rumour.health() == Health.SUSPECT) {
      out.varint(rumour.accuser());
    }
  }

  private static Rumour rumour(Decoder in) throws DecodeException {
    int run = run(in);
    long incarnation = number(in);
    int code = in.u8();
    if (code >= HEALTHS.size()) {
      throw new DecodeException("unknown member health code " + code);
    }
    Health health = HEALTHS.get(code);
    return new Rumour(run, incarnation, health, health == Health.SUSPECT ? run(in) : 0);
  }

  private static void facts(Encoder out, Facts facts) {
    out.varint(facts.number()).bytes(ByteBuffer.wrap(facts.bytes()));
  }

  private static Facts facts(Decoder in) throws DecodeException {
    Facts facts = new Facts(number(in), array(in.bytes()));
    if (facts.bytes().length > Gossip.MOST_FACTS_BYTES) {
      throw new DecodeException("gossip metadata is too long: " + facts.bytes().length + " bytes");
    }
    return facts;
  }

  private static int run(Decoder in) throws DecodeException {
    long run = number(in);
    if (run > Integer.MAX_VALUE) {
      throw new DecodeException("incarnation ID exceeds 31 bits");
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

  /** How many bytes a rumour takes in a message. */
  static int size(Rumour rumour) {
    int accuser = rumour.health() == Health.SUSPECT ? size(rumour.accuser()) : 0;
    return size(rumour.run()) + size(rumour.incarnation()) + 1 + accuser;
  }

  /** How many bytes a member takes in a push. */
  static int size(Known known) {
    int facts = size(known.facts().number()) + 1 + known.facts().bytes().length;
    return size(known.state()) + facts;
  }

  private static int size(long varint) {
    return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(varint | 1), 7);
  }
}

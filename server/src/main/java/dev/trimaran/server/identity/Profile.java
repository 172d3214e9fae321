package dev.trimaran.server.identity;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.server.config.HostPort;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The part of an answer that lets another node check whether it may serve next to the responder.
 *
 * <p>The encoding is a zero byte, with which no {@link ClusterFile} starts, then the cluster file
 * with a varint length, {@code servingSinceMs} as i64, and a varint count of settings, each with
 * key, value and a byte that says whether it is confirmed. A later release may append fields.
 *
 * @param servingSinceMs the wall-clock time at which the node began to start its roles, or {@link
 *     #NOT_SERVING}
 * @param settings the values of the shared settings, by key
 * @param confirmed the keys of the settings that the node has found on a majority of the voters
 */
public record Profile(long servingSinceMs, Map<String, String> settings, Set<String> confirmed) {
  public static final long NOT_SERVING = Long.MAX_VALUE;

  /** The profile of a node that was not asked for one, or that answered without one. */
  public static final Profile UNKNOWN = new Profile(0, Map.of(), Set.of());

  /** The inquiry for a profile. */
  public static final String QUESTION = "profile?";

  /** The key under which {@link #settings} has the node's release. Release 0.8.0 omits it. */
  public static final String RELEASE = "release";

  public Profile {
    settings = Map.copyOf(settings);
    confirmed = Set.copyOf(confirmed);
  }

  /** Returns the answer to {@link #QUESTION}. */
  public ByteBuffer encode(NodeIdentity identity) {
    Encoder out = new Encoder(1024).u8(0).bytes(ClusterFile.encode(identity)).i64(servingSinceMs);
    out.varint(settings.size());
    settings.forEach(
        (key, value) -> out.string(key).string(value).u8(confirmed.contains(key) ? 1 : 0));
    return out.toBuffer();
  }

  /** Decodes an answer with or without a profile. */
  static PeerAnswers.Answer decode(HostPort address, ByteBuffer bytes) throws IOException {
    String source = "its member list";
    if (!bytes.hasRemaining() || bytes.get(0) != 0) {
      return new PeerAnswers.Answer(address, ClusterFile.decode(bytes, source));
    }
    try {
      Decoder in = new Decoder(bytes.slice(1, bytes.limit() - 1));
      NodeIdentity identity = ClusterFile.decode(in.bytes().slice(), source);
      long servingSinceMs = in.i64();
      Map<String, String> settings = new HashMap<>();
      Set<String> confirmed = new HashSet<>();
      for (int left = in.count(3); left > 0; left--) {
        String key = in.string();
        settings.put(key, in.string());
        if (in.u8() != 0) {
          confirmed.add(key);
        }
      }
      return new PeerAnswers.Answer(
          address, identity, new Profile(servingSinceMs, settings, confirmed));
    } catch (DecodeException e) {
      throw new IOException("its answer is malformed: " + e.getMessage(), e);
    }
  }
}

package dev.trimaran.raft.kv.cluster;

import dev.trimaran.base.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;

/**
 * Computes the ids of members and clusters. Every member gets the same ids from the same flags,
 * also after a restart: the first eight bytes of a SHA-1 over etcd's input. So an etcd with the
 * same flags has the same ids.
 */
public final class Identities {

  private Identities() {}

  /** The id of a member: its input is the sorted peer addresses, then the cluster's token. */
  public static NodeId member(List<String> peerUrls, String token) {
    MessageDigest digest = sha1();
    peerUrls.stream().sorted().forEach(url -> digest.update(url.getBytes(StandardCharsets.UTF_8)));
    digest.update(token.getBytes(StandardCharsets.UTF_8));
    return new NodeId(first8(digest));
  }

  /** The id of a cluster: its input is the ids of the initial members, in unsigned order. */
  public static long cluster(Collection<NodeId> members) {
    MessageDigest digest = sha1();
    members.stream()
        .sorted()
        .forEach(id -> digest.update(ByteBuffer.allocate(Long.BYTES).putLong(id.value()).flip()));
    return first8(digest);
  }

  private static long first8(MessageDigest digest) {
    return ByteBuffer.wrap(digest.digest()).getLong();
  }

  private static MessageDigest sha1() {
    try {
      return MessageDigest.getInstance("SHA-1");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK does not provide SHA-1", e);
    }
  }
}

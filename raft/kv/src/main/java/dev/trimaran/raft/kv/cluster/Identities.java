package dev.trimaran.raft.kv.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.List;

/**
 * Computes member and cluster IDs. An ID is the first eight bytes of a SHA-1 hash over the same
 * input that etcd uses. The same flags therefore yield the same IDs on every member, after every
 * restart, and in etcd itself.
 */
public final class Identities {

  private Identities() {}

  /**
   * Returns a member's ID, which is a hash of its sorted peer URLs followed by the cluster token.
   */
  public static NodeId member(List<String> peerUrls, String token) {
    MessageDigest digest = Digests.sha1();
    peerUrls.stream().sorted().forEach(url -> digest.update(url.getBytes(StandardCharsets.UTF_8)));
    digest.update(token.getBytes(StandardCharsets.UTF_8));
    return new NodeId(first8(digest));
  }

  /** Returns a cluster's ID, which is a hash of the initial members' IDs in unsigned order. */
  public static long cluster(Collection<NodeId> members) {
    MessageDigest digest = Digests.sha1();
    members.stream()
        .sorted()
        .forEach(id -> digest.update(ByteBuffer.allocate(Long.BYTES).putLong(id.value()).flip()));
    return first8(digest);
  }

  private static long first8(MessageDigest digest) {
    return ByteBuffer.wrap(digest.digest()).getLong();
  }
}

package dev.trimaran.raft.node.membership.rules;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of the list's Raft group: a register with compare-and-set. Every command
 * names the version that its author saw, so two removals cannot both pass the majority check.
 *
 * <pre>
 *   command   u8 format, u64 version seen (0 if no list was stored), next list
 *   snapshot  the list, or no bytes if no list is stored
 * </pre>
 */
public final class ListState {

  private static final byte COMMAND_FORMAT = 1;
  private static final int HEADER_BYTES = 1 + Long.BYTES;

  private volatile @Nullable MemberList list;

  /** Returns the command that replaces {@code seen} with {@code next}. */
  public static byte[] command(@Nullable MemberList seen, MemberList next) {
    Checks.that(next.version() > versionOf(seen), "the list's version must increase");
    if (seen != null) {
      for (ClusterMember member : seen.members()) {
        Checks.that(next.member(member.id()).isPresent(), "the list must never forget an ID");
      }
    }
    byte[] encoded = next.encode();
    return ByteBuffer.allocate(HEADER_BYTES + encoded.length)
        .put(COMMAND_FORMAT)
        .putLong(versionOf(seen))
        .put(encoded)
        .array();
  }

  /** Returns the list, or null before the first command. Any thread may call this method. */
  public @Nullable MemberList list() {
    return list;
  }

  /** Applies a command, and returns false if the list has changed since the author saw it. */
  public boolean apply(byte[] command) {
    try {
      if (command.length < HEADER_BYTES || command[0] != COMMAND_FORMAT) {
        throw new IOException(
            "a later release has written a command to the member list; upgrade this node");
      }
      if (ByteBuffer.wrap(command).getLong(1) != versionOf(list)) {
        return false;
      }
      list = MemberList.decode(Arrays.copyOfRange(command, HEADER_BYTES, command.length));
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  public byte[] snapshot() {
    MemberList current = list;
    return current == null ? new byte[0] : current.encode();
  }

  public void restore(byte[] snapshot) throws IOException {
    list = snapshot.length == 0 ? null : MemberList.decode(snapshot);
  }

  private static long versionOf(@Nullable MemberList list) {
    return list == null ? 0 : list.version();
  }
}

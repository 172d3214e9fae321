package dev.trimaran.raft.node.membership.runtime;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.View;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The Raft groups on this node. {@code RaftNode} documents the methods. */
public interface LocalGroups {

  /** One running group. */
  interface Group {

    View view();

    long applied();

    CompletableFuture<Long> readIndex();

    CompletableFuture<Void> changeMembers(View seen, Configuration target);
  }

  /** Returns a group, or null if it is not running. */
  @Nullable Group group(long id);

  /** Waits for a linearizable read of the list. Fails with a {@code MembershipException}. */
  CompletableFuture<Void> readList();

  /** Proposes a command to the list and returns its result. Fails like {@link #readList}. */
  CompletableFuture<Boolean> proposeToList(byte[] command);

  /** Returns whether a failure is the ordinary rejection or timeout of a request to a group. */
  boolean isRejection(Throwable failure);

  /** Sends a request to a member through the list's group. */
  CompletableFuture<byte[]> ask(NodeId member, byte[] request, Duration timeout);
}

package dev.trimaran.raft.node.model;

import dev.trimaran.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member to add to a cluster. By default, the member gets a random ID and becomes a voter once it
 * has caught up.
 */
public final class NewMember {

  private final @Nullable NodeId id;
  private final String name;
  private final List<String> addresses;
  private final boolean learner;

  private NewMember(@Nullable NodeId id, String name, List<String> addresses, boolean learner) {
    this.id = id;
    this.name = name;
    this.addresses = List.copyOf(addresses);
    this.learner = learner;
  }

  /**
   * Describes a member.
   *
   * @param name a unique name, or an empty string if the member reports its name when it starts
   * @param addresses the peer addresses as {@code host:port}; peers connect to the first
   */
  public static NewMember of(String name, String... addresses) {
    return new NewMember(null, name, List.of(addresses), false);
  }

  /** Returns a copy with the given ID. The cluster rejects an ID that any member has ever had. */
  public NewMember withId(NodeId chosen) {
    return new NewMember(chosen, name, addresses, learner);
  }

  /** Returns a copy that remains a learner until it is promoted. */
  public NewMember asLearner() {
    return new NewMember(id, name, addresses, true);
  }

  /** Returns the chosen ID, or null if the cluster chooses a random one. */
  public @Nullable NodeId id() {
    return id;
  }

  /** Returns the name, or an empty string if the member reports its name when it starts. */
  public String name() {
    return name;
  }

  /** Returns the peer addresses as {@code host:port}. */
  public List<String> addresses() {
    return addresses;
  }

  /** Returns whether the member remains a learner until it is promoted. */
  public boolean isLearner() {
    return learner;
  }
}

package dev.trimaran.learn.solutions;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.Members;
import dev.trimaran.raft.core.model.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Joint consensus, as in section 6 of the Raft paper. */
public final class MyMembers implements Members {

  private record Logged(long index, Configuration configuration) {}

  private final List<Logged> history = new ArrayList<>();

  public MyMembers(Configuration initial) {
    history.add(new Logged(0, initial));
  }

  @Override
  public Configuration current() {
    return history.getLast().configuration();
  }

  @Override
  public void onAppended(long index, Configuration configuration) {
    history.add(new Logged(index, configuration));
  }

  @Override
  public void onTruncated(long index) {
    history.removeIf(logged -> logged.index() >= index);
  }

  @Override
  public boolean isQuorum(Set<NodeId> nodes) {
    return isMajority(nodes, current().voters())
        && (!current().joint() || isMajority(nodes, current().outgoing()));
  }

  private static boolean isMajority(Set<NodeId> nodes, Set<NodeId> voters) {
    return voters.stream().filter(nodes::contains).count() > voters.size() / 2;
  }

  private boolean isCommitted(long commitIndex) {
    return history.getLast().index() <= commitIndex;
  }

  @Override
  public Optional<Configuration> begin(Configuration target, long commitIndex) {
    if (current().joint() || !isCommitted(commitIndex)) {
      return Optional.empty();
    }
    if (target.voters().equals(current().voters())) {
      return Optional.of(target);
    }
    return Optional.of(new Configuration(target.voters(), current().voters(), target.learners()));
  }

  @Override
  public Optional<Configuration> finish(long commitIndex) {
    if (current().joint() && isCommitted(commitIndex)) {
      return Optional.of(new Configuration(current().voters(), Set.of(), current().learners()));
    }
    return Optional.empty();
  }

  @Override
  public boolean mayLead(NodeId node, long commitIndex) {
    return current().isVoter(node)
        || (!isCommitted(commitIndex)
            && history.get(history.size() - 2).configuration().isVoter(node));
  }
}

package dev.trimaran.learn.optional;

import dev.trimaran.learn.adapter.LabConsensus;
import dev.trimaran.learn.adapter.Parts;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.List;

/** The optional exercises, which follow week 4 in any order. */
public final class OptionalWeeks {

  /** The reference solution of week 4. It is on the class path only in Trimaran's own tests. */
  private static final String REFERENCE_RAFT = "dev.trimaran.learn.solutions.MyRaft";

  private static final Rule NEEDS_RAFT =
      new Rule(
          "Week 4 First",
          "The stories and seeds of this exercise run on your own Raft.",
          "Does your project have a MyRaft that passes week 4?",
          "Keep the nested class Server of the skeleton, which makes the grader compile MyRaft.",
          "docs/learn/week-04.md.");

  private OptionalWeeks() {}

  public static Week reads() {
    return ReadsWeek.week();
  }

  public static Week sessions() {
    return SessionsWeek.week();
  }

  public static Week snapshots() {
    return SnapshotsWeek.week();
  }

  public static Week members() {
    return MembersWeek.week();
  }

  /** Combines the parts with the class MyRaft in the package of {@code solution}. */
  static ConsensusFactory onLearnersRaft(Object solution, Parts parts) {
    Class<?> type = solution.getClass();
    for (String name : List.of(type.getPackageName() + ".MyRaft", REFERENCE_RAFT)) {
      try {
        Class<?> raft = Class.forName(name, false, type.getClassLoader());
        return new LabConsensus(node -> create(raft, node), parts);
      } catch (ClassNotFoundException _) {
        // Try the next name.
      }
    }
    throw new Violation(NEEDS_RAFT, "the class " + type.getPackageName() + ".MyRaft is missing");
  }

  private static Raft create(Class<?> raft, Node node) {
    try {
      return (Raft) raft.getConstructor(Node.class).newInstance(node);
    } catch (ReflectiveOperationException | ClassCastException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new Violation(NEEDS_RAFT, "expected an instance of MyRaft, got " + cause);
    }
  }
}

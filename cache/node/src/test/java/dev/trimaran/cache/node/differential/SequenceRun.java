package dev.trimaran.cache.node.differential;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Flushes two servers and runs one sequence on both, pipelining commands where possible. */
final class SequenceRun {

  private static final int BATCH = 64;

  private final InetSocketAddress left;
  private final InetSocketAddress right;
  private final int resp;
  private final ExpectedDifferences explained;

  SequenceRun(
      InetSocketAddress left, InetSocketAddress right, int resp, ExpectedDifferences explained) {
    this.left = left;
    this.right = right;
    this.resp = resp;
    this.explained = explained;
  }

  /** The first difference in the replies or in the final keyspace. */
  Optional<Difference> play(List<Step> steps) throws IOException {
    try (ServerSession ours = new ServerSession(left, resp);
        ServerSession theirs = new ServerSession(right, resp)) {
      ours.first().call("FLUSHALL");
      theirs.first().call("FLUSHALL");
      AnswerComparison comparison = new AnswerComparison(explained);
      int at = 0;
      while (at < steps.size()) {
        Optional<Difference> difference;
        if (steps.get(at).dialogue()) {
          difference = dialogue(ours, theirs, comparison, at, steps.get(at));
          at++;
        } else {
          int end = endOfBatch(steps, at);
          difference = batch(ours, theirs, comparison, at, steps.subList(at, end));
          at = end;
        }
        if (difference.isPresent()) {
          return difference;
        }
      }
    }
    return ServerContents.of(left).compare(ServerContents.of(right), steps.size(), explained);
  }

  private static int endOfBatch(List<Step> steps, int from) {
    int end = from;
    int commands = 0;
    while (end < steps.size() && commands < BATCH && !steps.get(end).dialogue()) {
      commands += steps.get(end).commands().size();
      end++;
    }
    return end;
  }

  private static Optional<Difference> batch(
      ServerSession ours,
      ServerSession theirs,
      AnswerComparison comparison,
      int from,
      List<Step> steps)
      throws IOException {
    for (Step step : steps) {
      for (Command command : step.commands()) {
        ours.first().request(command.words());
        theirs.first().request(command.words());
      }
    }
    theirs.first().flush();
    ours.first().flush();
    for (int i = 0; i < steps.size(); i++) {
      comparison.beginStep();
      for (Command command : steps.get(i).commands()) {
        Answer a = ours.first().read();
        Answer b = theirs.first().read();
        Optional<Difference> difference = comparison.judge(from + i, command, a, b);
        if (difference.isPresent()) {
          return difference;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Difference> dialogue(
      ServerSession ours, ServerSession theirs, AnswerComparison comparison, int index, Step step)
      throws IOException {
    comparison.beginStep();
    try {
      for (Command command : step.commands()) {
        ours.send(command);
        theirs.send(command);
        Answer a = ours.receive(command);
        Answer b = theirs.receive(command);
        if (!command.route().store().isEmpty()) {
          Command.Kept kept = command.route().kept();
          ours.stored.put(command.route().store(), (kept == Command.Kept.RIGHT ? b : a).text());
          theirs.stored.put(command.route().store(), (kept == Command.Kept.LEFT ? a : b).text());
        }
        Optional<Difference> difference = comparison.judge(index, command, a, b);
        if (difference.isPresent()) {
          return difference;
        }
      }
      return Optional.empty();
    } finally {
      ours.endStep();
      theirs.endStep();
    }
  }
}

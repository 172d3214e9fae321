package dev.trimaran.learn;

import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.hunt.Hunt;
import dev.trimaran.learn.hunt.Hunts;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.simulator.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "hunt", description = "Shows a run of a Raft with one bug. Find it.")
final class HuntCommand extends Verb {

  @Parameters(arity = "0..1", paramLabel = "HUNT", description = "Its number; without one, a list.")
  private @Nullable Integer number;

  @Option(names = "--rule", paramLabel = "LETTER", description = "Your answer: the broken rule.")
  private @Nullable String rule;

  @Option(names = "--line", paramLabel = "N", description = "Your answer: where it first breaks.")
  private @Nullable Integer line;

  @Option(names = "--reveal", description = "Gives the answer.")
  private boolean reveal;

  @Option(names = "--seed", paramLabel = "N", description = "Other delays (default: 1).")
  private long seed = 1;

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description = "The file for the viewer (default: target/learn/hunt-N.ndjson).")
  private @Nullable Path trace;

  @Override
  public Integer call() throws IOException {
    if (number == null) {
      for (int i = 0; i < Hunts.ALL.size(); i++) {
        say("%2d  %s", i + 1, Hunts.ALL.get(i).title());
      }
      say("%nTen minutes each, and nothing to write. Begin: %s learn hunt 1", trimaran());
      return 0;
    }
    if (number < 1 || number > Hunts.ALL.size()) {
      throw wrongUse("there is no hunt " + number + "; the hunts are 1 to " + Hunts.ALL.size());
    }
    Hunt hunt = Hunts.ALL.get(number - 1);
    Hunt.Played played = hunt.play(seed);
    Cluster.Finding finding =
        played
            .finding()
            .orElseThrow(() ->
                new LearnException("with this seed the bug does no harm\n  next: try another"));
    if (reveal) {
      explain(hunt, played, finding);
    } else if (rule == null && line == null) {
      pose(number, hunt, played.story());
    } else {
      return judge(hunt, played, finding);
    }
    return 0;
  }

  private void pose(int which, Hunt hunt, Story story) throws IOException {
    say("Hunt %d: %s (seed %d)", which, hunt.title(), seed);
    say("Three nodes run Raft with one bug. After => stands the node's state. A log shows the");
    say("term of each entry, and 3@2 is the entry at index 3, of term 2.\n");
    List<String> lines = story.lines();
    for (int i = 0; i < lines.size(); i++) {
      say("%2d %s", i + 1, lines.get(i));
    }
    say("\nWhich rule is broken first, and in which line?");
    for (int i = 0; i < Hunt.CHOICES.size(); i++) {
      Rule choice = Hunt.CHOICES.get(i);
      say("  %c  %s: %s", (char) ('a' + i), choice.name(), choice.statement());
    }
    String same = trimaran() + " learn hunt " + which + (seed == 1 ? "" : " --seed " + seed);
    Path file = trace == null ? Path.of("target", "learn", "hunt-" + which + ".ndjson") : trace;
    say("%nanswer:  %s --rule LETTER --line N", same);
    say("viewer:  %s", viewer(story, file));
  }

  private int judge(Hunt hunt, Hunt.Played played, Cluster.Finding finding) {
    int choice =
        rule == null || rule.length() != 1 ? -1 : Character.toLowerCase(rule.charAt(0)) - 'a';
    if (line == null || choice < 0 || choice >= Hunt.CHOICES.size()) {
      throw wrongUse("an answer has --rule with a letter from the list, and --line");
    }
    boolean rightRule = Hunt.CHOICES.get(choice).equals(finding.violation().rule());
    if (rightRule && line == finding.line()) {
      say("Right.\n");
      explain(hunt, played, finding);
      return 0;
    }
    if (rightRule) {
      say("That is the rule, but it first breaks %s.", line < finding.line() ? "later" : "earlier");
    } else if (line == finding.line()) {
      say("That is the line, but another rule breaks there.");
    } else {
      say("Neither. Follow one node at a time, and compare what it gets with what it knows.");
    }
    say("Try again, or add --reveal.");
    return 1;
  }

  private void explain(Hunt hunt, Hunt.Played played, Cluster.Finding finding) {
    say("%2d %s%n", finding.line(), played.story().lines().get(finding.line() - 1));
    say(
        "%s: %s.",
        finding.violation().rule().name(), String.valueOf(finding.violation().getMessage()));
    hunt.explanation().forEach(this::say);
    say("Read: %s", hunt.source());
  }
}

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

@Command(
    name = "hunt",
    description =
        "Shows a puzzle: the trace of a Raft cluster that has one deliberate bug for you to find.",
    footer = {
      "%nExamples:",
      "  trimaran learn hunt 1",
      "  trimaran learn hunt 1 --rule c --line 7"
    })
final class HuntCommand extends Subcommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "HUNT",
      description = "Number of the hunt. If omitted, all hunts are listed.")
  private @Nullable Integer number;

  @Option(
      names = "--rule",
      paramLabel = "LETTER",
      description = "Your answer: the letter of the rule that is violated first.")
  private @Nullable String rule;

  @Option(
      names = "--line",
      paramLabel = "N",
      description = "Your answer: the number of the line in which a rule is first violated.")
  private @Nullable Integer line;

  @Option(names = "--reveal", description = "Shows the answer and explains the bug.")
  private boolean reveal;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Random seed that determines the message delays. Default: 1.")
  private long seed = 1;

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description =
          "File to write the trace to, for 'trimaran trace open'. Default:"
              + " target/learn/hunt-N.ndjson.")
  private @Nullable Path trace;

  @Override
  public Integer call() throws IOException {
    if (number == null) {
      for (int i = 0; i < Hunts.ALL.size(); i++) {
        print("%2d  %s", i + 1, Hunts.ALL.get(i).title());
      }
      print(
          "%nEach hunt takes about ten minutes and needs no code. Start with: %s learn hunt 1",
          launcherName());
      return 0;
    }
    if (number < 1 || number > Hunts.ALL.size()) {
      throw usageError("there is no hunt " + number + "; the hunts are 1 to " + Hunts.ALL.size());
    }
    Hunt hunt = Hunts.ALL.get(number - 1);
    Hunt.RecordedRun played = hunt.play(seed);
    Cluster.Finding finding =
        played
            .finding()
            .orElseThrow(() ->
                new LearnException(
                    "the bug has no visible effect with this seed\n  next: try another --seed"));
    if (reveal) {
      explain(hunt, played, finding);
    } else if (rule == null && line == null) {
      printPuzzle(number, hunt, played.story());
    } else {
      return judge(hunt, played, finding);
    }
    return 0;
  }

  private void printPuzzle(int huntNumber, Hunt hunt, Story story) throws IOException {
    print("Hunt %d: %s (seed %d)", huntNumber, hunt.title(), seed);
    print("Three nodes run Raft with one bug. The text after => is the node's new state. A log is");
    print("shown as the term of each entry, and 3@2 means the entry at index 3 with term 2.\n");
    List<String> lines = story.lines();
    for (int i = 0; i < lines.size(); i++) {
      print("%2d %s", i + 1, lines.get(i));
    }
    print("\n" + Hunt.QUESTION);
    for (int i = 0; i < Hunt.CHOICES.size(); i++) {
      Rule choice = Hunt.CHOICES.get(i);
      print("  %c  %s: %s", (char) ('a' + i), choice.name(), choice.statement());
    }
    String baseCommand =
        launcherName() + " learn hunt " + huntNumber + (seed == 1 ? "" : " --seed " + seed);
    Path file =
        trace == null ? Path.of("target", "learn", "hunt-" + huntNumber + ".ndjson") : trace;
    print("%nanswer:  %s --rule LETTER --line N", baseCommand);
    print("viewer:  %s", writeTraceForViewer(hunt.puzzle(huntNumber, story, baseCommand), file));
  }

  private int judge(Hunt hunt, Hunt.RecordedRun played, Cluster.Finding finding) {
    int choice =
        rule == null || rule.length() != 1 ? -1 : Character.toLowerCase(rule.charAt(0)) - 'a';
    if (line == null || choice < 0 || choice >= Hunt.CHOICES.size()) {
      throw usageError("an answer needs both --rule, with a letter from the list, and --line");
    }
    boolean rightRule = choice == Hunt.answer(finding);
    if (rightRule && line == finding.line()) {
      print("Right.\n");
      explain(hunt, played, finding);
      return 0;
    }
    if (rightRule) {
      print(
          "That is the right rule, but it is first broken in %s line.",
          line < finding.line() ? "a later" : "an earlier");
    } else if (line == finding.line()) {
      print("That is the right line, but another rule is broken there.");
    } else {
      print(
          "Neither is right. Follow one node at a time, and compare each message with its state.");
    }
    print("Try again, or add --reveal.");
    return 1;
  }

  private void explain(Hunt hunt, Hunt.RecordedRun played, Cluster.Finding finding) {
    print("%2d %s%n", finding.line(), played.story().lines().get(finding.line() - 1));
    print(
        "%s: %s.",
        finding.violation().rule().name(), String.valueOf(finding.violation().getMessage()));
    hunt.explanation().forEach(this::print);
    print("Read: %s", hunt.source());
  }
}

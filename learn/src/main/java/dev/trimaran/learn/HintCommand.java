package dev.trimaran.learn;

import dev.trimaran.learn.project.Project;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "hint", description = "Shows the next of three hints for the most recent failure.")
final class HintCommand extends ProjectSubcommand {

  private static final List<String> HINT_LABELS = List.of("Ask yourself", "Where to look", "Read");

  @Override
  public Integer call() throws IOException {
    Project project = project();
    if (project.text("hint.for").isEmpty()) {
      print("No step has failed. Run %s", command("check", project));
      return 0;
    }
    int shown = Math.min(HINT_LABELS.size(), project.number("hint.shown") + 1);
    print("Hints for %s:", project.text("hint.for"));
    for (int i = 1; i <= shown; i++) {
      print(
          "  %d of %d  %s: %s",
          i, HINT_LABELS.size(), HINT_LABELS.get(i - 1), project.text("hint." + i));
    }
    project.set("hint.shown", shown);
    project.save();
    return 0;
  }
}

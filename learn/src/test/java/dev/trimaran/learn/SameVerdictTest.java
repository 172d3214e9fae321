package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.solutions.MyRaft;
import dev.trimaran.learn.week.Course;
import dev.trimaran.testsupport.Soak;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The grader's verdicts are deterministic. */
@Tag("slow")
@Tag("soak")
class SameVerdictTest {

  @Test
  void repeatedChecksGiveTheSameVerdict(@TempDir Path directory) throws Exception {
    Files.createDirectory(directory.resolve("lab"));
    Files.writeString(
        directory.resolve("lab/MyRaft.java"),
        Variant.edited(Variant.solution(4, "lab"), "&& log.termAt(index) == term", ""));
    Step step = Lab.step(Course.week(4), "all-faults");
    Set<List<String>> failures = new HashSet<>();
    try (URLClassLoader loader =
        Compilation.compile(directory, directory.resolve("classes"), List.of("lab.MyRaft"))) {
      for (int i = 0; i < Soak.size(2, 100); i++) {
        Lab.check(4, step.name(), MyRaft.class);
        Verdict verdict = Grader.grade(step, loader.loadClass("lab.MyRaft"), OptionalLong.empty());
        failures.add(((Verdict.Failed) verdict).explain(true));
      }
    }
    assertThat(failures).hasSize(1);
  }
}

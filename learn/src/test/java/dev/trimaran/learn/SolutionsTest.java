package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.week.Course;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Grades the reference solutions. {@link GraderTest} grades their variants. */
class SolutionsTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  @Tag("slow")
  void theReferenceSolutionPasses(int week) throws ClassNotFoundException {
    Class<?> solution =
        Class.forName("dev.trimaran.learn.solutions." + Course.week(week).exercise());
    assertThat(Lab.steps(week)).isNotEmpty().doesNotHaveDuplicates();
    Lab.steps(week).forEach(step -> Lab.check(week, step, solution));
  }
}

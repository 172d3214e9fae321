package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.batch.Csv;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of {@code trimaran learn grade} that start no process. */
class GradeOptionsTest {

  @Test
  void escapesFormulasAndLineBreaksInCsvCells() {
    assertThat(Csv.row(List.of("=1+1", " +1", "-1", "@A1", "\t=1", "a;=1", "a,\"b\"\nc", "a-b", 7)))
        .isEqualTo("'=1+1,' +1,'-1,'@A1,' =1,\"a;'=1\",\"a,\"\"b\"\" c\",a-b,7");
  }

  @ParameterizedTest
  @CsvSource({
    "2, --seeds 9-1 ., ascending range",
    "2, --seeds many ., ascending range",
    "2, --timeout 0 ., at least 1 second",
    "2, --week 99 ., there is no week 99",
    "2, --week 1 nowhere, nowhere does not exist",
    "2, --week 1 --csv a --summary ./a ., different files",
    "1, --week 1 --csv nowhere/a.csv ., cannot write"
  })
  void aWrongCommandLineFailsBeforeGrading(int code, String arguments, String message) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    assertThat(Main.run(out, out, ("grade " + arguments).split(" ", -1))).isEqualTo(code);
    assertThat(text.toString()).contains(message);
  }
}

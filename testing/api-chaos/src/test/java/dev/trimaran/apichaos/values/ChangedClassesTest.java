package dev.trimaran.apichaos.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value is read as it was written, or the read fails. Each seed is one pair of versions. */
@Tag("slow")
@Tag("seeded")
class ChangedClassesTest {
  private static final int PAIRS = 300;
  private static final int PAIRS_PER_BATCH = 100;

  /** One more than CI has cores, because a thread often waits for the member or a node. */
  private static final int THREADS = 3;

  @TempDir Path directory;
  private final Tally tally = new Tally();

  /** The toolkit would log a stack trace for each expected error. */
  private final Logger toolkitLog = Logger.getLogger("dev.trimaran.events.toolkit");

  @BeforeEach
  void silenceToolkit() {
    toolkitLog.setLevel(Level.OFF);
  }

  @AfterEach
  void restoreToolkit() {
    toolkitLog.setLevel(null);
  }

  @Test
  void everyPlaceReadsAChangedClassByTheSameRules() throws Exception {
    List<List<Long>> batches =
        Seeds.range(PAIRS).boxed().gather(Gatherers.windowFixed(PAIRS_PER_BATCH)).toList();
    try (var member = EmbeddedMember.start();
        Trimaran writer = connect(member);
        Trimaran reader = connect(member);
        ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      var clients = new ClientPlaces(writer, reader);
      List<Callable<Void>> tasks = new ArrayList<>();
      for (List<Long> seeds : batches) {
        tasks.add(() -> {
          run(seeds.stream().map(Generator::pair).toList(), clients);
          return null;
        });
      }
      for (Future<Void> task : threads.invokeAll(tasks)) {
        task.get();
      }
    }
    System.out.println(tally.summary());
    assertThat(tally.mismatches())
        .withFailMessage(() ->
            """
            %s reads violate the rules. A replay prints the classes of its seed:
            .ci/tests testing/api-chaos ChangedClassesTest -Dsim.seed=SEED
            %s%s\
            """
                .formatted(tally.mismatches(), tally.examples(), sourceOfOnlySeed()))
        .isZero();
  }

  private static Trimaran connect(EmbeddedMember member) {
    return Trimaran.builder().uri(member.uri()).timeout(Await.TIMEOUT).build();
  }

  private void run(List<Version.Pair> pairs, ClientPlaces clients) throws Exception {
    try (var classes = new CompiledClasses(directory, pairs)) {
      for (Version.Pair pair : pairs) {
        run(new Trial(pair, true, classes), clients);
        run(new Trial(pair, false, classes), clients);
      }
    }
  }

  private void run(Trial trial, ClientPlaces clients) {
    for (Place place : Place.values()) {
      if (place.accepts(trial.pair)) {
        tally.add(place, trial, place.transfer(trial, clients, directory));
      }
    }
  }

  private static String sourceOfOnlySeed() {
    Version.Pair pair = Generator.pair(Seeds.first());
    if (Seeds.count(PAIRS) > 1 || pair.before().isKotlin()) {
      return "";
    }
    var text = new StringBuilder();
    for (Version version : List.of(pair.before(), pair.after())) {
      text.append(version.hasParameterNames() ? "// with" : "// without").append(" -parameters\n");
      text.append(JavaSource.of(version, false));
    }
    return text.toString();
  }
}

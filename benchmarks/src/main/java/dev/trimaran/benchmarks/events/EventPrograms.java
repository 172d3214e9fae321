package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;

/** The rivals by their names. */
public final class EventPrograms {

  private EventPrograms() {}

  /**
   * A rival.
   *
   * @param trimaran path of this project's launcher; empty means the one that started this process
   * @param released path of an earlier release's launcher
   * @param postgres directory of PostgreSQL's programs; empty means Debian's
   * @param kafka directory of Kafka's jars
   * @throws IOException when there is none of that name, or its programs were not found
   */
  public static EventProgram named(
      String name, String trimaran, String released, String postgres, String kafka)
      throws IOException {
    return switch (name) {
      case "trimaran" -> TrimaranRival.program(name, trimaran, 1, false);
      case "trimaran3" -> TrimaranRival.program(name, trimaran, 3, false);
      case "trimaran-calls" -> TrimaranRival.program(name, trimaran, 1, true);
      case "released" -> TrimaranRival.program(name, ProgramVersion.released(released), 1, false);
      case "postgres" -> PostgresRival.program(name, postgres, 0);
      case "postgres3" -> PostgresRival.program(name, postgres, 2);
      case "kafka" -> KafkaRival.program(kafka);
      default ->
          throw new IOException(
              "unknown system "
                  + name
                  + "; choose from trimaran, trimaran3, trimaran-calls, released, postgres,"
                  + " postgres3, kafka");
    };
  }
}

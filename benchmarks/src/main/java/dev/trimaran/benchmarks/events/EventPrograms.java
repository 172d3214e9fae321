package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;

/** Looks up the systems for the event benchmark by name. */
public final class EventPrograms {

  private EventPrograms() {}

  /**
   * Returns the system with the given name.
   *
   * @param trimaran the path of the launcher, or empty for the launcher that started this process
   * @param released the path of an earlier release's launcher
   * @param postgres the directory of the PostgreSQL executables, or empty for Debian's location
   * @param kafka the directory of the Kafka jars
   * @throws IOException if the name is unknown or the system's executables are missing
   */
  public static EventProgram forName(
      String name, String trimaran, String released, String postgres, String kafka)
      throws IOException {
    return switch (name) {
      case "trimaran" -> TrimaranSystem.program(name, trimaran, 1, false);
      case "trimaran3" -> TrimaranSystem.program(name, trimaran, 3, false);
      case "trimaran-calls" -> TrimaranSystem.program(name, trimaran, 1, true);
      case "released" -> TrimaranSystem.program(name, ProgramVersion.released(released), 1, false);
      case "postgres" -> PostgresSystem.program(name, postgres, 0);
      case "postgres3" -> PostgresSystem.program(name, postgres, 2);
      case "kafka" -> KafkaSystem.program(kafka);
      default ->
          throw new IOException(
              "unknown system "
                  + name
                  + "; choose from trimaran, trimaran3, trimaran-calls, released, postgres,"
                  + " postgres3, kafka");
    };
  }
}

package dev.trimaran.events.testkit;

import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;

/**
 * Events whose serialized form has changed between releases. Run this file with the jars of a
 * release on the class path to write that release's golden files into a directory.
 */
final class GoldenSamples {

  private GoldenSamples() {}

  enum Sign {
    MINUS {}
  }

  record Priced(BigDecimal small, BigDecimal round, BigDecimal precise, float ratio) {}

  record Met(ZonedDateTime start, OffsetDateTime end, ZoneId zone, List<ZoneId> others) {}

  record Line(int cents, Sign sign) {
    public boolean isFree() {
      return cents == 0;
    }
  }

  record Packed(List<Line> lines, Map<String, Line> named, int total) {
    public int getCount() {
      return lines.size();
    }
  }

  static final JsonEvents EVENTS = JsonEvents.of(Priced.class, Met.class, Packed.class);

  static Object[] all() {
    var line = new Line(5, Sign.MINUS);
    return new Object[] {
      new Priced(
          new BigDecimal("0.10"),
          new BigDecimal("100.00"),
          new BigDecimal("0.123456789012345678"),
          1.1f),
      new Met(
          ZonedDateTime.parse("2024-07-01T10:00+02:00[Europe/Berlin]"),
          OffsetDateTime.parse("2024-07-01T11:00+05:30"),
          ZoneId.of("Asia/Tokyo"),
          List.of(ZoneId.of("UTC"), ZoneId.of("+02:00"))),
      new Packed(List.of(line), Map.of("first", line), 5)
    };
  }

  static void main(String[] directory) {
    GoldenEvents.in(Path.of(directory[0]), EVENTS).writing(true).check(all());
  }
}

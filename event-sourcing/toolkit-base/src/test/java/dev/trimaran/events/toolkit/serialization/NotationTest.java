package dev.trimaran.events.toolkit.serialization;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** JSON has the components of a record and nothing else, and earlier notations are still read. */
class NotationTest {

  interface Labelled {
    default String getLabel() {
      throw new IllegalStateException("not to be called");
    }
  }

  record Line(int cents, boolean isGift) implements Labelled {
    public boolean isFree() {
      return cents == 0;
    }
  }

  record Billed(List<Line> lines, String note) {
    public int getTotal() {
      return 0;
    }

    @JsonProperty
    public int getCount() {
      return lines.size();
    }
  }

  record Zones(ZoneId one, Optional<ZoneId> maybe, Map<ZoneId, List<ZoneId>> near) {}

  private static String json(Object value) {
    return PlainJson.MAPPER.writeValueAsString(value).replace('"', '\'');
  }

  private static Object read(Class<?> type, String json, String metadata) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            type.getSimpleName(),
            ContentType.JSON,
            json.replace('\'', '"').getBytes(UTF_8),
            metadata.replace('\'', '"').getBytes(UTF_8),
            List.of());
    return JsonEvents.of(type).read(new RecordedEvent(0, "s", 0, Instant.EPOCH, event)).getFirst();
  }

  @Test
  void gettersAreWrittenOnlyIfAnnotated() {
    assertThat(json(new Billed(List.of(new Line(5, true)), "x")))
        .isEqualTo("{'lines':[{'cents':5,'isGift':true}],'note':'x','count':1}");
  }

  @Test
  void readsAnOldEventWithAnExtraFieldFromAGetter() {
    assertThat(read(Billed.class, "{'lines':[],'total':0}", "{'javaClass':'moved.Billed'}"))
        .hasToString("Billed[lines=[], note=null]");
  }

  @Test
  void writesAZoneAsItsIdAndAlsoReadsTheEarlierNotation() {
    ZoneId utc = ZoneId.of("UTC");
    var zones = new Zones(utc, Optional.of(ZoneOffset.ofHours(2)), Map.of(utc, List.of(utc)));
    String now = "{'one':'UTC','maybe':'+02:00','near':{'UTC':['UTC']}}";
    String earlier =
        "{'one':['ZoneRegion','UTC'],'maybe':['ZoneOffset','+02:00'],'near':{'UTC':[['ZoneRegion','UTC']]}}";

    assertThat(json(zones)).isEqualTo(now);
    assertThat(read(Zones.class, now, "")).isEqualTo(zones);
    assertThat(read(Zones.class, earlier, "")).isEqualTo(zones);
  }
}

package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Erasing a subject also erases its data in snapshots. */
class SnapshotsOfPeopleTest {

  record Moved(String to) {}

  record Address(String street) {}

  private static final Decider<String, Address, Moved> HOME =
      Decider.of(
          new Address("unknown"),
          (to, address) -> List.of(new Moved(to)),
          (address, event) -> new Address(event.to()));

  private final EventLog log = new MemoryEventLog();

  private static EventStore over(EventLog log) {
    return EventStore.over(log, JsonEvents.of(Moved.class).skippingForgotten(Moved.class))
        .keeping(Snapshots.of(Address.class, SnapshotPolicy.EXPLICIT));
  }

  private void move(String person, String to) {
    log.append(
        Append.to(
            "home-1",
            ExpectedRevision.ANY,
            List.of(event("{\"to\":\"" + to + "\"}", "{\"$subject\":\"" + person + "\"}"))));
  }

  private static ProposedEvent event(String data, String metadata) {
    return new ProposedEvent(
        UUID.randomUUID(),
        "Moved",
        ContentType.JSON,
        data.getBytes(StandardCharsets.UTF_8),
        metadata.getBytes(StandardCharsets.UTF_8),
        List.of());
  }

  /** The log after a subject was erased. */
  private EventLog without(String person) {
    return (EventLog)
        Proxy.newProxyInstance(
            EventLog.class.getClassLoader(),
            new Class<?>[] {EventLog.class},
            (proxy, method, arguments) -> {
              Object answer = method.invoke(log, arguments);
              return answer instanceof Page page
                  ? new Page(
                      page.events().stream().map(event -> shredded(event, person)).toList(),
                      page.next(),
                      page.end(),
                      page.last())
                  : answer;
            });
  }

  private static RecordedEvent shredded(RecordedEvent event, String person) {
    ProposedEvent old = event.event();
    String subject = "{\"$subject\":\"" + person + "\"";
    if (!new String(old.metadata(), StandardCharsets.UTF_8).startsWith(subject)) {
      return event;
    }
    byte[] metadata = (subject + ",\"$shredded\":true}").getBytes(StandardCharsets.UTF_8);
    return new RecordedEvent(
        event.position(),
        event.stream(),
        event.revision(),
        event.created(),
        new ProposedEvent(
            old.id(), old.type(), old.contentType(), new byte[0], metadata, old.tags()));
  }

  @Test
  void erasingASubjectErasesItsSnapshot() {
    move("ada", "Elm Street");
    assertThat(over(log).snapshot("home-1", HOME)).isTrue();
    assertThat(over(log).state("home-1", HOME)).isEqualTo(new Address("Elm Street"));

    assertThat(over(without("ada")).state("home-1", HOME)).isEqualTo(new Address("unknown"));
  }

  @Test
  void aSnapshotOfSeveralSubjectsIsErasedWithEachOfThem() {
    move("ada", "Elm Street");
    assertThat(over(log).snapshot("home-1", HOME)).isTrue();
    move("bob", "Oak Street");
    assertThat(over(log).snapshot("home-1", HOME)).isTrue();

    assertThat(over(without("bob")).state("home-1", HOME)).isEqualTo(new Address("Elm Street"));
    assertThat(over(without("ada")).snapshot("home-1", HOME)).isTrue();
  }

  @Test
  void aStateWithTooManySubjectsGetsNoSnapshot() {
    for (int subjects = 1; subjects <= 33; subjects++) {
      move("person-" + subjects, "Elm Street");
      assertThat(over(log).snapshot("home-1", HOME)).isEqualTo(subjects <= 32);
    }
  }

  @Test
  void theSnapshotOfATruncatedStreamGainsASecondSubjectOnlyOnRequest() {
    move("ada", "Ash Street");
    move("ada", "Elm Street");
    over(log).snapshot("home-1", HOME);
    log.truncate("home-1", 1);
    move("bob", "Oak Street");
    over(log)
        .keeping(Snapshots.of(Address.class, SnapshotPolicy.everyEvents(1)))
        .state("home-1", HOME);

    assertThat(over(without("bob")).state("home-1", HOME)).isEqualTo(new Address("Elm Street"));
    assertThat(over(log).snapshot("home-1", HOME)).isTrue();
  }
}

package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.occurrent.application.converter.jackson.JacksonCloudEventConverter;
import org.occurrent.application.service.blocking.generic.GenericApplicationService;
import org.occurrent.eventstore.inmemory.InMemoryEventStore;

/** A bank account: domain, wiring and test. */
class BankAccountTest {

  sealed interface Event permits Deposited, Withdrawn {}

  record Deposited(int amount) implements Event {}

  record Withdrawn(int amount) implements Event {}

  static Stream<Event> deposit(int amount) {
    return Stream.of(new Deposited(amount));
  }

  static Stream<Event> withdraw(Stream<Event> events, int amount) {
    int balance = balance(events);
    if (amount > balance) {
      throw new IllegalStateException("insufficient funds: the balance is " + balance);
    }
    return Stream.of(new Withdrawn(amount));
  }

  static int balance(Stream<Event> events) {
    return events.mapToInt(BankAccountTest::change).sum();
  }

  static int change(Event event) {
    return switch (event) {
      case Deposited(int amount) -> amount;
      case Withdrawn(int amount) -> -amount;
    };
  }

  @Test
  void rejectsAnOverdraft() {
    List<Event> given = List.of(new Deposited(100));
    assertEquals(List.of(new Withdrawn(30)), withdraw(given.stream(), 30).toList());
    var refusal = assertThrows(IllegalStateException.class, () -> withdraw(given.stream(), 101));
    assertEquals("insufficient funds: the balance is 100", refusal.getMessage());
  }

  @Test
  void storesEvents() {
    var store = new InMemoryEventStore();
    var json = new JacksonCloudEventConverter<Event>(new ObjectMapper(), URI.create("urn:bank"));
    var service = new GenericApplicationService<>(store, json);
    service.execute("account-7", _ -> deposit(100));
    service.execute("account-7", events -> withdraw(events, 30));
    assertEquals(70, balance(store.read("account-7").events().map(json::toDomainEvent)));
  }
}

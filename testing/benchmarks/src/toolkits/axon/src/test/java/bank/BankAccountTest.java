package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.axonframework.eventsourcing.annotation.EventSourcedEntity;
import org.axonframework.eventsourcing.annotation.EventSourcingHandler;
import org.axonframework.eventsourcing.annotation.EventTag;
import org.axonframework.eventsourcing.annotation.reflection.EntityCreator;
import org.axonframework.eventsourcing.configuration.EventSourcedEntityModule;
import org.axonframework.eventsourcing.configuration.EventSourcingConfigurer;
import org.axonframework.messaging.commandhandling.annotation.CommandHandler;
import org.axonframework.messaging.commandhandling.gateway.CommandGateway;
import org.axonframework.messaging.eventhandling.gateway.EventAppender;
import org.axonframework.modelling.annotation.TargetEntityId;
import org.axonframework.test.fixture.AxonTestFixture;
import org.junit.jupiter.api.Test;

/** A bank account: domain, wiring and test. */
class BankAccountTest {

  record Deposited(@EventTag String account, int amount) {}

  record Withdrawn(@EventTag String account, int amount) {}

  record Deposit(@TargetEntityId String account, int amount) {}

  record Withdraw(@TargetEntityId String account, int amount) {}

  @EventSourcedEntity(tagKey = "account")
  static class Account {

    private int balance;

    @EntityCreator
    Account() {}

    @CommandHandler
    int handle(Deposit command, EventAppender events) {
      events.append(new Deposited(command.account(), command.amount()));
      return balance;
    }

    @CommandHandler
    int handle(Withdraw command, EventAppender events) {
      if (command.amount() > balance) {
        throw new IllegalStateException("insufficient funds: the balance is " + balance);
      }
      events.append(new Withdrawn(command.account(), command.amount()));
      return balance;
    }

    @EventSourcingHandler
    void on(Deposited event) {
      balance += event.amount();
    }

    @EventSourcingHandler
    void on(Withdrawn event) {
      balance -= event.amount();
    }
  }

  static EventSourcingConfigurer bank() {
    return EventSourcingConfigurer.create()
        .registerEntity(EventSourcedEntityModule.autodetected(String.class, Account.class));
  }

  @Test
  void rejectsAnOverdraft() {
    var fixture = AxonTestFixture.with(bank());
    var account = fixture.given().event(new Deposited("7", 100));
    var refusal = account.when().command(new Withdraw("7", 101)).then();
    refusal.exception(IllegalStateException.class, "insufficient funds: the balance is 100");
    fixture.when().command(new Withdraw("7", 30)).then().events(new Withdrawn("7", 30));
    fixture.stop();
  }

  @Test
  void storesEvents() {
    var application = bank().start();
    var commands = application.getComponent(CommandGateway.class);
    commands.sendAndWait(new Deposit("7", 100));
    assertEquals(70, commands.sendAndWait(new Withdraw("7", 30), Integer.class));
    application.shutdown();
  }
}

package dev.trimaran.server.events;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import java.util.List;

/** The accounts of {@link BankOnServersTest}. A transfer to an unknown account is refunded. */
record Account(boolean open, long balance) {

  sealed interface Command {}

  record Open(long cents) implements Command {}

  record Transfer(String id, String from, String to, long cents) implements Command {}

  record Receive(String id, String from, long cents) implements Command {}

  record Refund(String id, long cents) implements Command {}

  sealed interface Event {}

  record Opened(long cents) implements Event {}

  record Sent(String id, String from, String to, long cents) implements Event {}

  record Credited(String id, long cents) implements Event {}

  record Transfers() {}

  static final Decider<Command, Account, Event> RULES =
      Decider.of(new Account(false, 0), Account::decide, Account::evolve);

  private static final Decider<Input<Event>, Transfers, Action> TRANSFER_RULES =
      Decider.of(new Transfers(), (input, _) -> List.of(react(input)), (state, _) -> state);

  static final ProcessDefinition<Transfers, Event> TRANSFERS =
      ProcessDefinition.of("transfer", TRANSFER_RULES)
          .follows(Sent.class, Sent::id)
          .follows(Credited.class, Credited::id)
          .commands(Command.class, RULES);

  private static List<Event> decide(Command command, Account account) {
    if (!account.open && !(command instanceof Open)) {
      throw new IllegalStateException("there is no such account");
    }
    return List.of(
        switch (command) {
          case Open(long cents) -> new Opened(cents);
          case Transfer(String id, String from, String to, long cents) ->
              new Sent(id, from, to, cents);
          case Receive(String id, _, long cents) -> new Credited(id, cents);
          case Refund(String id, long cents) -> new Credited(id, cents);
        });
  }

  private static Account evolve(Account account, Event event) {
    return switch (event) {
      case Opened(long cents) -> new Account(true, cents);
      case Sent sent -> new Account(account.open, account.balance - sent.cents());
      case Credited credited -> new Account(account.open, account.balance + credited.cents());
    };
  }

  private static Action react(Input<Event> input) {
    return switch (input) {
      case Happened(Sent(String id, String from, String to, long cents)) ->
          new Send(to, new Receive(id, from, cents));
      case Refused(Receive(String id, String from, long cents), _) ->
          new Send(from, new Refund(id, cents));
      case Happened(Credited _) -> new End();
      default -> throw new IllegalStateException("a transfer does not expect " + input);
    };
  }
}

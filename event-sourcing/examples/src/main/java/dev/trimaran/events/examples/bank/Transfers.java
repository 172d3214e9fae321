package dev.trimaran.events.examples.bank;

import dev.trimaran.events.examples.bank.AccountCommand.Receive;
import dev.trimaran.events.examples.bank.AccountCommand.TakeBack;
import dev.trimaran.events.examples.bank.AccountEvent.TransferReceived;
import dev.trimaran.events.examples.bank.AccountEvent.TransferReturned;
import dev.trimaran.events.examples.bank.AccountEvent.TransferSent;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import java.util.List;

/**
 * A process manager that transfers money between accounts. The two accounts are updated by separate
 * commands. The process manager guarantees that money debited from the sender is either credited to
 * the recipient or refunded to the sender.
 */
public final class Transfers {

  /**
   * The business rules for transfers. The rules need no state, because each event carries all the
   * data that they use.
   */
  public static final Decider<Input<AccountEvent>, Transfers, Action> DECIDER =
      Decider.of(new Transfers(), (input, transfers) -> react(input), (state, action) -> state);

  /** The process definition. Run it with {@code store.worker(Transfers.PROCESS).start()}. */
  public static final ProcessDefinition<Transfers, AccountEvent> PROCESS =
      ProcessDefinition.of("transfer", DECIDER)
          .follows(TransferSent.class, TransferSent::transfer)
          .follows(TransferReceived.class, TransferReceived::transfer)
          .follows(TransferReturned.class, TransferReturned::transfer)
          .commands(AccountCommand.class, Account.DECIDER);

  private Transfers() {}

  private static List<Action> react(Input<AccountEvent> input) {
    return switch (input) {
      case Happened(TransferSent(String transfer, String from, String to, long cents)) ->
          List.of(new Send(to, new Receive(transfer, from, cents)));
      case Refused(Receive(String transfer, String from, long cents), String reason) ->
          List.of(new Send(from, new TakeBack(transfer, cents, reason)));
      case Happened(TransferReceived ignored) -> List.of(new End());
      case Happened(TransferReturned ignored) -> List.of(new End());
      case Happened(var event) ->
          throw new IllegalStateException("a transfer does not expect " + input);
      case Refused(var command, var reason) ->
          throw new IllegalStateException("a transfer does not expect " + input);
      case Expired(var process, var deadline) ->
          throw new IllegalStateException("a transfer does not expect " + input);
    };
  }
}

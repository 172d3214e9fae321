package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shop's process manager. Each input sends a note that is named after it, so the stored steps
 * show the inputs. The outcome of a note depends on its stream, so a repetition can change it.
 */
final class Billing {
  static final String FINE = "fine";
  static final String REFUSED = "!";
  static final String SHARED_STREAM = "notes-all";
  private static final String SECOND = "+";

  /** A deadline that cancels the fine. Its name precedes the fine's, but its instant is later. */
  private static final String AMNESTY = "amnesty";

  /**
   * The command.
   *
   * @param name an event's number, or {@link #FINE} and a bill's number. {@link #SECOND} marks the
   *     second command of a step, and {@link #REFUSED} the response to a rejection
   * @param sent how many commands the process had sent when it decided
   */
  record Note(String order, String name, int sent, String email) {
    @Nullable String subject() {
      return email.isEmpty() ? null : order;
    }

    /** Returns the event or deadline that has led to this command. */
    String input() {
      return name.replace(SECOND, "").replace(REFUSED, "");
    }

    /** Only streams without personal data are truncated, so that no erasure blocks a command. */
    Action send() {
      return new Action.Send((email.isEmpty() ? "notes-" : "mails-") + order, this);
    }
  }

  /** The event of an accepted command, with the length of the stream on which it was decided. */
  record Noted(Note note, int count) {}

  record Notes(int count) {}

  /** Has personal data without a subject, which only an operator can erase. */
  record Bill(int number, String address) {}

  record Contact(String order, String email) {}

  record Case(int sent, int bill, String email) {}

  enum Outcome {
    ACCEPTED,
    WITHOUT_EVENTS,
    REJECTED
  }

  static final Decider<Note, Notes, Noted> NOTES =
      Decider.of(
          new Notes(0),
          (note, notes) -> List.of(new Noted(note, notes.count())),
          (notes, noted) -> new Notes(notes.count() + 1));

  private final Instance instance;
  private final Simulation world;

  Billing(Instance instance, Simulation world) {
    this.instance = instance;
    this.world = world;
  }

  static Snapshots snapshots(Simulation world) {
    return Snapshots.of(
        Notes.class,
        world.has(Fault.SNAPSHOT) ? SnapshotPolicy.everyEvents(3) : SnapshotPolicy.EXPLICIT);
  }

  ProcessDefinition<Case, Shop.Event> definition() {
    var definition =
        ProcessDefinition.<Case, Shop.Event>of(
                Shop.NAME, Decider.of(new Case(0, 0, ""), this::decide, Billing::evolve))
            .commands(Note.class, Decider.of(NOTES.initial(), this::execute, NOTES::evolve))
            .remembers(Bill.class, Contact.class)
            .subject(Contact.class, Contact::order)
            .subject(Bill.class, bill -> null)
            .subject(Note.class, Note::subject);
    return world.ignoresEventsAfterEnd ? definition.ignoresEventsAfterEnd() : definition;
  }

  String route(Shop.Event event) {
    if (world.injects(Fault.UNROUTABLE, 15)) {
      throw new IllegalStateException("cannot route " + event);
    }
    return event.order();
  }

  private List<Action> decide(Input<Shop.Event> input, Case state) {
    if (input instanceof Input.Expired<Shop.Event> expired && expired.deadline().equals(AMNESTY)) {
      return List.of(new Action.Cancel(FINE));
    }
    Note note =
        switch (input) {
          case Input.Happened<Shop.Event>(var event) -> {
            instance.checkForm(event);
            yield new Note(event.order(), "" + event.number(), state.sent(), "");
          }
          case Input.Expired<Shop.Event>(String order, String name) ->
              new Note(order, name + state.bill(), state.sent(), "");
          case Input.Refused<Shop.Event>(Object command, String reason) ->
              new Note(
                  ((Note) command).order(), ((Note) command).name() + REFUSED, state.sent(), "");
        };
    world.processes.deciding(note, instance.job());
    userCode(note, input + " in " + state);
    var secondNote = new Note(note.order(), note.name() + SECOND, state.sent(), state.email());
    Action second =
        world.has(Fault.SHARED_STREAM) && state.email().isEmpty()
            ? new Action.Send(SHARED_STREAM, secondNote)
            : secondNote.send();
    if (!(input instanceof Input.Happened<Shop.Event>(var event))) {
      return input instanceof Input.Expired<Shop.Event>
          ? List.of(note.send(), second)
          : List.of(note.send());
    }
    return switch (event) {
      case Shop.Billed billed ->
          List.of(
              note.send(),
              new Action.Remember(new Bill(billed.number(), Erasures.address(billed.order()))),
              billed.instant() == null
                  ? new Action.Remind(FINE, Duration.ofMillis(Shop.PAYMENT_MS))
                  : Action.Remind.at(FINE, billed.instant()),
              billed.instant() == null
                  ? new Action.Cancel(AMNESTY)
                  : Action.Remind.at(AMNESTY, billed.instant().plusMillis(1)));
      case Shop.Paid paid -> List.of(note.send(), second, new Action.Cancel(FINE));
      case Shop.Waived waived -> List.of(note.send(), new Action.Cancel(FINE));
      case Shop.Signed signed ->
          List.of(note.send(), new Action.Remember(new Contact(signed.order(), signed.email())));
      case Shop.Closed closed -> List.of(note.send(), new Action.End());
    };
  }

  private static Case evolve(Case state, Action action) {
    return switch (action) {
      case Action.Send send -> new Case(state.sent() + 1, state.bill(), state.email());
      case Action.Remember(Bill bill) -> new Case(state.sent(), bill.number(), state.email());
      case Action.Remember(Contact contact) ->
          new Case(state.sent(), state.bill(), contact.email());
      default -> state;
    };
  }

  private List<Noted> execute(Note note, Notes notes) {
    world.commands.executing(note, instance);
    userCode(note, note.toString());
    Outcome outcome =
        switch (Math.floorMod(note.name().hashCode() + notes.count(), 5)) {
          case 0 -> Outcome.WITHOUT_EVENTS;
          case 2 -> note.name().endsWith(REFUSED) ? Outcome.ACCEPTED : Outcome.REJECTED;
          default -> Outcome.ACCEPTED;
        };
    world.commands.executed(note, outcome, instance);
    return switch (outcome) {
      case ACCEPTED -> NOTES.decide(note, notes);
      case WITHOUT_EVENTS -> List.of();
      case REJECTED -> throw new IllegalArgumentException("rejected " + note);
    };
  }

  /** A call counts as failed until it returns in time, because it can be skipped while it hangs. */
  private void userCode(Note note, String data) {
    long beganMs = world.nowMs;
    world.operator.failedCalls.add(note);
    instance.userCode(note.order(), note.input(), data);
    if (world.nowMs - beganMs < world.callTimeout.toMillis()) {
      world.operator.failedCalls.remove(note);
    }
  }
}

package dev.trimaran.events.embedded.released;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The application that wrote {@code released/2b22e38} with release 0.6.0. It stored the following:
 *
 * <ul>
 *   <li>1,100 items on ten shelves, before shelves had a tag, and the index of that late tag.
 *   <li>301 charges with command IDs, two teams and two wallets. All have snapshots, and all but
 *       {@code team-2} are truncated. Only the snapshot of {@code wallet-1} has been recovered.
 *   <li>28 loans with metadata. The axe, the vise and the rake were returned, the rake while the
 *       workers were rolled back to definitions without {@link Returned}. The handler is stuck on
 *       the axe.
 *   <li>The erasure of member {@code m9}, who has the hoe, and of the process for the file.
 * </ul>
 */
final class LendingLibrary {

  sealed interface Event {}

  record Charged(int cents) implements Event {}

  record Joined(String member, String name) implements Event {}

  record Deposited(int amount) implements Event {}

  record Stocked(int item, int shelf) implements Event {}

  record Lent(String tool, String member, String email, int days) implements Event {}

  record Returned(String tool) implements Event {}

  record LetterSent(String member, String email, String due) implements Event {}

  record SendLetter(String member, String email, String due) {}

  record Dues(int cents) {}

  record Team(String names) {}

  record Balance(int amount) {}

  record Borrower(String member, String email) {}

  record Loan(Borrower borrower, String due) {}

  static final Instant DUE = Instant.parse("2100-01-31T09:30:00Z");

  static final JsonEvents WITH_SUBJECTS =
      JsonEvents.of(Event.class)
          .subject(Joined.class, Joined::member)
          .forgotten(Joined.class, gone -> new Joined("?", "erased"))
          .subject(Lent.class, Lent::member)
          .subject(LetterSent.class, LetterSent::member);

  /**
   * The application's first version: deposits in euros, loans without a period, and no tag for
   * shelves.
   */
  static final JsonEvents FIRST =
      WITH_SUBJECTS.tagged(Stocked.class, e -> List.of("item:" + e.item()));

  static final JsonEvents EVENTS =
      WITH_SUBJECTS
          .tagged(Stocked.class, e -> List.of("item:" + e.item(), "shelf:" + e.shelf()))
          .tagVersion(2)
          .changed("Deposited", 1, data -> data.put("amount", 100 * data.get("amount").asInt()))
          .changed("Lent", 1, data -> data.put("days", 14));
  static final Snapshots SNAPSHOTS =
      Snapshots.of(Dues.class, SnapshotPolicy.EXPLICIT)
          .and(Team.class, SnapshotPolicy.EXPLICIT, 1)
          .and(Balance.class, SnapshotPolicy.EXPLICIT, 1);
  static final Snapshots RECOVERING =
      SNAPSHOTS.recovering(
          Balance.class,
          old ->
              old.reason() == UnusableSnapshot.Reason.CONVERSIONS && old.version("Deposited") == 1
                  ? Optional.of(new Balance(100 * old.as(Balance.class).amount()))
                  : Optional.empty());

  static final Decider<Charged, Dues, Charged> DUES =
      Decider.of(
          new Dues(0), (c, dues) -> List.of(c), (dues, e) -> new Dues(dues.cents() + e.cents()));
  static final Decider<Joined, Team, Joined> TEAM =
      Decider.of(
          new Team(""),
          (c, team) -> List.of(c),
          (team, e) -> new Team(team.names() + e.name() + ";"));
  static final Decider<Deposited, Balance, Deposited> WALLET =
      Decider.of(
          new Balance(0),
          (c, balance) -> List.of(c),
          (balance, e) -> new Balance(balance.amount() + e.amount()));
  static final Decider<Stocked, Integer, Stocked> COUNT =
      Decider.of(0, (c, count) -> List.of(c), (count, e) -> count + 1);
  static final Decider<SendLetter, Integer, LetterSent> POST =
      Decider.of(
          0,
          (c, count) -> List.of(new LetterSent(c.member(), c.email(), c.due())),
          (count, e) -> count + 1);

  /** Sends a letter at DUE unless the tool is back. */
  static final Decider<Input<Event>, Loan, Action> REMINDER =
      Decider.of(
          new Loan(new Borrower("", ""), ""),
          (input, loan) ->
              switch (input) {
                case Input.Happened(Lent e) ->
                    List.of(
                        new Action.Remember(new Borrower(e.member(), e.email())),
                        Action.Remind.at("due", DUE));
                case Input.Happened(Event returned) -> List.of(new Action.End());
                case Input.Expired(String tool, String deadline) ->
                    List.of(
                        new Action.Send(
                            "letters-" + tool,
                            new SendLetter(
                                loan.borrower().member(), loan.borrower().email(), loan.due())),
                        new Action.End());
                case Input.Refused(Object command, String reason) ->
                    throw new IllegalStateException(reason);
              },
          (loan, action) ->
              switch (action) {
                case Action.Remember(Borrower borrower) -> new Loan(borrower, loan.due());
                case Action.RemindAt remind ->
                    new Loan(loan.borrower(), remind.instant().toString());
                default -> loan;
              });

  static final ProcessDefinition<Loan, Event> ROLLED_BACK =
      ProcessDefinition.of("reminder", REMINDER)
          .follows(Lent.class, Lent::tool)
          .remembers(Borrower.class)
          .commands(SendLetter.class, POST)
          .subject(Borrower.class, Borrower::member)
          .subject(SendLetter.class, SendLetter::member)
          .concurrency(4);
  static final ProcessDefinition<Loan, Event> PROCESS =
      ROLLED_BACK.follows(Returned.class, Returned::tool);
  static final Projection LOANS =
      SqlProjection.parse(
          """
          -- projection loans
          -- events current
          CREATE TABLE {loans} (tool VARCHAR(20), days INT, tenant VARCHAR(20));
          -- on Lent
          INSERT INTO {loans} VALUES (:tool, :days, :$metadata.tenant);
          """);

  private LendingLibrary() {}
}

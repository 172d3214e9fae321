package dev.trimaran.operations.member;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Polls the member list until a change is complete, and reports each step. */
public final class ChangeMonitor {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** The minimum time between two progress lines, so that a percentage does not flood a log. */
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

  /** How long the cluster may be unreachable, for example because its nodes restart. */
  private static final Duration MAX_OUTAGE = Duration.ofSeconds(15);

  private final MemberClient client;
  private final ProgressListener progress;
  private final WaitLimit.Wait attempts;
  private String reported = "";
  private long reportedAt = System.nanoTime() - REPORT_INTERVAL.toNanos();

  /**
   * Creates a monitor.
   *
   * @param progress receives a line whenever the state of the change differs from the last line
   * @param limit the limit of all waits together; a timeout of zero means no limit
   */
  public ChangeMonitor(MemberClient client, ProgressListener progress, WaitLimit limit) {
    this.client = client;
    this.progress = progress;
    this.attempts =
        limit.timeout().isPositive()
            ? limit.start(POLL_INTERVAL)
            : Retry.every(POLL_INTERVAL).start()::pause;
  }

  /**
   * Returns whether a member needs no further step. A learner is done once it has caught up, even
   * though it has not been promoted.
   */
  private static boolean isDone(ClusterMember member) {
    return switch (member.getState()) {
      case VOTER, LEARNER -> member.getSettled();
      case REMOVED -> true;
      case JOINING, LEAVING, MEMBER_STATE_UNSPECIFIED, UNRECOGNIZED -> false;
    };
  }

  /** Waits up to {@code grace} for a new member to connect, and returns whether it has. */
  public boolean awaitContact(long id, Duration grace) throws InterruptedException {
    try {
      return Retry.every(POLL_INTERVAL)
          .within(grace)
          .until(() -> Listings.withId(client.list(false), id).getReachable());
    } catch (TrimaranException _) {
      return false; // The change is recorded, so the command has succeeded regardless.
    }
  }

  /**
   * Waits until the members with the given IDs need no further step, and returns the final list.
   *
   * @param check runs before each poll, and can end the wait by throwing an error
   */
  public MemberListing await(MemberListing start, List<Long> ids, Runnable check)
      throws InterruptedException {
    return await(start, ids, check, ChangeMonitor::isDone);
  }

  /** Waits until a member has been removed, and returns the final list. */
  public MemberListing awaitRemoval(MemberListing start, long id) throws InterruptedException {
    return await(start, List.of(id), () -> {}, member -> member.getState() == MemberState.REMOVED);
  }

  private MemberListing await(
      MemberListing start, List<Long> ids, Runnable check, Predicate<ClusterMember> isDone)
      throws InterruptedException {
    client.discover(start);
    long respondedAt = System.nanoTime();
    while (true) {
      check.run();
      String pending;
      try {
        MemberListing listing = client.list(true);
        respondedAt = System.nanoTime();
        pending = pending(listing, ids, isDone);
        if (pending.isEmpty()) {
          return listing;
        }
        report(pending);
      } catch (TrimaranException e) {
        pending = e.message();
        if (System.nanoTime() - respondedAt > MAX_OUTAGE.toNanos()) {
          throw unfinished("CONTACT_LOST", "the change is recorded, but " + pending);
        }
      }
      if (!attempts.pause()) {
        throw unfinished("TIMEOUT", "the change is not complete yet: " + pending);
      }
    }
  }

  /** Describes the members that are not done, or returns an empty string if there are none. */
  private static String pending(
      MemberListing listing, List<Long> ids, Predicate<ClusterMember> isDone) {
    return ids.stream()
        .map(id -> Listings.withId(listing, id))
        .filter(isDone.negate())
        .map(member ->
            Listings.label(member)
                + " ("
                + Listings.state(member)
                + ")"
                + (member.getWaitsFor().isEmpty() ? "" : " waits for " + member.getWaitsFor()))
        .collect(Collectors.joining("; "));
  }

  private void report(String line) {
    long now = System.nanoTime();
    if (!line.equals(reported) && now - reportedAt >= REPORT_INTERVAL.toNanos()) {
      progress.info(line);
      reported = line;
      reportedAt = now;
    }
  }

  private static TrimaranException unfinished(String code, String message) {
    return TrimaranException.outcomeUnknown(
        code,
        message,
        "the cluster continues with the change; follow it with trimaran member list");
  }
}

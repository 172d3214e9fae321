package dev.trimaran.cache.core.commands.lease;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Implements the lease commands. A lease gives one client the exclusive right to load the value of
 * a key. {@code GETLEASE} always replies with three elements: the status ({@code hit}, {@code
 * stale} or {@code miss}), the value or null, and a token or null. A client that receives a token
 * holds the lease and is expected to load the value.
 */
final class LeaseRequests {

  static final long MAX_LEASE_MS = 3_600_000;

  private static final CommandException INVALID_DURATION =
      new CommandException(
          "ERR the lease duration must be between 1 and " + MAX_LEASE_MS + " milliseconds");

  /**
   * An error with the same text as {@link CommandErrors#WRONG_TYPE}. When a blocked request is
   * retried and throws that shared constant, the engine leaves the request blocked. {@code
   * GETLEASE} must fail instead, so it throws this separate instance.
   */
  private static final CommandException WRONG_TYPE =
      new CommandException(CommandErrors.WRONG_TYPE.text());

  private static final byte[] SET = "SET".getBytes(US_ASCII);
  private static final byte[] PXAT = "PXAT".getBytes(US_ASCII);

  private final Leases leases;

  LeaseRequests(Leases leases) {
    this.leases = leases;
  }

  void get(Call call) {
    long durationMs = call.integer(2);
    if (durationMs < 1 || durationMs > MAX_LEASE_MS) {
      throw INVALID_DURATION;
    }
    GetLeaseOptions options = GetLeaseOptions.read(call, 3);
    long handle = call.find(1, Access.READ);
    if (handle != Keyspace.ABSENT) {
      if (call.keys().type(handle) != ValueType.STRING) {
        throw WRONG_TYPE;
      }
      replyValue(call, handle, durationMs, options);
    } else if (lease(call) == null) {
      reply(call, "miss", handle, grant(call, durationMs));
    } else if (options.waits() && call.mayBlock()) {
      call.block(options.untilMs(), timedOut -> reply(timedOut, "miss", Keyspace.ABSENT, null));
    } else {
      reply(call, "miss", handle, null);
    }
  }

  /**
   * Replies with the value. If the value is stale or due for an early refresh, one client is also
   * granted a lease to reload it.
   */
  private void replyValue(Call call, long handle, long durationMs, GetLeaseOptions options) {
    long soft = call.keys().softTtls().get(handle);
    boolean stale = soft != Keyspace.NO_EXPIRY && soft <= call.now();
    long end = soft == Keyspace.NO_EXPIRY ? call.keys().expiryTime(handle) : soft;
    boolean refresh = stale || end != Keyspace.NO_EXPIRY && options.shouldRefreshEarly(call, end);
    Lease granted =
        refresh && lease(call) == null && leases.hasRoom(call.arguments().length(1))
            ? grant(call, durationMs)
            : null;
    reply(call, stale ? "stale" : "hit", handle, granted);
  }

  private @Nullable Lease lease(Call call) {
    Arguments args = call.arguments();
    return leases.find(call.keys(), args.array(), args.offset(1), args.length(1), call.now());
  }

  private Lease grant(Call call, long durationMs) {
    DatabaseKey key = new DatabaseKey(call.keys().number(), call.arguments().copy(1));
    return leases.grant(key, call.now() + durationMs, call.randomness());
  }

  private static void reply(Call call, String state, long handle, @Nullable Lease granted) {
    Keyspace keys = call.keys();
    call.reply().array(3);
    call.reply().bulk(state);
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
    } else {
      call.replyString(handle, 0, keys.length(handle));
    }
    if (granted == null) {
      call.reply().nil();
    } else {
      call.reply().bulk(Lease.formatToken(granted.token()));
    }
  }

  /**
   * Returns the lease on the request's key if the token in the request (argument 2) belongs to that
   * lease. Otherwise returns null.
   */
  private @Nullable Lease leaseForToken(Call call) {
    Arguments args = call.arguments();
    Lease lease = lease(call);
    if (lease != null && lease.hasToken(args.array(), args.offset(2), args.length(2))) {
      return lease;
    }
    return null;
  }

  void set(Call call) {
    SetLeaseOptions lifetime = SetLeaseOptions.read(call, 4);
    Lease lease = leaseForToken(call);
    if (lease == null) {
      leases.countRejected();
      call.reply().integer(0);
      return;
    }
    leases.fill(lease);
    long handle = call.set(1, 3, lifetime.expiryMs());
    if (lifetime.softMs() != Keyspace.NO_EXPIRY) {
      call.keys().softTtls().set(handle, lifetime.softMs());
    }
    call.changed(KeyEvent.STRING, "set", 1);
    if (lifetime.expiryMs() != Keyspace.NO_EXPIRY) {
      call.event(call.keys(), KeyEvent.GENERIC, "expire", 1);
    }
    if (call.hasJournal()) {
      journal(call, lifetime);
    }
    call.reply().integer(1);
  }

  private static void journal(Call call, SetLeaseOptions lifetime) {
    Arguments args = call.arguments();
    if (lifetime.expiryMs() == Keyspace.NO_EXPIRY) {
      call.journal(Arguments.of(SET, args.copy(1), args.copy(3)));
    } else {
      byte[] at = Long.toString(lifetime.expiryMs()).getBytes(US_ASCII);
      call.journal(Arguments.of(SET, args.copy(1), args.copy(3), PXAT, at));
    }
    if (lifetime.softMs() != Keyspace.NO_EXPIRY) {
      call.journal(SoftExpireCommands.journalRequest(args.copy(1), lifetime.softMs()));
    }
  }

  void release(Call call) {
    Lease lease = leaseForToken(call);
    if (lease != null) {
      leases.release(lease);
      Arguments args = call.arguments();
      call.effects().wake(call.keys(), args.array(), args.offset(1), args.length(1));
    }
    call.reply().integer(lease == null ? 0 : 1);
  }
}

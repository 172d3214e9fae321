package dev.trimaran.cache.core.commands.keys;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Sets a key's expiry time. The four {@code EXPIRE} variants differ in their unit and in whether
 * the time is relative or absolute.
 */
final class ExpireCommands implements Handler {

  private static final Word NX = Word.of("NX");
  private static final Word XX = Word.of("XX");
  private static final Word GT = Word.of("GT");
  private static final Word LT = Word.of("LT");
  private static final CommandException NX_WITH_OTHERS =
      new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
  private static final CommandException GT_WITH_LT =
      new CommandException("ERR GT and LT options at the same time are not compatible");
  private static final byte[] PEXPIREAT = "PEXPIREAT".getBytes(US_ASCII);
  private static final byte[] DEL = "DEL".getBytes(US_ASCII);

  private final long unitMs;
  private final boolean relative;
  private final CommandException invalid;

  ExpireCommands(String command, long unitMs, boolean relative) {
    this.unitMs = unitMs;
    this.relative = relative;
    invalid = CommandErrors.invalidExpireTime(command);
  }

  @Override
  public void run(Call call) {
    Condition condition = Condition.read(call);
    long expiryTime = expiryTime(call);
    long handle = call.find(1, Access.WRITE);
    if (handle == Keyspace.ABSENT || !condition.isMet(call.keys().expiryTime(handle), expiryTime)) {
      call.reply().integer(0);
      return;
    }
    byte[] key = call.arguments().copy(1);
    if (expiryTime <= call.now()) {
      call.keys().remove(handle);
      call.changed(KeyEvent.GENERIC, "del", 1);
      call.journal(Arguments.of(DEL, key));
    } else {
      call.keys().expiryTime(handle, expiryTime);
      call.changed(KeyEvent.GENERIC, "expire", 1);
      if (call.hasJournal()) {
        call.journal(Arguments.of(PEXPIREAT, key, Long.toString(expiryTime).getBytes(US_ASCII)));
      }
    }
    call.reply().integer(1);
  }

  private long expiryTime(Call call) {
    long amount = call.integer(2);
    if (amount > Long.MAX_VALUE / unitMs || amount < Long.MIN_VALUE / unitMs) {
      throw invalid;
    }
    long baseMs = relative ? call.now() : 0;
    if (amount * unitMs > Long.MAX_VALUE - baseMs) {
      throw invalid;
    }
    return amount * unitMs + baseMs;
  }

  static void persist(Call call) {
    long handle = call.find(1, Access.WRITE);
    if (handle == Keyspace.ABSENT || call.keys().expiryTime(handle) == Keyspace.NO_EXPIRY) {
      call.reply().integer(0);
      return;
    }
    call.keys().expiryTime(handle, Keyspace.NO_EXPIRY);
    call.changed(KeyEvent.GENERIC, "persist", 1);
    call.reply().integer(1);
  }

  /**
   * Replies with the key's expiry time or remaining TTL. The reply is -1 if the key has no TTL, and
   * -2 if the key does not exist.
   */
  static void reply(Call call, long unitMs, boolean remaining) {
    long handle = call.find(1, Access.STATS_ONLY);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(-2);
      return;
    }
    long expiryTime = call.keys().expiryTime(handle);
    if (expiryTime == Keyspace.NO_EXPIRY) {
      call.reply().integer(-1);
      return;
    }
    long ms = remaining ? Math.max(0, expiryTime - call.now()) : expiryTime;
    call.reply().integer(unitMs == 1 ? ms : (ms + unitMs / 2) / unitMs);
  }

  /** The condition under which a new expiry time replaces the current one. */
  private record Condition(boolean nx, boolean xx, boolean gt, boolean lt) {

    static Condition read(Call call) {
      boolean nx = false;
      boolean xx = false;
      boolean gt = false;
      boolean lt = false;
      for (int i = 3; i < call.count(); i++) {
        if (call.arguments().is(i, NX)) {
          nx = true;
        } else if (call.arguments().is(i, XX)) {
          xx = true;
        } else if (call.arguments().is(i, GT)) {
          gt = true;
        } else if (call.arguments().is(i, LT)) {
          lt = true;
        } else {
          throw new CommandException("ERR Unsupported option " + call.arguments().shortText(i));
        }
      }
      if (nx && (xx || gt || lt)) {
        throw NX_WITH_OTHERS;
      }
      if (gt && lt) {
        throw GT_WITH_LT;
      }
      return new Condition(nx, xx, gt, lt);
    }

    boolean isMet(long current, long next) {
      boolean noTtl = current == Keyspace.NO_EXPIRY;
      return !(nx && !noTtl
          || xx && noTtl
          || gt && (noTtl || next <= current)
          || lt && !noTtl && next >= current);
    }
  }
}

package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Loan;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.text.Doubles;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * The context of one command execution: the arguments, the client's session, the selected database,
 * the reply buffer, and methods for reporting changes. Instances are reused from call to call.
 *
 * <p>Methods that access a key take the index of the argument that holds the key. They identify the
 * stored entry by its <i>handle</i>, a {@code long} that is passed to the methods of {@link
 * Keyspace}.
 *
 * <p>The <i>journal</i> is the sequence of requests that is sent to the append-only log and to
 * replicas. By default, a call that modifies data is journaled exactly as the client sent it. If a
 * command's result depends on the time, on randomness or on floating-point rounding, the command
 * passes an equivalent deterministic request to {@link #journal} instead. For example, a relative
 * TTL is journaled as an absolute expiry time, and a random pop is journaled as the removal of
 * specific elements.
 */
public final class Call {

  /** The size up to which a reply is written without a check. */
  private static final int SMALL_BYTES = 64 << 10;

  /** A request's array may stay referenced up to this size, which covers a pipeline's buffer. */
  private static final int MAX_RETAINED_BYTES = 256 << 10;

  private final ValueLimits limits;
  private final CommandMemory memory;
  private final Arguments noArguments = new Arguments();
  private final View element = new View();
  private final View elementValue = new View();
  private final Databases databases;
  private final Randomness randomness;
  private final Effects effects;
  private final StringValue value = new StringValue();
  private final View eventKey = new View();
  private Session session;
  private Arguments arguments;
  private Reply reply;
  private Keyspace keys;
  private long dirty;
  private boolean isJournaled;
  private boolean mayBlock;
  private boolean mayInsert;
  private long blockedUntil;
  private boolean isBlocked;
  private Handler onTimeout = call -> {};
  private @Nullable Handler onChange;

  /** Creates a call without memory limits. */
  public Call(Databases databases, Randomness randomness, Effects effects) {
    this(databases, randomness, effects, new ValueLimits());
  }

  public Call(Databases databases, Randomness randomness, Effects effects, ValueLimits limits) {
    this.limits = limits;
    memory = new CommandMemory(limits);
    this.databases = databases;
    this.randomness = randomness;
    this.effects = effects;
    session = new Session(0);
    arguments = new Arguments();
    reply = new Reply();
    keys = databases.database(0);
  }

  /**
   * Prepares this object for the next call. Resets the change count, {@link #isJournaled()} and
   * {@link #isBlocked()}.
   */
  public Call begin(Session session, Arguments arguments, Reply reply, boolean mayBlock) {
    Keyspace selected = databases.database(session.database());
    // These references rarely change between pipelined requests. Assign them only if they have
    // changed, because with the G1 garbage collector each write to a reference field costs a memory
    // fence.
    if (this.session != session
        || this.arguments != arguments
        || this.reply != reply
        || keys != selected) {
      this.session = session;
      this.arguments = arguments;
      this.reply = reply;
      keys = selected;
    }
    this.mayBlock = mayBlock;
    dirty = 0;
    isJournaled = false;
    isBlocked = false;
    return this;
  }

  /** Releases the command's memory, and all references to a large request. */
  public void end() {
    memory.release();
    mayInsert = false;
    if (arguments.array().length > MAX_RETAINED_BYTES) {
      arguments = noArguments;
      element.of(arguments.array());
      elementValue.of(arguments.array());
      value.of(arguments.array(), 0, 0);
      eventKey.of(arguments.array());
    }
  }

  /** Returns a view of an argument without allocating. The next call of this method reuses it. */
  public View element(int index) {
    return element.of(arguments, index);
  }

  /** Like {@link #element}, but with a separate view for the element's value. */
  public View elementValue(int index) {
    return elementValue.of(arguments, index);
  }

  public CommandMemory memory() {
    return memory;
  }

  /**
   * Declares that the command may insert into the first collection that it opens for writing. That
   * lookup then checks for {@link CollectionValue#reallocationBytes}.
   */
  public void expectInsertion() {
    mayInsert = true;
  }

  /**
   * Throws the {@code OOM} error if a reply of this size does not fit. A write command that returns
   * stored data calls this before its first change, because it must not fail afterward.
   */
  public void checkReply(long bytes) {
    // A script's reply is one array that grows by doubling.
    if (isLarge(bytes)
        && !limits.isReplaying()
        && !reply.promiseRoom(session.inScript() ? 2 * bytes : bytes)) {
      throw ValueLimits.noRoom(bytes);
    }
  }

  /** Returns whether a reply with this upper bound must be measured for {@link #checkReply}. */
  public static boolean isLarge(long replyBytes) {
    return replyBytes > SMALL_BYTES;
  }

  /** Returns the encoded size of a bulk string in a reply. */
  public static long bulkBytes(int length) {
    return "$\r\n\r\n".length() + Numbers.digits(length) + (long) length;
  }

  public Session session() {
    return session;
  }

  public Arguments arguments() {
    return arguments;
  }

  public int count() {
    return arguments.count();
  }

  public Reply reply() {
    return reply;
  }

  /** Writes a range of a stored string as a bulk string. */
  public void replyString(long handle, int from, int length) {
    Loan loan = length < Loan.MIN_BYTES ? null : keys.lend(handle);
    if (loan == null) {
      reply.bulk(keys.array(handle), keys.offset(handle) + from, length);
    } else {
      reply.bulk(loan, from, length);
    }
  }

  /** Returns the database that the session has selected. */
  public Keyspace keys() {
    return keys;
  }

  public Databases databases() {
    return databases;
  }

  /**
   * Returns the current time in milliseconds since the Unix epoch. The time does not advance during
   * a command or a transaction.
   */
  public long now() {
    return databases.now();
  }

  public Randomness randomness() {
    return randomness;
  }

  // Arguments.

  /** Parses an argument as a 64-bit integer, or throws a {@link CommandException}. */
  public long integer(int index) {
    return integer(index, CommandErrors.NOT_AN_INTEGER);
  }

  public long integer(int index, CommandException error) {
    byte[] array = arguments.array();
    int offset = arguments.offset(index);
    int length = arguments.length(index);
    if (!Numbers.isInteger(array, offset, length)) {
      throw error;
    }
    return Numbers.parse(array, offset, length);
  }

  /** Parses an argument as a 32-bit integer, or throws a {@link CommandException}. */
  public int intArgument(int index) {
    long number = integer(index);
    if (number < Integer.MIN_VALUE || number > Integer.MAX_VALUE) {
      throw CommandErrors.NOT_A_32_BIT_INTEGER;
    }
    return (int) number;
  }

  /** Returns the database with the given number, or throws a {@link CommandException}. */
  public Keyspace database(int number) {
    if (number < 0 || number >= databases.count()) {
      throw CommandErrors.NO_SUCH_DATABASE;
    }
    return databases.database(number);
  }

  /** Parses an argument as a double, allowing infinities, or throws a {@link CommandException}. */
  public double number(int index) {
    return number(index, CommandErrors.NOT_A_FLOAT);
  }

  public double number(int index, CommandException error) {
    double parsed =
        Doubles.parse(arguments.array(), arguments.offset(index), arguments.length(index));
    if (Double.isNaN(parsed)) {
      throw error;
    }
    return parsed;
  }

  // Keys. Each key is identified by the index of its argument.

  /** Looks up a key of any type. Returns the entry's handle, or {@link Keyspace#ABSENT}. */
  public long find(int key, Access access) {
    return keys.find(arguments.array(), arguments.offset(key), arguments.length(key), access);
  }

  /**
   * Looks up a key of the given type. Returns the entry's handle, or {@link Keyspace#ABSENT}.
   * Throws the {@code WRONGTYPE} error if the key has a different type.
   */
  public long find(int key, Access access, ValueType type) {
    long handle = find(key, access);
    if (handle != Keyspace.ABSENT && keys.type(handle) != type) {
      throw CommandErrors.WRONG_TYPE;
    }
    if (mayInsert && access == Access.WRITE && type != ValueType.STRING) {
      mayInsert = false;
      long bytes = handle == Keyspace.ABSENT ? 0 : keys.collection(handle).reallocationBytes();
      limits.checkRoom(bytes);
      limits.checkReplicas(bytes);
    }
    return handle;
  }

  /**
   * Sets a key to a string value. {@code key} and {@code argument} are the indexes of the arguments
   * that hold the key and the value.
   */
  public long set(int key, int argument, long deadlineMs) {
    return keys.set(
        arguments.array(),
        arguments.offset(key),
        arguments.length(key),
        value.of(arguments.array(), arguments.offset(argument), arguments.length(argument)),
        deadlineMs);
  }

  /**
   * Stores a collection as the value of a key, replacing any existing value. {@code key} is the
   * index of the argument that holds the key.
   */
  public long put(int key, CollectionValue collection, long deadlineMs) {
    return keys.put(
        arguments.array(), arguments.offset(key), arguments.length(key), collection, deadlineMs);
  }

  // Reporting changes.

  /**
   * Reports that the command changed the value of a key, publishes the keyspace event named {@code
   * event}, and increments the change count of this call.
   */
  public void changed(KeyEvent kind, String event, int key) {
    changed(keys, kind, event, key);
  }

  public void changed(Keyspace database, KeyEvent kind, String event, int key) {
    effects.changed(database, kind, event, eventKey.of(arguments, key));
    dirty++;
  }

  /**
   * Publishes an additional keyspace event for a change that was already reported through {@link
   * #changed}.
   */
  public void event(Keyspace database, KeyEvent kind, String event, int key) {
    effects.event(database, kind, event, eventKey.of(arguments, key));
  }

  /**
   * Completes an in-place change of a collection. Updates the memory accounting and the entry's
   * version, or deletes the key if the collection is now empty. Call this after {@link #changed}.
   */
  public void finishUpdate(int key, long handle, CollectionValue collection) {
    if (collection.shouldKeepKey()) {
      keys.touch(handle);
      return;
    }
    keys.remove(handle);
    event(keys, KeyEvent.GENERIC, "del", key);
  }

  public Effects effects() {
    return effects;
  }

  /**
   * Adds to the change count of this call, which contributes to the {@code INFO} field {@code
   * rdb_changes_since_last_save}.
   */
  public void dirty(long changes) {
    dirty += changes;
  }

  public long dirty() {
    return dirty;
  }

  /** Returns false if journaled requests are discarded, so that a command need not build one. */
  public boolean hasJournal() {
    return effects.hasJournal();
  }

  /** Journals the given request instead of the client's request. May be called more than once. */
  public void journal(Arguments request) {
    effects.journal(session.database(), request);
    isJournaled = true;
  }

  /**
   * Returns whether the command has called {@link #journal}. If so, the engine does not journal the
   * client's request.
   */
  public boolean isJournaled() {
    return isJournaled;
  }

  // Blocking.

  /**
   * Returns whether this call is allowed to block. Blocking is not allowed inside a transaction or
   * a script.
   */
  public boolean mayBlock() {
    return mayBlock;
  }

  /**
   * Blocks the call without writing a reply. When one of the command's keys is modified, the
   * command runs again from the start. If the deadline passes first, {@code onTimeout} writes the
   * reply.
   *
   * @param deadlineMs the deadline in milliseconds since the Unix epoch, or 0 to wait indefinitely
   */
  public void block(long deadlineMs, Handler onTimeout) {
    isBlocked = true;
    blockedUntil = deadlineMs;
    this.onTimeout = onTimeout;
    onChange = null;
  }

  /**
   * Blocks the call without writing a reply. Use this variant if the command must keep state while
   * it waits. When one of the command's keys is modified, the engine runs {@code onChange} instead
   * of running the command again. {@code onChange} must either reply or block again.
   */
  public void block(long deadlineMs, Handler onTimeout, Handler onChange) {
    block(deadlineMs, onTimeout);
    this.onChange = onChange;
  }

  public boolean isBlocked() {
    return isBlocked;
  }

  public long blockedUntil() {
    return blockedUntil;
  }

  public Handler onTimeout() {
    return onTimeout;
  }

  /**
   * Returns the handler to run when one of the blocked command's keys is modified. Returns null if
   * the command should instead run again from the start.
   */
  public @Nullable Handler onChange() {
    return onChange;
  }
}

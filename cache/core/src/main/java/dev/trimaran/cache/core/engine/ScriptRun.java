package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.commands.script.Script;
import dev.trimaran.cache.core.commands.script.ScriptFlag;
import dev.trimaran.cache.core.commands.script.ScriptHost;
import dev.trimaran.cache.core.commands.script.ScriptRunner;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts, one at a time. This class checks and runs the requests that a script sends, and
 * monitors how long the script takes. All writes of a script are recorded as one atomic unit in the
 * journal, which feeds the append-only log and the replicas. The cache's clock does not advance
 * while a script runs.
 *
 * <p>A script is never preempted, so other clients normally wait for it to finish. After it has run
 * for {@code busy-reply-threshold} milliseconds, the script is <i>busy</i>, and other clients
 * receive an error instead of waiting. They may then kill the script, provided that it has not
 * executed a write.
 */
final class ScriptRun implements ScriptRunner, ScriptHost {

  /** The maximum time that a function library's code may run while the library is being loaded. */
  private static final long LOAD_TIMEOUT_NANOS = 500_000_000;

  /** The maximum time that a shutdown waits for a script. */
  private static final long SHUTDOWN_TIMEOUT_NANOS = 5_000_000_000L;

  private static final Arguments NO_REQUEST = new Arguments();
  private static final CommandException NOT_BUSY =
      new CommandException("NOTBUSY No scripts in execution right now.");
  private static final CommandException UNKILLABLE =
      new CommandException(
          "UNKILLABLE Sorry the script already executed write commands against the dataset. You"
              + " can either wait the script termination or kill the server in a hard way using"
              + " the SHUTDOWN NOSAVE command.");
  private static final CommandException UNKNOWN_COMMAND =
      new CommandException("ERR Unknown Redis command called from script");
  private static final CommandException WRONG_ARITY =
      new CommandException("ERR Wrong number of args calling Redis command from script");
  private static final CommandException NOT_ALLOWED =
      new CommandException("ERR This Redis command is not allowed from script");
  private static final CommandException READ_ONLY =
      new CommandException("ERR Write commands are not allowed from read-only scripts.");
  private static final CommandException NOT_READ_ONLY_SCRIPT =
      new CommandException("ERR Can not execute a script with write flag using *_ro command.");
  private static final CommandException TOO_MUCH_WRITTEN =
      new CommandException("OOM the script writes more than 'client-query-buffer-limit' allows");

  private final CacheEngine engine;
  private final Dispatcher dispatcher;
  private final CommandChecks checks;
  private final EngineContext context;
  private final ValueLimits limits;
  private final Reply replies;
  private long thresholdNanos;

  // State of the running script.
  private @Nullable Script script;
  private @Nullable Client client;
  private Arguments request = NO_REQUEST;
  private long startNanos;
  private boolean readOnly;
  private boolean written;
  private long writtenBytes;
  private boolean busy;
  private boolean killed;
  private String lastError = "";

  ScriptRun(
      CacheEngine engine,
      Dispatcher dispatcher,
      CommandChecks checks,
      EngineContext context,
      ValueLimits limits) {
    this.engine = engine;
    this.dispatcher = dispatcher;
    this.checks = checks;
    this.context = context;
    this.limits = limits;
    replies = new Reply(Long.MAX_VALUE, limits::hasRoom);
  }

  /**
   * Sets how long a script may run before it counts as busy, in milliseconds. A value of 0 means
   * that scripts never count as busy.
   */
  void setBusyThresholdMs(long ms) {
    thresholdNanos = ms == 0 || ms > Long.MAX_VALUE / 1_000_000 ? Long.MAX_VALUE : ms * 1_000_000;
  }

  /**
   * Returns the error that other clients receive while a script is busy. Returns null if no script
   * is busy.
   */
  @Nullable CommandException busyError() {
    return !busy ? null : isFunction() ? CommandErrors.FUNCTION_BUSY : CommandErrors.SCRIPT_BUSY;
  }

  boolean isBusy() {
    return busy;
  }

  /** Returns whether a script is running and has executed a write. */
  boolean hasWritten() {
    return script != null && written;
  }

  private boolean isFunction() {
    return script != null && script.kind() == Script.Kind.FUNCTION;
  }

  @Override
  public void run(Call call, Script newScript, int keys, boolean readOnlyCommand) {
    checkDeclaration(newScript, readOnlyCommand);
    Session session = call.session();
    engine.observer().monitors.broadcast(session, call.arguments());
    script = newScript;
    client = engine.current();
    request = call.arguments();
    startNanos = context.nanoTime().getAsLong();
    readOnly = readOnlyCommand || newScript.is(ScriptFlag.NO_WRITES);
    written = false;
    writtenBytes = 0;
    killed = false;
    lastError = "";
    replies.resp3(false);
    int database = session.database();
    int mark = call.reply().length();
    session.inScript(true);
    context.journal().begin();
    newScript.routine().run(this, request, keys, call.reply());
    context.journal().end();
    session.inScript(false);
    session.database(database);
    script = null;
    client = null;
    request = NO_REQUEST;
    replies.clear();
    if (busy) {
      busy = false;
      context.process().scriptEnded();
    }
    countError(call.reply(), mark);
  }

  /**
   * Checks whether a script may run, based on the flags that the script declares (such as {@code
   * no-writes}). The check runs in advance so that the script fails before it starts rather than
   * partway through.
   */
  private void checkDeclaration(Script newScript, boolean readOnlyCommand) {
    if (newScript.kind() == Script.Kind.PLAIN || newScript.is(ScriptFlag.NO_WRITES)) {
      return;
    }
    checks.checkWritable();
    if (readOnlyCommand) {
      throw NOT_READ_ONLY_SCRIPT;
    }
    if (checks.wasFull() && !newScript.is(ScriptFlag.ALLOW_OOM)) {
      throw checks.outOfMemory();
    }
  }

  /**
   * Adds an error returned by a script to the error statistics. If the script merely passed on the
   * error of one of its own requests, that error has already been counted and is skipped.
   */
  private void countError(Reply reply, int mark) {
    if (!reply.hasOverflowed() && reply.length() > mark && reply.copy(mark, mark + 1)[0] == '-') {
      String text = new String(reply.copy(mark + 1, reply.length() - 2), UTF_8);
      if (lastError.isEmpty() || !text.startsWith(lastError)) {
        engine.counters().countError(text);
      }
    }
  }

  @Override
  public Reply call(Arguments inner) {
    Client caller = requireNonNull(client, "no script is running");
    Databases databases = engine.databases();
    // The time does not change here. The setter is called for its side effect: it lets the store
    // clean up after the script's previous requests.
    databases.now(databases.now());
    replies.clear();
    try {
      CommandSpec spec = find(inner);
      check(caller, spec, inner);
      long changesBefore = engine.changes();
      engine.runner().run(caller, spec, inner, replies, false);
      if (replies.hasOverflowed()) {
        throw engine.changes() == changesBefore
            ? CommandErrors.OUT_OF_MEMORY
            : ClientMemoryErrors.REPLY_OF_WRITE;
      }
    } catch (CommandException error) {
      replies.clear();
      replies.refused(error);
      lastError = error.text();
      engine.counters().countError(lastError);
    }
    return replies;
  }

  private CommandSpec find(Arguments inner) {
    try {
      return dispatcher.find(inner);
    } catch (CommandException e) {
      throw UNKNOWN_COMMAND;
    }
  }

  private void check(Client caller, CommandSpec spec, Arguments inner) {
    if (!spec.acceptsCount(inner.count()) || spec.handler() == null) {
      throw WRONG_ARITY;
    }
    if (spec.is(Flag.NOSCRIPT)) {
      throw NOT_ALLOWED;
    }
    engine.otherNodes().checkInScript(request, spec, inner);
    engine.users().checkInScript(caller.session, spec, inner, engine.databases().now());
    if (readOnly && (spec.is(Flag.WRITE) || CommandChecks.mayReplicate(spec))) {
      throw READ_ONLY;
    }
    if (spec.is(Flag.WRITE)) {
      checkWrite(spec, inner);
      written = true;
    }
  }

  /**
   * Checks whether a script may execute a write request. Only the script's first write is rejected
   * because the disk is full or {@code maxmemory} is exceeded; after that write, the script is
   * allowed to finish. Later writes are rejected only to keep the Java heap from running out. The
   * heap must hold both the new entries and the journaled requests, which are buffered until the
   * script ends.
   */
  private void checkWrite(CommandSpec spec, Arguments inner) {
    if (!written) {
      checks.checkWritable();
    }
    if (spec.is(Flag.DENYOOM)) {
      boolean full =
          !written && checks.wasFull() && !requireNonNull(script).is(ScriptFlag.ALLOW_OOM);
      if (full) {
        throw checks.outOfMemory();
      }
    }
    writtenBytes += inner.span() + 2L * inner.count();
    if (writtenBytes > limits.queuedBytes()) {
      throw TOO_MUCH_WRITTEN;
    }
  }

  @Override
  public void resp3(boolean on) {
    replies.resp3(on);
  }

  @Override
  public boolean resp3() {
    return replies.resp3();
  }

  @Override
  public boolean permits(Arguments inner) {
    CommandSpec spec = find(inner);
    return engine.users().permits(requireNonNull(client).session, spec, inner);
  }

  @Override
  public boolean mayContinue() {
    long elapsed = context.nanoTime().getAsLong() - startNanos;
    busy |=
        elapsed >= thresholdNanos
            || (elapsed >= SHUTDOWN_TIMEOUT_NANOS && context.process().isShuttingDown());
    if (busy && !killed && !context.process().serveOthers()) {
      killed = true;
    }
    return !killed;
  }

  @Override
  public @Nullable Running running() {
    long ms = (context.nanoTime().getAsLong() - startNanos) / 1_000_000;
    return script == null ? null : new Running(script, request, ms);
  }

  @Override
  public void kill(boolean function) {
    if (script == null) {
      throw NOT_BUSY;
    }
    if (written) {
      throw UNKILLABLE;
    }
    if (function != isFunction()) {
      throw requireNonNull(
          busyError(), "another client sent a request although the running script is not busy");
    }
    killed = true;
  }

  @Override
  public BooleanSupplier loadTimer() {
    long loadStart = context.nanoTime().getAsLong();
    return () ->
        context.process().isReplaying()
            || context.nanoTime().getAsLong() - loadStart < LOAD_TIMEOUT_NANOS;
  }
}

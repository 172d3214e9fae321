package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.commands.keys.ObjectCommand;
import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.settings.MemorySize;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Implements the {@code DEBUG} subcommands that are used by the test suites of Redis clients and
 * tools. {@code DEBUG} is rejected unless it is enabled with {@code enable-debug-command}.
 */
final class DebugCommand {

  /** The maximum duration of {@code DEBUG SLEEP}, which blocks the whole server. */
  private static final double MAX_SLEEP_SECONDS = 60;

  private static final long MAX_PACKED_BYTES = 1L << 32;
  private static final CommandException FORBIDDEN =
      new CommandException(
          "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\","
              + " you can run it from a local connection, otherwise you need to set this option in"
              + " the configuration file, and then restart the server.");
  private static final CommandException NO_SUCH_KEY = new CommandException("ERR no such key");
  private static final CommandException FORBIDDEN_IN_TRANSACTION =
      new CommandException("ERR DEBUG LOADAOF is not allowed in transactions");
  private static final CommandException BAD_THRESHOLD =
      new CommandException(
          "ERR argument must be a memory value bigger than 1 and smaller than 4gb");
  private static final List<String> HELP =
      List.of(
          "DEBUG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "DIGEST",
          "    Return a digest of all databases. It equals Redis's digest of the same data.",
          "DIGEST-VALUE <key> [<key> ...]",
          "    Return a digest of each value, or zeros if the key does not exist.",
          "ERROR <string>",
          "    Reply with the given error.",
          "EVICT <key>",
          "    Evict a key as a shortage of memory would. Return 1, or 0 if it does not exist.",
          "LOADAOF",
          "    Sync the append-only log to disk, and reload all keys from it.",
          "OBJECT <key>",
          "    Show how the value of a key is stored.",
          "QUICKLIST-PACKED-THRESHOLD <size>",
          "    Accepted for compatibility. Has no effect.",
          "RELOAD [MERGE] [NOFLUSH]",
          "    Serialize every value in the snapshot format and load it again.",
          "SET-ACTIVE-EXPIRE <0|1>",
          "    With 0, remove expired keys only when they are accessed. With 1, also in the"
              + " background.",
          "SLEEP <seconds>",
          "    Block the whole server for the given time, up to 60 seconds.",
          "STRINGMATCH-LEN <length> <pattern>",
          "    Match a pattern against a string of <length> 'a' characters.",
          "HELP",
          "    Print this help.");

  private final ServerContext server;

  private DebugCommand(ServerContext server) {
    this.server = server;
  }

  static void register(CommandTable table, ServerContext server) {
    table.add(
        ServerCommands.spec("debug", -2, "1.0.0", ADMIN, NOSCRIPT, LOADING, STALE)
            .docs(
                "Runs debugging commands used to test clients and tools.",
                "subcommand [argument [argument ...]]")
            .build(new DebugCommand(server)::run));
  }

  private void run(Call call) {
    checkAllowed(call);
    String name = call.arguments().text(1).toUpperCase(Locale.ROOT);
    if (name.equals("RELOAD")) {
      Reload.run(call, server.table());
      return;
    }
    if (name.equals("LOADAOF")) {
      load(call);
      return;
    }
    if (name.equals("DIGEST-VALUE")) {
      digestValues(call);
      return;
    }
    switch (name + " " + (call.count() - 2)) {
      case "HELP 0" -> {
        call.reply().array(HELP.size());
        HELP.forEach(call.reply()::simple);
      }
      case "DIGEST 0" -> call.reply().simple(Digest.of(call.databases()).toString());
      case "SLEEP 1" -> sleep(call);
      case "EVICT 1" -> evict(call);
      case "OBJECT 1" -> object(call);
      case "ERROR 1" -> throw new CommandException(call.arguments().text(2));
      case "SET-ACTIVE-EXPIRE 1" -> {
        call.databases().activeExpiry(!call.arguments().text(2).strip().matches("[-+]?0*\\D*"));
        call.reply().ok();
      }
      case "QUICKLIST-PACKED-THRESHOLD 1" -> threshold(call);
      case "STRINGMATCH-LEN 2" -> match(call);
      default ->
          throw new CommandException(
              "ERR unknown subcommand or wrong number of arguments for '%s'. Try DEBUG HELP."
                  .formatted(call.arguments().text(1)));
    }
  }

  /**
   * Runs {@code DEBUG LOADAOF}. The command is rejected inside a transaction, because it syncs the
   * append-only log and would therefore write an incomplete transaction to disk.
   */
  private void load(Call call) {
    if (!call.mayBlock()) {
      throw FORBIDDEN_IN_TRANSACTION;
    }
    Reload.from(server.process().loadLog(), call, server.table());
  }

  private void checkAllowed(Call call) {
    String allowed = server.settings().text("enable-debug-command");
    String from = call.session().outbox().remoteAddress();
    boolean local = from.startsWith("127.") || from.startsWith("[::1]") || from.startsWith("/");
    if (!allowed.equals("yes") && !(allowed.equals("local") && local)) {
      throw FORBIDDEN;
    }
  }

  /** Runs {@code DEBUG SLEEP}. As with {@code strtod}, a non-numeric argument is treated as 0. */
  private void sleep(Call call) {
    double seconds;
    try {
      seconds = Double.parseDouble(call.arguments().text(2));
    } catch (NumberFormatException e) {
      seconds = 0;
    }
    double clamped = Math.min(MAX_SLEEP_SECONDS, Math.max(0, seconds));
    server.process().sleep((long) (clamped * 1e6));
    call.reply().ok();
  }

  private static void digestValues(Call call) {
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      long handle = call.find(i, Access.PEEK);
      Digest digest = new Digest();
      if (handle != Keyspace.ABSENT) {
        digest.value(call.keys(), handle);
      }
      call.reply().simple(digest.toString());
    }
  }

  private static void evict(Call call) {
    long handle = call.find(2, Access.PEEK);
    if (handle != Keyspace.ABSENT) {
      call.keys().evict(handle);
    }
    call.reply().integer(handle == Keyspace.ABSENT ? 0 : 1);
  }

  private static void object(Call call) {
    long handle = call.find(2, Access.PEEK);
    if (handle == Keyspace.ABSENT) {
      throw NO_SUCH_KEY;
    }
    Keyspace keys = call.keys();
    long idle = keys.idleSeconds(handle);
    call.reply()
        .simple(
            String.format(
                Locale.ROOT,
                "Value at:0x%x refcount:1 encoding:%s serializedlength:%d lru:%d"
                    + " lru_seconds_idle:%d",
                handle,
                ObjectCommand.encoding(keys, handle),
                keys.bytes(handle),
                call.now() / 1000 - idle & 0xFFFFFF,
                idle));
  }

  private static void threshold(Call call) {
    try {
      long bytes = MemorySize.parse(call.arguments().text(2));
      if (bytes < 1 || bytes >= MAX_PACKED_BYTES) {
        throw BAD_THRESHOLD;
      }
    } catch (IllegalArgumentException e) {
      throw BAD_THRESHOLD;
    }
    call.reply().ok();
  }

  private static void match(Call call) {
    long length = Math.clamp(call.integer(2), 0, 1 << 20);
    byte[] text = new byte[(int) length];
    Arrays.fill(text, (byte) 'a');
    boolean matches =
        Pattern.matches(new View().of(call.arguments(), 3), new View().of(text, 0, text.length));
    call.reply().simple(String.format(Locale.ROOT, "Apply regex returned %d", matches ? 1 : 0));
  }
}

package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.core.commands.script.ScriptHost;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.RedisVersion;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code redis} library, through which scripts access the cache. */
final class RedisLibrary {

  private static final Logger LOG = LoggerFactory.getLogger(RedisLibrary.class);

  private static final List<String> LEVELS = List.of("DEBUG", "VERBOSE", "NOTICE", "WARNING");
  private static final int ALL_TARGETS = 3;
  private static final double MAX_INTEGER = 1e17;

  private final ByteSink bytes;
  private final ReplyPusher replies;
  private final Arguments request = new Arguments();
  private @Nullable ScriptHost host;

  RedisLibrary(Lua lua) {
    bytes = new ByteSink(lua);
    replies = new ReplyPusher(lua);
  }

  /**
   * Sets the object through which the next script accesses the cache. Pass null when the script
   * ends.
   */
  void host(@Nullable ScriptHost next) {
    host = next;
    request.begin(bytes.clear().array());
  }

  private ScriptHost host() {
    if (host == null) {
      throw rejected("this can only be called inside a script invocation");
    }
    return host;
  }

  void define(Lua lua) {
    lua.define("call", this::call);
    lua.define("pcall", this::protectedCall);
    lua.define("acl_check_cmd", this::aclCheckCommand);
    lua.define("setresp", this::setProtocol);
    lua.define("sha1hex", this::sha1);
    lua.define("log", RedisLibrary::log);
    lua.define("error_reply", RedisLibrary::errorReply);
    lua.define("status_reply", RedisLibrary::statusReply);
    lua.define("set_repl", RedisLibrary::setReplication);
    lua.define("replicate_commands", caller -> pushResult(caller, true));
    lua.define("breakpoint", caller -> pushResult(caller, false));
    lua.define("debug", _ -> 0);
    for (int level = 0; level < LEVELS.size(); level++) {
      constant(lua, "LOG_" + LEVELS.get(level), level);
    }
    constant(lua, "REPL_NONE", 0);
    constant(lua, "REPL_AOF", 1);
    constant(lua, "REPL_SLAVE", 2);
    constant(lua, "REPL_REPLICA", 2);
    constant(lua, "REPL_ALL", ALL_TARGETS);
    constant(lua, "REDIS_VERSION_NUM", RedisVersion.NUMBER);
    lua.push(RedisVersion.TEXT);
    lua.setField("REDIS_VERSION");
  }

  private static void constant(Lua lua, String name, int value) {
    lua.push(value);
    lua.setField(name);
  }

  private static int pushResult(Lua lua, boolean value) {
    lua.push(value);
    return 1;
  }

  private int call(Lua lua) {
    Reply reply = host().call(request(lua));
    lua.addWork(request.span() + reply.length());
    if (reply.array()[0] == '-') {
      throw LuaError.reply(new String(reply.array(), 1, reply.length() - 3, ISO_8859_1));
    }
    replies.push(reply);
    return 1;
  }

  private int protectedCall(Lua lua) {
    try {
      return call(lua);
    } catch (LuaError error) {
      if (error.form() != LuaError.Form.REPLY) {
        throw error;
      }
      return table(lua, "err", error.text());
    }
  }

  /** Converts the call's arguments to a request. Numbers are formatted at full precision. */
  private Arguments request(Lua lua) {
    int count = lua.top();
    if (count == 0) {
      throw rejected("Please specify at least one argument for this redis lib call");
    }
    request.begin(bytes.clear().array());
    for (int i = 1; i <= count; i++) {
      int from = bytes.length();
      switch (lua.type(i)) {
        case Lua.STRING -> bytes.addString(i);
        case Lua.NUMBER -> addNumber(lua.number(i));
        default -> throw rejected("Lua redis lib command arguments must be strings or integers");
      }
      request.add(from, bytes.length() - from);
    }
    request.rebase(bytes.array(), 0);
    return request;
  }

  private void addNumber(double number) {
    if (number == (long) number && number != 0 && Math.abs(number) < MAX_INTEGER) {
      bytes.addDecimal((long) number);
    } else {
      byte[] text = Numbers.format(number);
      bytes.add(text, 0, text.length);
    }
  }

  private int aclCheckCommand(Lua lua) {
    try {
      return pushResult(lua, host().permits(request(lua)));
    } catch (CommandException e) {
      throw rejected("Invalid command passed to redis.acl_check_cmd()");
    }
  }

  private int setProtocol(Lua lua) {
    if (lua.top() != 1) {
      throw rejected("redis.setresp() requires one argument.");
    }
    int version = (int) lua.number(1);
    if (version != 2 && version != 3) {
      throw rejected("RESP version must be 2 or 3.");
    }
    host().resp3(version == 3);
    return 0;
  }

  private int sha1(Lua lua) {
    if (lua.top() != 1) {
      throw rejected("wrong number of arguments");
    }
    byte[] text = lua.bytes(1, 1);
    lua.addWork(text.length);
    lua.push(Digests.sha1Hex(text, 0, text.length));
    return 1;
  }

  private static int log(Lua lua) {
    if (lua.top() < 2) {
      throw rejected("redis.log() requires two arguments or more.");
    }
    if (!lua.isNumber(1)) {
      throw rejected("First argument must be a number (log level).");
    }
    int level = (int) lua.number(1);
    if (level < 0 || level >= LEVELS.size()) {
      throw rejected("Invalid debug level.");
    }
    ByteSink words = new ByteSink(lua);
    for (int i = 2; i <= lua.top(); i++) {
      byte[] word = lua.bytes(i, 2);
      words.add(i > 2 && lua.isString(i) ? " " : "");
      words.add(word, 0, word.length);
    }
    lua.checkArraySize(words.length(), 2 * LuaMemory.TEXT_COPIES);
    // Replace control characters, so that a script cannot forge log lines.
    String line = new String(words.array(), 0, words.length(), UTF_8).replaceAll("\\p{Cntrl}", " ");
    switch (LEVELS.get(level)) {
      case "WARNING" -> LOG.warn("script: {}", line);
      case "NOTICE" -> LOG.info("script: {}", line);
      default -> LOG.debug("script: {}", line);
    }
    return 0;
  }

  /**
   * Implements {@code redis.error_reply}. The first word of the text is the error code. If the text
   * is a single word, it is treated as the message, and the code is ERR.
   */
  private static int errorReply(Lua lua) {
    if (lua.top() != 1 || lua.type(1) != Lua.STRING) {
      return table(lua, "err", "ERR wrong number or type of arguments");
    }
    String text = lua.text(1).replaceFirst("^-", "");
    int space = text.indexOf(' ');
    String prefix = space < 0 ? "ERR" : text.substring(0, space);
    String message = text.substring(space + 1).replaceAll("\\A[\r\n]++|(?<![\r\n])[\r\n]++\\z", "");
    return table(lua, "err", prefix + " " + message);
  }

  private static int statusReply(Lua lua) {
    return lua.top() == 1 && lua.type(1) == Lua.STRING
        ? table(lua, "ok", lua.text(1))
        : table(lua, "err", "ERR wrong number or type of arguments");
  }

  private static int table(Lua lua, String field, String text) {
    lua.top(0);
    lua.newTable(0, 1);
    lua.push(text);
    lua.setField(field);
    return 1;
  }

  /**
   * Implements {@code redis.set_repl}. In Redis, this function controls whether a script's writes
   * are logged and replicated. Here it only validates its argument, because omitting writes from
   * the append-only log would make a replay produce a different state.
   */
  private static int setReplication(Lua lua) {
    if (lua.top() != 1) {
      throw rejected("redis.set_repl() requires two arguments.");
    }
    if (((int) lua.number(1) & ~ALL_TARGETS) != 0) {
      throw rejected(
          "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    return 0;
  }

  private static LuaError rejected(String reason) {
    return LuaError.reply("ERR " + reason);
  }
}

package dev.trimaran.cache.core.commands.topkeys;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Implements {@code HOTKEYS} and {@code BIGKEYS}. */
public final class TopKeyCommands {

  private static final Word BY = Word.of("BY");
  private static final Word BYTES = Word.of("BYTES");
  private static final Word ELEMENTS = Word.of("ELEMENTS");
  private static final CommandException BAD_COUNT =
      new CommandException("ERR count should be greater than 0");
  private static final List<Word> REDIS_SUBCOMMANDS =
      Stream.of("GET", "HELP", "RESET", "START", "STOP").map(Word::of).toList();
  private static final CommandException NO_SUBCOMMANDS =
      new CommandException(
          "ERR HOTKEYS has no subcommands on this server, which samples keys continuously; use"
              + " HOTKEYS [count] to list the hot keys, and CONFIG SET hotkeys-sample to change the"
              + " sampling");
  private static final int DEFAULT_COUNT = 10;

  private TopKeyCommands() {}

  public static void register(CommandTable table, HotKeys hot, BigKeys big) {
    table.add(
        spec("hotkeys", -1)
            .docs("Returns the most frequently accessed keys.", "[count]")
            .build(call -> replyHot(call, hot)));
    table.add(
        spec("bigkeys", -1)
            .docs("Returns the largest keys.", "[count] [BY BYTES|ELEMENTS]")
            .build(call -> replyBig(call, big)));
  }

  private static CommandSpec.Builder spec(String name, int arity) {
    return CommandSpec.named(name).arity(arity).flags(ADMIN).group(Group.SERVER, "0.1.0");
  }

  private static int count(Call call) {
    long count = call.integer(1);
    if (count < 1) {
      throw BAD_COUNT;
    }
    return (int) Math.min(Integer.MAX_VALUE, count);
  }

  private static void replyHot(Call call, HotKeys hot) {
    if (call.count() > 1 && REDIS_SUBCOMMANDS.stream().anyMatch(w -> call.arguments().is(1, w))) {
      throw NO_SUBCOMMANDS;
    }
    if (call.count() > 2) {
      throw CommandErrors.SYNTAX;
    }
    int count = call.count() == 2 ? count(call) : DEFAULT_COUNT;
    List<HotKey> keys = hot.hottest(count, call.now());
    Reply reply = call.reply();
    reply.array(keys.size());
    for (HotKey each : keys) {
      reply.map(5);
      reply.bulk("key");
      reply.bulk(each.key());
      reply.bulk("database");
      reply.integer(each.database());
      reply.bulk("ops_per_second");
      reply.integer(each.perSecond());
      reply.bulk("error");
      reply.integer(each.error());
      reply.bulk("percent");
      reply.bulk(String.format(Locale.ROOT, "%.2f", each.percent()));
    }
  }

  private static void replyBig(Call call, BigKeys big) {
    int optionIndex = call.count() > 1 && !call.arguments().is(1, BY) ? 2 : 1;
    if (call.count() != optionIndex && call.count() != optionIndex + 2) {
      throw CommandErrors.SYNTAX;
    }
    boolean byElements = false;
    if (call.count() == optionIndex + 2) {
      byElements = call.arguments().is(optionIndex + 1, ELEMENTS);
      if (!call.arguments().is(optionIndex, BY)
          || !byElements && !call.arguments().is(optionIndex + 1, BYTES)) {
        throw CommandErrors.SYNTAX;
      }
    }
    List<BigKey> keys = big.biggest(optionIndex == 2 ? count(call) : DEFAULT_COUNT, byElements);
    Reply reply = call.reply();
    reply.array(keys.size());
    for (BigKey each : keys) {
      reply.map(5);
      reply.bulk("key");
      reply.bulk(each.key());
      reply.bulk("database");
      reply.integer(each.database());
      reply.bulk("type");
      reply.bulk(each.type().text());
      reply.bulk("bytes");
      reply.integer(each.bytes());
      reply.bulk("elements");
      reply.integer(each.elements());
    }
  }
}

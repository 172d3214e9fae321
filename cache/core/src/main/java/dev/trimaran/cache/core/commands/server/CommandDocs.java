package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.spec.Categories;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyRange;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes the description of a command for {@code COMMAND INFO} and {@code COMMAND DOCS}. */
final class CommandDocs {

  private CommandDocs() {}

  static void info(CommandSpec spec, Reply reply) {
    reply.array(10);
    reply.bulk(spec.name());
    reply.integer(spec.arity());
    reply.set(spec.flags().size());
    spec.flags().forEach(flag -> reply.simple(flag.text()));
    KeyRange range = spec.keyRange();
    reply.integer(range.first());
    reply.integer(range.last());
    reply.integer(range.step());
    Set<String> categories = Categories.of(spec);
    reply.set(categories.size());
    categories.forEach(category -> reply.simple("@" + category));
    reply.array(0);
    reply.array(spec.keys().size());
    spec.keys().forEach(key -> keySpec(key, reply));
    reply.array(spec.subcommands().size());
    spec.subcommands().forEach(each -> info(each, reply));
  }

  private static void keySpec(KeySpec spec, Reply reply) {
    reply.map(3);
    reply.bulk("flags");
    reply.set(spec.use().flags().size());
    spec.use().flags().forEach(reply::simple);
    reply.bulk("begin_search");
    if (spec.at() == 0) {
      numbers("unknown", Map.of(), reply);
      reply.bulk("find_keys");
      numbers("unknown", Map.of(), reply);
      return;
    }
    boolean afterKeyword = !spec.keyword().isEmpty();
    if (afterKeyword) {
      keyword(spec, reply);
    } else {
      numbers("index", Map.of("index", spec.at()), reply);
    }
    reply.bulk("find_keys");
    Map<String, Integer> fields = new LinkedHashMap<>();
    if (spec.counted()) {
      fields.put("keynumidx", 0);
      fields.put("firstkey", 1);
      fields.put("keystep", spec.step());
    } else {
      fields.put("lastkey", spec.last() < 0 ? spec.last() : spec.last() - spec.at());
      fields.put("keystep", spec.step());
      fields.put("limit", afterKeyword && spec.last() < 0 ? 2 : 0);
    }
    numbers(spec.counted() ? "keynum" : "range", fields, reply);
  }

  private static void keyword(KeySpec spec, Reply reply) {
    search("keyword", 2, reply);
    reply.bulk("keyword");
    reply.bulk(spec.keyword());
    reply.bulk("startfrom");
    reply.integer(spec.at());
  }

  /**
   * Writes the header of the {@code begin_search} or {@code find_keys} part of a key specification.
   * The caller then writes {@code entries} name-value pairs.
   */
  private static void search(String type, int entries, Reply reply) {
    reply.map(2);
    reply.bulk("type");
    reply.bulk(type);
    reply.bulk("spec");
    reply.map(entries);
  }

  private static void numbers(String type, Map<String, Integer> numbers, Reply reply) {
    search(type, numbers.size(), reply);
    numbers.forEach((name, number) -> {
      reply.bulk(name);
      reply.integer(number);
    });
  }

  static void docs(CommandSpec spec, Reply reply) {
    List<Syntax> arguments = Syntax.parse(spec.syntax());
    String complexity = Complexity.of(spec.name());
    int entries =
        3
            + (complexity == null ? 0 : 1)
            + (arguments.isEmpty() ? 0 : 1)
            + (spec.subcommands().isEmpty() ? 0 : 1);
    reply.bulk(spec.name());
    reply.map(entries);
    reply.bulk("summary");
    reply.bulk(spec.summary());
    reply.bulk("since");
    reply.bulk(spec.since());
    reply.bulk("group");
    reply.bulk(spec.group().text());
    if (complexity != null) {
      reply.bulk("complexity");
      reply.bulk(complexity);
    }
    if (!arguments.isEmpty()) {
      reply.bulk("arguments");
      reply.array(arguments.size());
      arguments.forEach(argument -> argument(argument, reply));
    }
    if (!spec.subcommands().isEmpty()) {
      reply.bulk("subcommands");
      reply.map(spec.subcommands().size());
      spec.subcommands().forEach(each -> docs(each, reply));
    }
  }

  private static void argument(Syntax argument, Reply reply) {
    boolean key = argument.type().equals("key");
    List<String> flags = new ArrayList<>();
    if (argument.optional()) {
      flags.add("optional");
    }
    if (argument.multiple()) {
      flags.add("multiple");
    }
    boolean parts = !argument.parts().isEmpty();
    reply.map(
        2
            + (key ? 1 : 0)
            + (argument.token().isEmpty() ? 0 : 1)
            + (flags.isEmpty() ? 0 : 1)
            + (parts ? 1 : 0));
    reply.bulk("name");
    reply.bulk(argument.name());
    reply.bulk("type");
    reply.bulk(argument.type());
    if (key) {
      reply.bulk("key_spec_index");
      reply.integer(0);
    }
    if (!argument.token().isEmpty()) {
      reply.bulk("token");
      reply.bulk(argument.token());
    }
    if (!flags.isEmpty()) {
      reply.bulk("flags");
      reply.set(flags.size());
      flags.forEach(reply::simple);
    }
    if (parts) {
      reply.bulk("arguments");
      reply.array(argument.parts().size());
      argument.parts().forEach(part -> argument(part, reply));
    }
  }
}

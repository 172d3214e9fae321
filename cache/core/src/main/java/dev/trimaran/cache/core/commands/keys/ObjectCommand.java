package dev.trimaran.cache.core.commands.keys;

import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/** {@code OBJECT}, which reports how a value is stored and accessed. */
public final class ObjectCommand {

  /**
   * The maximum length of a string that Redis reports as {@code embstr}, the encoding in which a
   * string is allocated together with its object header.
   */
  private static final int MAX_EMBEDDED_BYTES = 44;

  private ObjectCommand() {}

  static CommandSpec spec() {
    return CommandSpec.named("object")
        .arity(-2)
        .group(Group.GENERIC, "2.2.3")
        .docs("Inspects how a value is stored.", "")
        .with(
            subcommand("encoding", "2.2.3", "Returns a value's encoding.", ObjectCommand::encoding))
        .with(
            subcommand(
                "freq",
                "4.0.0",
                "Returns a key's access frequency counter.",
                ObjectCommand::frequency))
        .with(
            subcommand(
                "idletime",
                "2.2.3",
                "Returns the seconds since a key was last accessed.",
                ObjectCommand::idle))
        .with(
            subcommand(
                "refcount",
                "2.2.3",
                "Returns a value's reference count.",
                ObjectCommand::references))
        .container();
  }

  private static CommandSpec subcommand(
      String name, String since, String summary, Handler handler) {
    return CommandSpec.named("object|" + name)
        .arity(3)
        .flags(READONLY)
        .keys(KeySpec.at(2, KeyUse.METADATA))
        .group(Group.GENERIC, since)
        .docs(summary, "key")
        .build(call -> {
          if (call.find(2, Access.PEEK) == Keyspace.ABSENT) {
            call.reply().nil();
          } else {
            handler.run(call);
          }
        });
  }

  private static void encoding(Call call) {
    call.reply().bulk(encoding(call.keys(), call.find(2, Access.PEEK)));
  }

  /** Returns the name that Redis uses for the value's encoding. */
  public static String encoding(Keyspace keys, long handle) {
    if (keys.type(handle) != ValueType.STRING) {
      return keys.collection(handle).encoding();
    }
    if (keys.isEdited(handle)) {
      return "raw";
    }
    int length = keys.length(handle);
    if (Numbers.isInteger(keys.array(handle), keys.offset(handle), length)) {
      return "int";
    }
    return length <= MAX_EMBEDDED_BYTES ? "embstr" : "raw";
  }

  private static void frequency(Call call) {
    call.reply().integer(call.keys().frequency(call.find(2, Access.PEEK)));
  }

  private static void idle(Call call) {
    call.reply().integer(call.keys().idleSeconds(call.find(2, Access.PEEK)));
  }

  private static void references(Call call) {
    call.reply().integer(1);
  }
}

package dev.trimaran.cache.core.commands.pubsub;

import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.PUBSUB;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/** The publish/subscribe commands. */
public final class PubSubCommands {

  private final PubSub pubSub;
  private final Supplier<? extends Subscriber> current;

  private PubSubCommands(PubSub pubSub, Supplier<? extends Subscriber> current) {
    this.pubSub = pubSub;
    this.current = current;
  }

  /**
   * Registers the commands.
   *
   * @param current returns the client whose request is running
   */
  public static void register(
      CommandTable table, PubSub pubSub, Supplier<? extends Subscriber> current) {
    PubSubCommands commands = new PubSubCommands(pubSub, current);
    commands.subscriptions(table, "", SubscriptionKind.CHANNEL, "channel", "2.0.0");
    commands.subscriptions(table, "p", SubscriptionKind.PATTERN, "pattern", "2.0.0");
    commands.subscriptions(table, "s", SubscriptionKind.SHARD, "shardchannel", "7.0.0");
    table.add(
        spec("publish", 3, "2.0.0", PUBSUB, LOADING, STALE, FAST)
            .docs("Publishes a message to a channel.", "channel message")
            .build(call -> commands.publish(call, PubSub.Audience.CHANNEL)));
    table.add(
        spec("spublish", 3, "7.0.0", PUBSUB, LOADING, STALE, FAST)
            .key(KeyUse.CHANNEL)
            .docs("Publishes a message to a shard channel.", "shardchannel message")
            .build(call -> commands.publish(call, PubSub.Audience.SHARD)));
    table.add(commands.container());
  }

  private void subscriptions(
      CommandTable table, String prefix, SubscriptionKind kind, String noun, String since) {
    Flag[] flags = {PUBSUB, NOSCRIPT, LOADING, STALE};
    KeySpec[] keys =
        kind == SubscriptionKind.SHARD
            ? new KeySpec[] {KeySpec.range(1, -1, 1, KeyUse.CHANNEL)}
            : new KeySpec[0];
    table.add(
        spec(prefix + "subscribe", -2, since, flags)
            .keys(keys)
            .docs("Subscribes to " + noun + "s.", noun + " [" + noun + " ...]")
            .build(call -> {
              call.session()
                  .checkRetain(Subscriptions.bytes(call.count() - 1, call.arguments().span()));
              for (int i = 1; i < call.count(); i++) {
                pubSub.subscribe(kind, current.get(), Name.of(call.arguments(), i));
              }
            }));
    table.add(
        spec(prefix + "unsubscribe", -1, since, flags)
            .keys(keys)
            .docs(
                "Unsubscribes from the given " + noun + "s, or from all if none is given.",
                "[" + noun + " ...]")
            .build(call -> {
              for (int i = 1; i < call.count(); i++) {
                pubSub.unsubscribe(kind, current.get(), Name.of(call.arguments(), i));
              }
              if (call.count() == 1) {
                pubSub.unsubscribeAll(kind, current.get());
              }
            }));
  }

  private CommandSpec container() {
    return spec("pubsub", -2, "2.8.0")
        .docs("Shows channels and their subscribers.", "")
        .with(
            subcommand(
                "channels", -2, "[pattern]", call -> channels(call, SubscriptionKind.CHANNEL)))
        .with(
            subcommand(
                "numpat",
                2,
                "",
                call -> call.reply().integer(names(call, SubscriptionKind.PATTERN).size())))
        .with(
            subcommand(
                "numsub", -2, "[channel ...]", call -> counts(call, SubscriptionKind.CHANNEL)))
        .with(
            subcommand(
                "shardchannels", -2, "[pattern]", call -> channels(call, SubscriptionKind.SHARD)))
        .with(
            subcommand(
                "shardnumsub",
                -2,
                "[shardchannel ...]",
                call -> counts(call, SubscriptionKind.SHARD)))
        .container();
  }

  private static CommandSpec subcommand(String name, int arity, String syntax, Handler handler) {
    return spec("pubsub|" + name, arity, "2.8.0", PUBSUB, LOADING, STALE)
        .docs("Shows channels and their subscribers.", syntax)
        .build(handler);
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).group(Group.PUBSUB, since);
  }

  private void publish(Call call, PubSub.Audience audience) {
    pubSub.checkRoom(call.session(), call.arguments().span());
    byte[] channel = call.arguments().copy(1);
    long deliveries = pubSub.publish(audience, channel, call.arguments().copy(2));
    for (SubscriberCounts node : pubSub.remoteCounts(call.session())) {
      deliveries += node.deliveries(audience, new Name(channel));
    }
    call.reply().integer(deliveries);
  }

  /** Returns the channels or patterns that have subscribers. */
  private Set<Name> names(Call call, SubscriptionKind kind) {
    Set<Name> names = new LinkedHashSet<>(pubSub.subscribers(kind).keySet());
    pubSub.remoteCounts(call.session()).forEach(node -> names.addAll(node.of(kind).keySet()));
    return names;
  }

  private void channels(Call call, SubscriptionKind kind) {
    if (call.count() > 3) {
      throw new CommandException(
          "ERR unknown subcommand or wrong number of arguments for '%s'. Try PUBSUB HELP."
              .formatted(call.arguments().text(1)));
    }
    Set<Name> names = names(call, kind);
    if (call.count() == 3) {
      View pattern = new View().of(call.arguments(), 2);
      names.removeIf(name -> !Pattern.matches(pattern, new View().of(name.bytes())));
    }
    call.reply().array(names.size());
    names.forEach(name -> call.reply().bulk(name.bytes()));
  }

  private void counts(Call call, SubscriptionKind kind) {
    Reply reply = call.reply();
    reply.array(2 * (call.count() - 2));
    for (int i = 2; i < call.count(); i++) {
      Name name = Name.of(call.arguments(), i);
      reply.bulk(name.bytes());
      long count = pubSub.subscribers(kind).getOrDefault(name, Set.of()).size();
      for (SubscriberCounts node : pubSub.remoteCounts(call.session())) {
        count += node.of(kind).getOrDefault(name, 0);
      }
      reply.integer(count);
    }
  }
}

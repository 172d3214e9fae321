package dev.trimaran.cache.core.commands.tracking;

import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Sessions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The {@code CLIENT} subcommands for client tracking. */
public final class TrackingCommands {

  private static final Word ON = Word.of("ON");
  private static final Word OFF = Word.of("OFF");
  private static final Word YES = Word.of("YES");
  private static final Word NO = Word.of("NO");
  private static final CommandException NOT_TRACKING =
      new CommandException(
          "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
              + " OPTOUT mode enabled");
  private static final CommandException NOT_OPTIN =
      new CommandException(
          "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
  private static final CommandException NOT_OPTOUT =
      new CommandException(
          "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");

  private final Tracking tracking;
  private final Sessions sessions;
  private final Supplier<ClientTracking> current;

  private TrackingCommands(Tracking tracking, Sessions sessions, Supplier<ClientTracking> current) {
    this.tracking = tracking;
    this.sessions = sessions;
    this.current = current;
  }

  /**
   * Returns the specifications of the subcommands.
   *
   * @param current returns the tracking state of the client whose request is running
   */
  public static List<CommandSpec> of(
      Tracking tracking, Sessions sessions, Supplier<ClientTracking> current) {
    TrackingCommands commands = new TrackingCommands(tracking, sessions, current);
    return List.of(
        spec("tracking", -3, "6.0.0")
            .docs(
                "Turns invalidation messages for keys on or off.",
                "ON|OFF [REDIRECT client-id] [PREFIX prefix [PREFIX prefix ...]] [BCAST] [OPTIN]"
                    + " [OPTOUT] [NOLOOP]")
            .build(commands::tracking),
        spec("caching", 3, "6.0.0")
            .docs("Controls whether the keys read by the next command are tracked.", "YES|NO")
            .build(commands::caching),
        spec("getredir", 2, "6.0.0")
            .docs("Returns the ID of the client that receives the invalidation messages.", "")
            .build(call -> call.reply().integer(current.get().redirection())),
        spec("trackinginfo", 2, "6.2.0")
            .docs("Returns the tracking options of the connection.", "")
            .build(commands::info));
  }

  private static CommandSpec.Builder spec(String name, int arity, String since) {
    return CommandSpec.named("client|" + name)
        .arity(arity)
        .flags(NOSCRIPT, LOADING, STALE)
        .group(Group.CONNECTION, since);
  }

  private void tracking(Call call) {
    if (call.count() > 4) {
      call.session()
          .checkRetain(TrackedPrefixes.bytes((call.count() - 3) / 2, call.arguments().span()));
    }
    TrackingOptions options = TrackingOptions.of(call, sessions);
    if (call.arguments().is(2, ON)) {
      tracking.enable(current.get(), options);
    } else if (call.arguments().is(2, OFF)) {
      tracking.disable(current.get());
    } else {
      throw CommandErrors.SYNTAX;
    }
    call.reply().ok();
  }

  private void caching(Call call) {
    ClientTracking tracker = current.get();
    if (!tracker.on) {
      throw NOT_TRACKING;
    }
    boolean yes = call.arguments().is(2, YES);
    if (!yes && !call.arguments().is(2, NO)) {
      throw CommandErrors.SYNTAX;
    }
    if (yes && !tracker.options.optIn()) {
      throw NOT_OPTIN;
    }
    if (!yes && !tracker.options.optOut()) {
      throw NOT_OPTOUT;
    }
    tracker.caching = true;
    call.reply().ok();
  }

  private void info(Call call) {
    ClientTracking tracker = current.get();
    List<String> flags = flags(tracker);
    Reply reply = call.reply();
    reply.map(3);
    reply.bulk("flags");
    reply.set(flags.size());
    flags.forEach(reply::bulk);
    reply.bulk("redirect");
    reply.integer(tracker.redirection());
    reply.bulk("prefixes");
    reply.array(tracker.prefixes.size());
    tracker.prefixes.forEach(prefix -> reply.bulk(prefix.bytes()));
  }

  private static List<String> flags(ClientTracking tracker) {
    TrackingOptions options = tracker.options;
    List<String> flags = new ArrayList<>();
    flags.add(tracker.on ? "on" : "off");
    add(flags, options.broadcast(), "bcast");
    add(flags, options.optIn(), "optin");
    add(flags, options.optIn() && tracker.caching, "caching-yes");
    add(flags, options.optOut(), "optout");
    add(flags, options.optOut() && tracker.caching, "caching-no");
    add(flags, options.noLoop(), "noloop");
    add(flags, tracker.redirectBroken, "broken_redirect");
    return flags;
  }

  private static void add(List<String> flags, boolean enabled, String flag) {
    if (enabled) {
      flags.add(flag);
    }
  }
}

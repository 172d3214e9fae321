package dev.trimaran.cache.core.acl;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.command.CommandTable;
import dev.trimaran.cache.core.command.Flag;
import dev.trimaran.cache.core.command.KeyArgument;
import dev.trimaran.cache.core.command.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All users. There is always a user named default; new connections act as that user. */
public final class Users {

  /** The file of {@code ACL SAVE}. */
  public static final String FILE = "users.acl";

  private static final String DEFAULT = "default";

  private final CommandTable table;
  private final AccessLog log = new AccessLog();
  private final Map<String, User> byName = new TreeMap<>();

  /** Only the default user: it needs no password, and may do everything. */
  public Users(CommandTable table) {
    this.table = table;
    byName.put(DEFAULT, almighty());
  }

  private User almighty() {
    User user = new User(DEFAULT, table);
    for (String rule : new String[] {"on", "nopass", "allkeys", "allchannels", "allcommands"}) {
      user.apply(rule);
    }
    return user;
  }

  /** The line of each user, by its name. */
  public SortedMap<String, String> descriptions() {
    SortedMap<String, String> lines = new TreeMap<>();
    byName.forEach((name, user) -> lines.put(name, user.text()));
    return lines;
  }

  /** All of them, a line each, as {@link #load} takes them. */
  String lines() {
    StringBuilder lines = new StringBuilder();
    byName.values().forEach(user -> lines.append(user.text()).append('\n'));
    return lines.toString();
  }

  /**
   * Replaces all users by those in the lines, or none if a line is wrong. Without a line for it,
   * the default user gets its initial rights.
   *
   * @throws CommandException which names the line that is wrong
   */
  public void load(String lines, Revocation revocation) {
    Map<String, User> loaded = new TreeMap<>(Map.of(DEFAULT, almighty()));
    Set<String> named = new HashSet<>();
    int number = 0;
    for (String line : lines.split("\r?\n", -1)) {
      number++;
      String text = line.strip();
      if (!text.isEmpty() && !text.startsWith("#")) {
        User user = described(text, number);
        if (!named.add(user.name())) {
          throw malformed(number, "Duplicate user '" + user.name() + "' found");
        }
        loaded.put(user.name(), user);
      }
    }
    for (String name : List.copyOf(byName.keySet())) {
      if (!loaded.containsKey(name)) {
        byName.remove(name);
        revocation.removed(name);
      }
    }
    loaded.forEach((name, user) -> replace(name, user, revocation));
  }

  /** Changes the rights of a user in place, so that they also change for its connected clients. */
  private void replace(String name, User by, Revocation revocation) {
    User before = byName.putIfAbsent(name, by);
    if (before != null) {
      boolean narrowed = !by.hearsAllOf(before);
      before.become(by);
      if (narrowed) {
        revocation.narrowed(name);
      }
    }
  }

  private User described(String line, int number) {
    List<String> words = Rules.joined(List.of(line.split("[ \t]+")));
    if (words.size() < 2 || !words.getFirst().equals("user")) {
      throw malformed(number, "should start with user keyword followed by the username");
    }
    User user = new User(words.get(1), table);
    for (String rule : words.subList(2, words.size())) {
      try {
        user.apply(rule);
      } catch (IllegalArgumentException e) {
        throw malformed(number, rule + ": " + e.getMessage());
      }
    }
    return user;
  }

  private static CommandException malformed(int line, String why) {
    return new CommandException("ERR " + FILE + ":" + line + ": " + why);
  }

  AccessLog log() {
    return log;
  }

  /** How many refusals are kept ({@code acllog-max-len}). */
  public void logLength(int most) {
    log.length(most);
  }

  /** The user of a new connection. */
  public User defaultUser() {
    return Objects.requireNonNull(byName.get(DEFAULT));
  }

  /** Whether a new connection needs no password. */
  public boolean open() {
    return defaultUser().enabled() && defaultUser().withoutPassword();
  }

  /** Gives the default user this password alone; none with an empty one ({@code requirepass}). */
  public void requirePassword(String password) {
    defaultUser().apply("resetpass");
    defaultUser().apply(password.isEmpty() ? "nopass" : ">" + password);
  }

  public @Nullable User byName(String name) {
    return byName.get(name);
  }

  List<User> all() {
    return new ArrayList<>(byName.values());
  }

  /**
   * The user of that name, new if there was none, with rules applied: all or none. Returns whether
   * it may no longer listen to all that it could.
   */
  boolean set(String name, List<String> rules) {
    User before = byName.get(name);
    User changed = before == null ? new User(name, table) : before.copy();
    for (String rule : rules) {
      try {
        changed.apply(rule);
      } catch (IllegalArgumentException e) {
        throw new CommandException(
            "ERR Error in ACL SETUSER modifier '%s': %s".formatted(rule, e.getMessage()));
      }
    }
    if (before == null) {
      byName.put(name, changed);
      return false;
    }
    boolean narrowed = !changed.hearsAllOf(before);
    before.become(changed);
    return narrowed;
  }

  boolean remove(String name) {
    return byName.remove(name) != null;
  }

  /** The user, if the password is one of its own; a failure is logged. */
  public @Nullable User authenticate(String name, byte[] password, Session session, long nowMs) {
    User user = byName.get(name);
    if (user != null && user.accepts(password)) {
      return user;
    }
    log.add(new Denial(Denial.Reason.AUTH, "AUTH"), name, session, isQueueing(session), nowMs);
    return null;
  }

  /** Refuses a request that the session's user may not make, and logs that. */
  public void check(Session session, CommandSpec spec, Arguments request, long nowMs) {
    Denial denial = logged(session, spec, request, isQueueing(session), nowMs);
    if (denial != null) {
      throw new CommandException(denial.refusal());
    }
  }

  /** The same at {@code EXEC}: the rights may have changed since the request was queued. */
  public void checkAgain(Session session, CommandSpec spec, Arguments request, long nowMs) {
    Denial denial = logged(session, spec, request, true, nowMs);
    if (denial != null) {
      throw new CommandException(denial.withdrawal());
    }
  }

  /** The same for the request of a script. */
  public void checkInScript(Session session, CommandSpec spec, Arguments request, long nowMs) {
    Denial denial = logged(session, spec, request, false, nowMs);
    if (denial != null) {
      throw new CommandException(denial.inScript());
    }
  }

  /** Whether the session's user may make a request; nothing is logged. */
  public boolean permits(Session session, CommandSpec spec, Arguments request) {
    if (!(session.identity() instanceof User user)) {
      return true;
    }
    // Keys are found only in a request of the right length.
    return spec.takes(request.count())
        ? denial(user, spec, request) == null
        : user.root().allows(spec, request);
  }

  private static boolean isQueueing(Session session) {
    return session.clientState().queued() >= 0;
  }

  private @Nullable Denial logged(
      Session session, CommandSpec spec, Arguments request, boolean inside, long nowMs) {
    if (session.identity().unlimited() || !(session.identity() instanceof User user)) {
      return null;
    }
    Denial denial = denial(user, spec, request);
    if (denial != null) {
      log.add(denial, user.name(), session, inside, nowMs);
    }
    return denial;
  }

  /** Why a user may not make a request, or null. */
  static @Nullable Denial denial(User user, CommandSpec spec, Arguments request) {
    Denial denial = denial(user.root(), spec, request);
    for (Selector selector : user.selectors()) {
      if (denial == null) {
        return null;
      }
      Denial other = denial(selector, spec, request);
      // Reports the refusal that came furthest: a key rather than the command.
      denial = other == null || other.reason().compareTo(denial.reason()) > 0 ? other : denial;
    }
    return denial;
  }

  private static @Nullable Denial denial(Selector selector, CommandSpec spec, Arguments request) {
    if (!selector.allows(spec, request) && !spec.is(Flag.NO_AUTH)) {
      return new Denial(Denial.Reason.COMMAND, spec.name());
    }
    boolean channels = spec.is(Flag.PUBSUB);
    if (channels) {
      return channelDenial(selector, spec, request);
    }
    for (KeyArgument key : KeyPositions.of(spec, request)) {
      if (!selector.allowsKey(request.copy(key.index()), key.use())) {
        return new Denial(Denial.Reason.KEY, request.text(key.index()));
      }
    }
    return null;
  }

  private static @Nullable Denial channelDenial(
      Selector selector, CommandSpec spec, Arguments request) {
    int last =
        switch (spec.name()) {
          case "subscribe", "psubscribe", "ssubscribe" -> request.count() - 1;
          case "publish", "spublish" -> 1;
          default -> 0;
        };
    for (int i = 1; i <= last; i++) {
      if (!selector.allowsChannel(request.copy(i), spec.name().equals("psubscribe"))) {
        return new Denial(
            Denial.Reason.CHANNEL, new String(request.copy(i), StandardCharsets.UTF_8));
      }
    }
    return null;
  }
}

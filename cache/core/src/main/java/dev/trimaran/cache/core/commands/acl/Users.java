package dev.trimaran.cache.core.commands.acl;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.TableMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The registry of ACL users. A user named {@code default} always exists and is the initial user of
 * every connection.
 */
public final class Users {

  /** The name of the file that {@code ACL SAVE} writes. */
  public static final String FILE = "users.acl";

  static final String DEFAULT = "default";

  private final CommandTable table;
  private final AccessLog log;
  private final ValueLimits limits;
  private final TableMemory memory;
  private final Map<String, User> byName = new TreeMap<>();

  /**
   * Creates a registry with only the default user, who needs no password and has all permissions.
   */
  public Users(CommandTable table, ValueLimits limits) {
    this.limits = limits;
    memory = new TableMemory(limits);
    log = new AccessLog(new TableMemory(limits));
    this.table = table;
    byName.put(DEFAULT, unrestrictedUser());
    recount();
  }

  private User unrestrictedUser() {
    User user = new User(DEFAULT, table);
    for (String rule : new String[] {"on", "nopass", "allkeys", "allchannels", "allcommands"}) {
      user.apply(rule);
    }
    return user;
  }

  /** Returns a map from each user's name to the line that {@code ACL LIST} prints for that user. */
  public SortedMap<String, String> descriptions() {
    SortedMap<String, String> lines = new TreeMap<>();
    byName.forEach((name, user) -> lines.put(name, user.text()));
    return lines;
  }

  /** Returns all users, one per line, in the format that {@link #load} reads. */
  String lines() {
    StringBuilder lines = new StringBuilder();
    byName.values().forEach(user -> lines.append(user.text()).append('\n'));
    return lines.toString();
  }

  /**
   * Replaces all users with the users defined in {@code lines}. If any line is invalid, nothing
   * changes. If no line defines the default user, the default user is reset to its initial
   * permissions.
   *
   * @throws CommandException if a line is invalid; the message gives the line number
   */
  public void load(String lines, Revocation revocation) {
    Map<String, User> loaded = parse(lines);
    loaded.putIfAbsent(DEFAULT, unrestrictedUser());
    replaceAll(loaded, revocation);
  }

  Map<String, User> parse(String lines) {
    Map<String, User> loaded = new TreeMap<>();
    int number = 0;
    for (String line : lines.split("\r?\n", -1)) {
      number++;
      String text = line.strip();
      if (!text.isEmpty() && !text.startsWith("#")) {
        User user = parseUser(text, number);
        if (loaded.put(user.name(), user) != null) {
          throw malformed(number, "Duplicate user '" + user.name() + "' found");
        }
      }
    }
    return loaded;
  }

  void replaceAll(Map<String, User> loaded, Revocation revocation) {
    for (String name : List.copyOf(byName.keySet())) {
      if (!loaded.containsKey(name)) {
        byName.remove(name);
        revocation.onUserRemoved(name);
      }
    }
    loaded.forEach((name, user) -> replace(name, user, revocation));
    recount();
  }

  private void recount() {
    memory.set(byName.values().stream().mapToLong(User::bytes).sum());
  }

  /**
   * Updates a user in place, so that the new permissions also apply to clients that are already
   * connected as that user.
   */
  private void replace(String name, User replacement, Revocation revocation) {
    User existing = byName.putIfAbsent(name, replacement);
    if (existing != null) {
      boolean narrowed = !replacement.maySubscribeToAllOf(existing);
      existing.copyFrom(replacement);
      if (narrowed) {
        revocation.onChannelsRevoked(name);
      }
    }
  }

  private User parseUser(String line, int number) {
    List<String> words = Rules.joinSelectors(List.of(line.split("[ \t]+")));
    boolean hasNoBreakSpace = line.chars().anyMatch(c -> c == 0xA0 || c == 0x202F);
    String note = hasNoBreakSpace ? " (a no-break space does not separate words)" : "";
    if (words.getFirst().equals("role")) {
      throw malformed(number, Rules.NO_ROLES);
    }
    if (words.size() < 2 || !words.getFirst().equals("user")) {
      throw malformed(number, "should start with user keyword followed by the username" + note);
    }
    User user = new User(words.get(1), table);
    for (String rule : words.subList(2, words.size())) {
      try {
        user.apply(rule);
      } catch (IllegalArgumentException e) {
        throw malformed(number, rule + ": " + e.getMessage() + note);
      }
    }
    return user;
  }

  private static CommandException malformed(int line, String reason) {
    return new CommandException("ERR " + FILE + ":" + line + ": " + reason);
  }

  AccessLog log() {
    return log;
  }

  /** Sets the maximum number of entries in the ACL log ({@code acllog-max-len}). */
  public void setMaxLogLength(int max) {
    log.setMaxEntries(max);
  }

  /** Returns the user named {@code default}, which is the initial user of every connection. */
  public User defaultUser() {
    return Objects.requireNonNull(byName.get(DEFAULT));
  }

  /** Returns whether new connections may send commands without authenticating. */
  public boolean allowsAnonymous() {
    return defaultUser().enabled() && defaultUser().noPassword();
  }

  /**
   * Replaces all passwords of the default user with the given password ({@code requirepass}). An
   * empty password turns authentication off.
   */
  public void requirePassword(String password) {
    defaultUser().apply("resetpass");
    defaultUser().apply(password.isEmpty() ? "nopass" : ">" + password);
    recount();
  }

  /** Returns whether there is any password, restriction or user other than the default user. */
  public boolean restrictsAccess() {
    return byName.size() > 1 || !allowsAnonymous() || !defaultUser().isUnrestricted();
  }

  /** Returns a password's hash, as {@code ACL LIST} prints it. */
  public static String hash(String password) {
    return Digests.sha256Hex(password.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the hashes of a user's passwords, which are none if the user does not exist. */
  public Set<String> hashes(String name) {
    User user = byName.get(name);
    return user == null ? Set.of() : Set.copyOf(user.hashes());
  }

  /** Returns whether a user has this password. A {@code nopass} user has no password. */
  public boolean hasPassword(String name, byte[] password) {
    User user = byName.get(name);
    return user != null && !user.noPassword() && user.accepts(password);
  }

  /** Returns whether a user exists and may authenticate. */
  public boolean isEnabled(String name) {
    User user = byName.get(name);
    return user != null && user.enabled();
  }

  public @Nullable User byName(String name) {
    return byName.get(name);
  }

  List<User> all() {
    return new ArrayList<>(byName.values());
  }

  /**
   * Applies the rules to a user atomically, creating the user if necessary. Returns whether the
   * user lost access to any channel.
   */
  boolean set(String name, List<String> rules) {
    User existing = byName.get(name);
    long before = existing == null ? 0 : existing.bytes();
    limits.checkRoom(before);
    long selectorBytes = 0;
    User changed = existing == null ? new User(name, table) : existing.copy();
    for (String rule : rules) {
      try {
        changed.apply(rule);
      } catch (IllegalArgumentException e) {
        throw new CommandException(
            "ERR Error in ACL SETUSER modifier '%s': %s".formatted(rule, e.getMessage()));
      }
      if (rule.startsWith("(")) { // A selector of a few characters can list every command.
        selectorBytes += changed.selectors().getLast().bytes();
        limits.checkRoom(before + 2 * selectorBytes);
      }
    }
    long growth = changed.bytes() - before;
    memory.checkRoom(growth);
    memory.add(growth);
    if (existing == null) {
      byName.put(name, changed);
      return false;
    }
    boolean narrowed = !changed.maySubscribeToAllOf(existing);
    existing.copyFrom(changed);
    return narrowed;
  }

  boolean remove(String name) {
    User removed = byName.remove(name);
    if (removed != null) {
      memory.add(-removed.bytes());
    }
    return removed != null;
  }

  /** Returns the user if the password is valid. Otherwise logs the failure and returns null. */
  public @Nullable User authenticate(String name, byte[] password, Session session, long nowMs) {
    User user = byName.get(name);
    if (user != null && user.accepts(password)) {
      return user;
    }
    log.add(new Denial(Denial.Reason.AUTH, "AUTH"), name, session, isQueueing(session), nowMs);
    return null;
  }

  /**
   * Checks that the session's user may send the request. A denial is logged and thrown as a {@link
   * CommandException}.
   */
  public void check(Session session, CommandSpec spec, Arguments request, long nowMs) {
    Denial denial = checkAndLog(session, spec, request, isQueueing(session), nowMs);
    if (denial != null) {
      throw new CommandException(denial.errorReply());
    }
  }

  /**
   * Repeats the permission check at {@code EXEC}, because permissions may have changed since the
   * request was queued.
   */
  public void checkAtExec(Session session, CommandSpec spec, Arguments request, long nowMs) {
    Denial denial = checkAndLog(session, spec, request, true, nowMs);
    if (denial != null) {
      throw new CommandException(denial.execErrorReply());
    }
  }

  /** Checks the permissions for a request sent by a script. */
  public void checkInScript(Session session, CommandSpec spec, Arguments request, long nowMs) {
    Denial denial = checkAndLog(session, spec, request, false, nowMs);
    if (denial != null) {
      throw new CommandException(denial.scriptErrorReply());
    }
  }

  /** Returns whether the session's user may send the request, without logging a denial. */
  public boolean permits(Session session, CommandSpec spec, Arguments request) {
    if (!(session.identity() instanceof User user)) {
      return true;
    }
    // Key positions can be determined only if the number of arguments is valid. Otherwise, check
    // only the permission for the command.
    return spec.acceptsCount(request.count())
        ? denial(user, spec, request) == null
        : user.root().allows(spec, request);
  }

  private static boolean isQueueing(Session session) {
    return session.clientState().queuedCount() >= 0;
  }

  private @Nullable Denial checkAndLog(
      Session session, CommandSpec spec, Arguments request, boolean inTransaction, long nowMs) {
    if (session.identity().isUnrestricted() || !(session.identity() instanceof User user)) {
      return null;
    }
    Denial denial = denial(user, spec, request);
    if (denial != null) {
      log.add(denial, user.name(), session, inTransaction, nowMs);
    }
    return denial;
  }

  /** Returns why the user may not send the request, or null if the request is allowed. */
  static @Nullable Denial denial(User user, CommandSpec spec, Arguments request) {
    Denial denial = denial(user.root(), spec, request);
    for (Selector selector : user.selectors()) {
      if (denial == null) {
        return null;
      }
      Denial other = denial(selector, spec, request);
      // Report the most specific denial, for example a denied key rather than a denied command.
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
        return new Denial(Denial.Reason.KEY, request.shortText(key.index()));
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
        return new Denial(Denial.Reason.CHANNEL, request.shortText(i));
      }
    }
    return null;
  }
}

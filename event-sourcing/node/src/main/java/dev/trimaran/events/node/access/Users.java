package dev.trimaran.events.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The user accounts. Each account is stored as the last event of its {@code $user-<login>} stream,
 * and the stream {@code $users} lists all accounts. A new store has the default users {@code admin}
 * and {@code ops}, which have no events until they are modified. The methods of this class block.
 *
 * <p>A configured password replaces the default password of its user. If only {@code admin} has a
 * configured password, {@code ops} has no password at all. Lookups apply this rule even before
 * {@link #storeReplacedPasswords} has written it to the log, which a full disk can prevent.
 */
final class Users {

  /** The administrator of a new store. */
  static final String ADMIN = "admin";

  /** The default password of the users of a new store. */
  static final String DEFAULT_PASSWORD = "changeit";

  private static final String OPS = "ops";
  private static final String STREAM_PREFIX = "$user-";
  private static final List<String> DEFAULT_LOGINS = List.of(ADMIN, OPS);
  private static final int PAGE_EVENTS = 256;
  private static final int LOGIN_BYTES = 96;
  private static final int PAGE_BYTES = 1 << 20;

  private final EventReader reader;
  private final EventWriter writer;
  private final Clock clock;
  private final Randomness randomness;
  private final Map<String, String> configuredPasswords;
  private final SizedCache<LookupResult> cache;

  /** An account can be large, so only one is read and parsed at a time. */
  private final Object loading = new Object();

  /** The hashes of the default and configured passwords, by password. */
  private final Map<String, PasswordHash> initialHashes = new ConcurrentHashMap<>();

  /** The results of {@link #isDefault}, which is slow. Only the default users are checked. */
  private final Map<PasswordHash, Boolean> checkedHashes = new ConcurrentHashMap<>();

  /**
   * The result of a lookup.
   *
   * @param state the state of the user's stream
   * @param isReplaced whether the password comes from the configuration and is not in the log yet
   */
  record LookupResult(StreamState state, @Nullable User user, boolean isReplaced) {}

  Users(
      EventReader reader,
      EventWriter writer,
      Clock clock,
      Randomness randomness,
      Map<String, String> configuredPasswords,
      MemoryAccount account) {
    this.cache = new SizedCache<>(account);
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
    this.randomness = randomness;
    this.configuredPasswords = configuredPasswords;
  }

  /** Returns the default user with this login, or null if there is none. */
  private @Nullable User first(String login) {
    return switch (login) {
      case ADMIN ->
          new User(
              login,
              "Event Store Administrator",
              List.of(Identity.ADMINS),
              false,
              initialHash(login),
              0);
      case OPS ->
          new User(
              login, "Event Store Operations", List.of(Identity.OPS), false, initialHash(login), 0);
      default -> null;
    };
  }

  /** Returns the hash of a default user's first password, computing it on first use. */
  private PasswordHash initialHash(String login) {
    String password =
        forbidsDefaultPassword(login) ? configuredPasswords.get(login) : DEFAULT_PASSWORD;
    return password == null
        ? PasswordHash.DUMMY
        : initialHashes.computeIfAbsent(password, PasswordHash::of);
  }

  /** Returns whether the configuration rules out the default password for a user. */
  boolean forbidsDefaultPassword(String login) {
    return configuredPasswords.containsKey(login)
        || (login.equals(OPS) && configuredPasswords.containsKey(ADMIN));
  }

  /** Returns whether the configuration takes precedence over a password in the log. */
  private boolean mustReplace(String login, PasswordHash stored) {
    return stored.equals(PasswordHash.DUMMY)
        ? configuredPasswords.containsKey(login)
        : forbidsDefaultPassword(login) && isDefault(stored);
  }

  /**
   * Returns whether this node computed a hash from the password, which makes verifying it
   * unnecessary.
   */
  boolean isInitialHash(String password, PasswordHash hash) {
    return hash.equals(initialHashes.get(password));
  }

  /** Returns whether a hash matches the default password. */
  boolean isDefault(PasswordHash hash) {
    return initialHashes.containsValue(hash)
        ? isInitialHash(DEFAULT_PASSWORD, hash)
        : checkedHashes.computeIfAbsent(hash, _ -> hash.matches(DEFAULT_PASSWORD));
  }

  /** Looks up a user. The user's stream is read again only if it has changed. */
  LookupResult find(String login) throws IOException {
    StreamState state = reader.state(STREAM_PREFIX + login);
    if (state.kind() == StreamState.Kind.ABSENT) {
      return new LookupResult(state, first(login), forbidsDefaultPassword(login));
    }
    if (state.kind() != StreamState.Kind.LIVE) {
      return new LookupResult(state, null, false);
    }
    LookupResult cached = cache.get(login);
    if (cached == null || !cached.state().equals(state)) {
      User user = read(login);
      cached =
          user != null && mustReplace(login, user.password())
              ? new LookupResult(state, user.withPassword(initialHash(login)), true)
              : new LookupResult(state, user, false);
      cache.put(login, cached, user == null ? 0 : user.heapBytes());
    }
    return cached;
  }

  /** Returns the logins whose configured password has no effect, because another one is stored. */
  List<String> withOtherPassword() throws IOException {
    List<String> logins = new ArrayList<>();
    for (String login : DEFAULT_LOGINS) {
      String configured = configuredPasswords.get(login);
      User user = configured == null ? null : find(login).user();
      if (configured != null
          && user != null
          && !isInitialHash(configured, user.password())
          && !user.password().matches(configured)) {
        logins.add(login);
      }
    }
    return logins;
  }

  /**
   * Stores the replaced default passwords, so that they also apply on nodes without the setting.
   */
  void storeReplacedPasswords() throws IOException {
    while (true) {
      List<StreamAppend> writes = new ArrayList<>();
      for (String login : DEFAULT_LOGINS) {
        StreamAppend guard = notDeletedSinceNow(login);
        LookupResult found = find(login);
        if (found.user() != null && found.isReplaced()) {
          writes.add(guard);
          writes.add(append(found.user(), UsersService.PASSWORD_CHANGED, expected(found.state())));
        }
      }
      // After a conflict, this node has applied the other change, so the next lookup sees it.
      if (writes.isEmpty() || tryWrite(writes)) {
        return;
      }
    }
  }

  private @Nullable User read(String login) throws IOException {
    synchronized (loading) {
      List<RecordedEvent> last =
          reader
              .readStream(STREAM_PREFIX + login, Long.MAX_VALUE, Direction.BACKWARDS, 1, PAGE_BYTES)
              .events();
      return last.isEmpty()
          ? null
          : UserDocument.read(last.getFirst().event().data(), last.getFirst().created());
    }
  }

  /**
   * Returns the logins in creation order, including those of deleted users. The result is metered.
   */
  Set<String> logins() throws IOException {
    Set<String> logins = new LinkedHashSet<>(DEFAULT_LOGINS);
    long from = 0;
    boolean end = false;
    while (!end) {
      long before = ReadMeter.usedBytes();
      long added = 0;
      EventReader.StreamPage page =
          reader.readStream(StreamNames.USERS, from, Direction.FORWARDS, PAGE_EVENTS, PAGE_BYTES);
      for (RecordedEvent event : page.events()) {
        byte[] login = event.event().data();
        if (login.length <= 4 * UsersService.MAX_LOGIN_LENGTH
            && logins.add(new String(login, UTF_8))) {
          added += LOGIN_BYTES + 2L * login.length;
        }
      }
      ReadMeter.release(ReadMeter.usedBytes() - before);
      ReadMeter.reserve(added);
      from = page.next();
      end = page.end();
    }
    return logins;
  }

  /** Creates a user. Fails with a conflict if the user already exists. */
  void create(User user) throws IOException {
    LookupResult found = find(user.login());
    if (found.user() != null) {
      throw Failures.userConflict(user.login());
    }
    List<StreamAppend> writes = new ArrayList<>();
    writes.add(append(user, "$UserCreated", expected(found.state())));
    writes.add(
        new StreamAppend(
            StreamNames.USERS,
            ExpectedRevision.ANY,
            List.of(event("$User", ContentType.BINARY, user.login().getBytes(UTF_8)))));
    write(user.login(), writes);
  }

  /** Modifies a user. Fails with a conflict if another call modifies the user concurrently. */
  void change(String login, String type, UnaryOperator<User> change) throws IOException {
    StreamAppend guard = notDeletedSinceNow(login);
    LookupResult found = find(login);
    if (found.user() == null) {
      throw Failures.userNotFound(login);
    }
    User changed = change.apply(found.user());
    write(login, List.of(guard, append(changed, type, expected(found.state()))));
  }

  /**
   * Returns a check that fails if the user has been deleted after this node's current state. A
   * deletion changes only the metadata, so the account's expected revision would still match, and a
   * change would restore the deleted user.
   */
  private StreamAppend notDeletedSinceNow(String login) throws IOException {
    String metadata = StreamNames.metadataOf(STREAM_PREFIX + login);
    return new StreamAppend(metadata, expected(reader.state(metadata)), List.of());
  }

  /** Deletes a user. The login can be reused later. */
  void delete(String login) throws IOException {
    LookupResult found = find(login);
    if (found.user() == null) {
      throw Failures.userNotFound(login);
    }
    List<StreamAppend> writes = new ArrayList<>();
    if (found.state().kind() == StreamState.Kind.ABSENT) {
      // A default user has no stream yet. Create the stream, so that it can be marked as deleted.
      writes.add(append(found.user(), "$UserCreated", ExpectedRevision.NO_STREAM));
    } else {
      writes.add(new StreamAppend(STREAM_PREFIX + login, expected(found.state()), List.of()));
    }
    byte[] deleted = ("{\"$tb\":" + StreamMetadata.DELETED + "}").getBytes(UTF_8);
    writes.add(
        new StreamAppend(
            StreamNames.metadataOf(STREAM_PREFIX + login),
            ExpectedRevision.ANY,
            List.of(event(StreamMetadata.EVENT_TYPE, ContentType.JSON, deleted))));
    write(login, writes);
  }

  /**
   * Returns an expected revision that makes a write fail if the account has changed since it was
   * looked up.
   */
  private static ExpectedRevision expected(StreamState state) {
    return switch (state.kind()) {
      case ABSENT, SOFT_DELETED -> ExpectedRevision.NO_STREAM;
      case LIVE -> ExpectedRevision.exactly(state.revision());
      case TOMBSTONED -> ExpectedRevision.TOMBSTONED;
    };
  }

  private StreamAppend append(User user, String type, ExpectedRevision expected) {
    return new StreamAppend(
        STREAM_PREFIX + user.login(),
        expected,
        List.of(event(type, ContentType.JSON, UserDocument.write(user))));
  }

  private ProposedEvent event(String type, ContentType content, byte[] data) {
    return new ProposedEvent(
        EventId.random(randomness), type, content, data, new byte[0], List.of());
  }

  private void write(String login, List<StreamAppend> writes) {
    if (!tryWrite(writes)) {
      throw Failures.userConflict(login);
    }
  }

  private boolean tryWrite(List<StreamAppend> writes) {
    var command = new EventCommand.Append(clock.currentTimeMillis(), writes, null);
    return writer.write(command).join() instanceof CommandResult.Written;
  }
}

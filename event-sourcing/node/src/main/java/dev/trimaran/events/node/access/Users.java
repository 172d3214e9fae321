package dev.trimaran.events.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import dev.trimaran.events.node.api.Failures;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The user accounts. Each account is stored as the last event of its {@code $user-<login>} stream,
 * and the stream {@code $users} lists all accounts. A new store has the default users {@code admin}
 * and {@code ops}, which have no events until they are modified. The methods of this class block.
 */
final class Users {

  /** The administrator of a new store. */
  static final String ADMIN = "admin";

  /** The default password of the users of a new store. */
  static final String DEFAULT_PASSWORD = "changeit";

  private static final String STREAM_PREFIX = "$user-";
  private static final String USERS_STREAM = "$users";
  private static final int PAGE_EVENTS = 256;
  private static final int PAGE_BYTES = 1 << 20;

  private final EventReader reader;
  private final EventWriter writer;
  private final Clock clock;
  private final Randomness randomness;
  private final Map<String, CachedUser> cache = new ConcurrentHashMap<>();
  private @Nullable PasswordHash first;

  /** A cached account, and the state of its stream when the account was read. */
  private record CachedUser(StreamState state, @Nullable User user) {}

  /**
   * The result of a lookup.
   *
   * @param state the state of the user's stream
   */
  record LookupResult(StreamState state, @Nullable User user) {}

  Users(EventReader reader, EventWriter writer, Clock clock, Randomness randomness) {
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
    this.randomness = randomness;
  }

  /** Returns the default user with this login, or null if there is none. */
  private @Nullable User first(String login) {
    return switch (login) {
      case ADMIN ->
          new User(login, "Event Store Administrator", List.of(Identity.ADMINS), false, first(), 0);
      case "ops" ->
          new User(login, "Event Store Operations", List.of(Identity.OPS), false, first(), 0);
      default -> null;
    };
  }

  /** Returns the hash of the default password, computing it on first use. */
  private synchronized PasswordHash first() {
    PasswordHash hash = first;
    if (hash == null) {
      hash = PasswordHash.of(DEFAULT_PASSWORD);
      first = hash;
    }
    return hash;
  }

  /** Looks up a user. The user's stream is read again only if it has changed. */
  LookupResult find(String login) throws IOException {
    StreamState state = reader.state(STREAM_PREFIX + login);
    if (state.kind() == StreamState.Kind.ABSENT) {
      return new LookupResult(state, first(login));
    }
    if (state.kind() != StreamState.Kind.LIVE) {
      return new LookupResult(state, null);
    }
    CachedUser cached = cache.get(login);
    if (cached == null || !cached.state().equals(state)) {
      cached = new CachedUser(state, read(login));
      cache.put(login, cached);
    }
    return new LookupResult(state, cached.user());
  }

  private @Nullable User read(String login) throws IOException {
    List<RecordedEvent> last =
        reader
            .readStream(STREAM_PREFIX + login, Long.MAX_VALUE, Direction.BACKWARDS, 1, PAGE_BYTES)
            .events();
    return last.isEmpty()
        ? null
        : UserDocument.read(last.getFirst().event().data(), last.getFirst().created());
  }

  /** Returns all users in creation order. */
  List<User> all() throws IOException {
    List<String> logins = new ArrayList<>(List.of(ADMIN, "ops"));
    long from = 0;
    boolean end = false;
    while (!end) {
      EventReader.StreamPage page =
          reader.readStream(USERS_STREAM, from, Direction.FORWARDS, PAGE_EVENTS, PAGE_BYTES);
      for (RecordedEvent event : page.events()) {
        String login = new String(event.event().data(), UTF_8);
        if (!logins.contains(login)) {
          logins.add(login);
        }
      }
      from = page.next();
      end = page.end();
    }
    List<User> users = new ArrayList<>();
    for (String login : logins) {
      User user = find(login).user();
      if (user != null) {
        users.add(user);
      }
    }
    return users;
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
            USERS_STREAM,
            ExpectedRevision.ANY,
            List.of(event("$User", ContentType.BINARY, user.login().getBytes(UTF_8)))));
    write(user.login(), writes);
  }

  /** Modifies a user. Fails with a conflict if another call modifies the user concurrently. */
  void change(String login, String type, UnaryOperator<User> change) throws IOException {
    LookupResult found = find(login);
    if (found.user() == null) {
      throw Failures.userNotFound(login);
    }
    User changed = change.apply(found.user());
    write(login, List.of(append(changed, type, expected(found.state()))));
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
    var command = new EventCommand.Append(clock.currentTimeMillis(), writes, null);
    switch (writer.write(command).join()) {
      case CommandResult.Written _ -> {}
      case CommandResult.Refused _, CommandResult.ConditionFailed _ ->
          throw Failures.userConflict(login);
    }
  }
}

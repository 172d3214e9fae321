package dev.trimaran.events.node.access;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.access.StreamAcl.Permission;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.write.MetadataDocument;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/**
 * Evaluates stream permissions, which are defined by access control lists (ACLs). Administrators
 * have all permissions. For other users, the following sources are checked in order, and the first
 * source that mentions the permission is used:
 *
 * <ol>
 *   <li>the {@code $acl} in the stream's metadata,
 *   <li>{@code $userStreamAcl} or {@code $systemStreamAcl} in the {@code $settings} stream,
 *   <li>the default: users have all permissions on ordinary streams and none on system streams.
 * </ol>
 *
 * <p>Only administrators can access streams that contain user passwords, or streams whose ACL is
 * malformed or cannot be read. The ACL of a deleted stream remains in effect, because the stream's
 * events can still be found until a scavenge removes them from disk. ACLs are cached, and are read
 * from disk again when they change.
 */
public final class AccessRules {

  /** A document can be large, so only this many are read and parsed at a time. */
  private static final int MAX_CONCURRENT_LOADS = 2;

  private static final int MAX_BYTES = 1 << 20;

  private final EventReader reader;

  private final SizedCache<CachedAcls> cache;
  private final Semaphore loading = new Semaphore(MAX_CONCURRENT_LOADS, true);

  /**
   * The ACLs found in the last event of a metadata stream or of {@code $settings}.
   *
   * @param state the state of that stream when the ACLs were read; if the state has changed since,
   *     the cached ACLs are out of date
   * @param streamAcl the {@code $acl} from a stream's metadata
   * @param userDefault the default ACL for user streams, from {@code $settings}
   * @param systemDefault the default ACL for system streams, from {@code $settings}
   */
  private record CachedAcls(
      StreamState state, StreamAcl streamAcl, StreamAcl userDefault, StreamAcl systemDefault) {

    static final CachedAcls EMPTY =
        new CachedAcls(StreamState.ABSENT, StreamAcl.NONE, StreamAcl.NONE, StreamAcl.NONE);

    /**
     * ACLs that allow only administrators. They are used when the real ACL cannot be read, because
     * the real ACL might deny access.
     */
    static final CachedAcls ADMIN_ONLY =
        new CachedAcls(
            StreamState.ABSENT,
            StreamAcl.grantingAllTo(Identity.ADMINS),
            StreamAcl.grantingAllTo(Identity.ADMINS),
            StreamAcl.grantingAllTo(Identity.ADMINS));

    static CachedAcls of(StreamState state, RecordedEvent event) {
      byte[] data = event.event().data();
      if (StreamNames.isMetadata(event.stream())) {
        StreamAcl acl = StreamAcl.read(MetadataDocument.ofStream(data).acl(MetadataDocument.ACL));
        return new CachedAcls(state, acl, StreamAcl.NONE, StreamAcl.NONE);
      }
      MetadataDocument settings = MetadataDocument.ofSettings(data);
      return new CachedAcls(
          state,
          StreamAcl.NONE,
          StreamAcl.read(settings.acl(MetadataDocument.USER_ACL)),
          StreamAcl.read(settings.acl(MetadataDocument.SYSTEM_ACL)));
    }
  }

  public AccessRules(EventReader reader) {
    this(reader, MemoryAccount.forRoles(Purpose.EVENT_DATA));
  }

  AccessRules(EventReader reader, MemoryAccount account) {
    this.cache = new SizedCache<>(account);
    this.reader = reader;
  }

  public boolean mayRead(Identity identity, String stream) throws IOException {
    return StreamNames.isMetadata(stream)
        ? isAllowed(identity, StreamNames.describedStream(stream), Permission.READ_METADATA)
        : isAllowed(identity, stream, Permission.READ);
  }

  public boolean mayWrite(Identity identity, String stream) throws IOException {
    return StreamNames.isMetadata(stream)
        ? isAllowed(identity, StreamNames.describedStream(stream), Permission.WRITE_METADATA)
        : isAllowed(identity, stream, Permission.WRITE);
  }

  public boolean mayDelete(Identity identity, String stream) throws IOException {
    return isAllowed(identity, stream, Permission.DELETE);
  }

  /** Returns whether a caller may manage nodes and consumer groups. */
  public boolean mayOperate(Identity identity) {
    return identity.isAdmin() || identity.roles().contains(Identity.OPS);
  }

  private boolean isAllowed(Identity identity, String stream, Permission permission)
      throws IOException {
    if (identity.isAdmin()) {
      return true;
    }
    if (identity.login() == null || StreamNames.isUserStream(stream)) {
      return false;
    }
    StreamAcl streamAcl = acls(StreamNames.metadataOf(stream)).streamAcl();
    return streamAcl.orElse(fallback(stream)).allows(identity, permission);
  }

  private StreamAcl fallback(String stream) throws IOException {
    CachedAcls settings = acls(StreamNames.SETTINGS);
    return StreamNames.isSystem(stream)
        ? settings.systemDefault().orElse(StreamAcl.grantingAllTo(Identity.ADMINS))
        : settings.userDefault().orElse(StreamAcl.grantingAllTo(Identity.ALL));
  }

  private CachedAcls acls(String stream) throws IOException {
    StreamState state = reader.state(stream);
    boolean tombstoned =
        state.kind() == StreamState.Kind.TOMBSTONED && StreamNames.isMetadata(stream);
    if (state.kind() != StreamState.Kind.LIVE && !tombstoned) {
      return CachedAcls.EMPTY;
    }
    CachedAcls cached = cache.get(stream);
    if (cached != null && cached.state().equals(state)) {
      return cached;
    }
    loading.acquireUninterruptibly();
    try {
      return load(stream, state, tombstoned);
    } finally {
      loading.release();
    }
  }

  private CachedAcls load(String stream, StreamState state, boolean tombstoned) throws IOException {
    EventReader.StreamPage last =
        tombstoned
            ? reader.readMetadataEvent(StreamNames.describedStream(stream))
            : reader.readStream(stream, Long.MAX_VALUE, Direction.BACKWARDS, 1, MAX_BYTES);
    if (last.state().kind() == StreamState.Kind.ABSENT) {
      return CachedAcls.EMPTY;
    }
    if (last.events().isEmpty()) {
      return CachedAcls.ADMIN_ONLY;
    }
    RecordedEvent event = last.events().getFirst();
    CachedAcls loaded =
        CachedAcls.of(
            tombstoned ? state : new StreamState(StreamState.Kind.LIVE, event.revision()), event);
    cache.put(
        stream,
        loaded,
        loaded.streamAcl().heapBytes()
            + loaded.userDefault().heapBytes()
            + loaded.systemDefault().heapBytes());
    return loaded;
  }
}

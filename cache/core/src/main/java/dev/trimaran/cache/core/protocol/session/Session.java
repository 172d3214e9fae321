package dev.trimaran.cache.core.protocol.session;

import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import org.jspecify.annotations.Nullable;

/**
 * The state of one connection that commands can access, such as its ID, name, user and selected
 * database.
 */
public final class Session {

  /** The kind of TCP port that a client connected to. */
  public enum Port {
    /** The port of a standalone node. */
    STANDALONE,
    /**
     * The port of a cluster node for clients that do not support Redis Cluster. On this port, the
     * whole cluster behaves like a single server.
     */
    PLAIN,
    /** The port for Redis Cluster clients. */
    CLUSTER
  }

  /** The state that every client may retain, so that small requests work on a full node. */
  private static final long MIN_RETAINED_BYTES = 2 << 10;

  /** A name is also copied into forwarded requests and into the lines of {@code CLIENT LIST}. */
  private static final long COPIES_OF_NAME = 4;

  private final long id;
  private final ClientState clientState;
  private final Outbox outbox;
  private long retainedBytes;
  private int database;
  private String name = "";
  private String library = "";
  private String libraryVersion = "";
  private boolean wantsExport;
  private Identity identity = Identity.UNRESTRICTED;
  private boolean authenticated = true;
  private ReplyMode replyMode = ReplyMode.ON;
  private boolean noEvict;
  private Port port = Port.STANDALONE;
  private @Nullable Consistency consistency;
  private boolean noTouch;
  private boolean inScript;
  private boolean monitor;
  private boolean isClosing;
  private long connectedAtMs;
  private long lastRequestMs;
  private String lastCommand = "NULL";

  /**
   * Creates an internal session that has no client connection. Output written to the session is
   * discarded.
   */
  public Session(long id) {
    this(id, ClientState.NONE, new NullOutbox());
  }

  public Session(long id, ClientState clientState, Outbox outbox) {
    this.id = id;
    this.clientState = clientState;
    this.outbox = outbox;
  }

  /** Returns the connection's ID ({@code CLIENT ID}). IDs are never reused. */
  public long id() {
    return id;
  }

  public ClientState clientState() {
    return clientState;
  }

  /** Returns the memory used by the session's requests, replies and retained state, in bytes. */
  public long heldBytes() {
    return outbox.heldBytes() + clientState.queuedBytes() + retainedBytes;
  }

  public ClientBudget budget() {
    return outbox.reply().budget();
  }

  /** Returns the memory of the names, subscriptions, prefixes, and watched and awaited keys. */
  public long retainedBytes() {
    return retainedBytes;
  }

  /** Throws the error reply unless the session may retain this many more bytes. */
  public void checkRetain(long bytes) {
    if (bytes > 0 && retainedBytes + bytes > MIN_RETAINED_BYTES && !budget().mayRetain(bytes)) {
      throw ClientMemoryErrors.REQUEST;
    }
  }

  /** Throws the error reply unless the session may retain a name of this length. */
  public void checkName(int length) {
    checkRetain(COPIES_OF_NAME * length);
  }

  /** Counts retained state. A negative argument releases it. */
  public void retain(long bytes) {
    retainedBytes += bytes;
    budget().retain(bytes);
  }

  private String replace(String before, String after) {
    retain(COPIES_OF_NAME * (after.length() - before.length()));
    return after;
  }

  public Outbox outbox() {
    return outbox;
  }

  /** Returns whether the session is subscribed to any channel, pattern or shard channel. */
  public boolean isSubscribed() {
    return clientState.channels() + clientState.patterns() + clientState.shards() > 0;
  }

  /** Returns whether the client waits in a blocking command, on this node or on another. */
  public boolean isBlocked() {
    return clientState.blocked() || outbox.isBlockedRemotely();
  }

  public int database() {
    return database;
  }

  public void database(int number) {
    database = number;
  }

  public String name() {
    return name;
  }

  public void name(String name) {
    this.name = replace(this.name, name);
  }

  /** Returns whether the client has requested an RDB export ({@code REPLCONF RDB-ONLY}). */
  public boolean wantsExport() {
    return wantsExport;
  }

  public void wantsExport(boolean value) {
    wantsExport = value;
  }

  /** Returns the name of the client library ({@code CLIENT SETINFO}), or an empty string. */
  public String library() {
    return library;
  }

  public void library(String name) {
    library = replace(library, name);
  }

  public String libraryVersion() {
    return libraryVersion;
  }

  public void libraryVersion(String version) {
    libraryVersion = replace(libraryVersion, version);
  }

  /**
   * Returns the session's user. The user's permissions apply once the session is {@link
   * #authenticated}.
   */
  public Identity identity() {
    return identity;
  }

  public void identity(Identity user) {
    identity = user;
  }

  public boolean authenticated() {
    return authenticated;
  }

  public void authenticated(boolean value) {
    authenticated = value;
    outbox.unauthenticated(!value);
  }

  public ReplyMode replyMode() {
    return replyMode;
  }

  public void replyMode(ReplyMode mode) {
    replyMode = mode;
  }

  /**
   * Returns whether the client is exempt from client eviction, which disconnects clients to free
   * memory ({@code CLIENT NO-EVICT}).
   */
  public boolean noEvict() {
    return noEvict;
  }

  public void noEvict(boolean value) {
    noEvict = value;
  }

  public Port port() {
    return port;
  }

  public void port(Port value) {
    port = value;
  }

  /** Returns the consistency levels set by the client, or null if the configured defaults apply. */
  public @Nullable Consistency consistency() {
    return consistency;
  }

  public void consistency(@Nullable Consistency levels) {
    consistency = levels;
  }

  /**
   * Returns whether this client's requests leave the access statistics of keys unchanged ({@code
   * CLIENT NO-TOUCH}).
   */
  public boolean noTouch() {
    return noTouch;
  }

  public void noTouch(boolean value) {
    noTouch = value;
  }

  /** Returns whether the current requests come from a script that this client started. */
  public boolean inScript() {
    return inScript;
  }

  public void inScript(boolean value) {
    inScript = value;
  }

  /** Returns whether the client is in {@code MONITOR} mode. */
  public boolean isMonitoring() {
    return monitor;
  }

  public void monitor(boolean value) {
    monitor = value;
  }

  /** Returns whether the connection will be closed after its pending replies have been sent. */
  public boolean isClosing() {
    return isClosing;
  }

  /** Closes the connection after its pending replies have been sent. */
  public void close() {
    isClosing = true;
    outbox.close();
  }

  /** Returns the time at which the client connected, in milliseconds since the epoch. */
  public long connectedAtMs() {
    return connectedAtMs;
  }

  public void connectedAt(long nowMs) {
    connectedAtMs = nowMs;
    lastRequestMs = nowMs;
  }

  /** Keeps the client's age and idle time when the wall clock jumps by {@code ms}. */
  public void shiftTimes(long ms) {
    connectedAtMs += ms;
    lastRequestMs += ms;
  }

  /** Returns the time of the client's last request. */
  public long lastRequestMs() {
    return lastRequestMs;
  }

  /** Returns the name of the current or last command, as shown by {@code CLIENT LIST}. */
  public String lastCommand() {
    return lastCommand;
  }

  @SuppressWarnings("ReferenceEquality")
  public void recordRequest(long nowMs, String command) {
    lastRequestMs = nowMs;
    if (lastCommand != command) { // An unnecessary store costs a memory fence with G1.
      lastCommand = command;
    }
  }

  private static final class NullOutbox implements Outbox {
    private final Reply reply = new Reply();

    @Override
    public Reply reply() {
      return reply;
    }

    @Override
    public void wrote() {
      reply.clear();
    }

    @Override
    public void unblocked() {}

    @Override
    public void close() {}
  }
}

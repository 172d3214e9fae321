package dev.trimaran.cache.core.session;

import dev.trimaran.cache.core.reply.Reply;
import org.jspecify.annotations.Nullable;

/**
 * One connection as the commands see it: its number, name, user, protocol and selected database.
 */
public final class Session {

  /** Where a client has connected. */
  public enum Port {
    /** To a node that is in no cluster. */
    ALONE,
    /** To the port on which a cluster looks like one server. */
    PLAIN,
    /** To the port for clients of Redis Cluster. */
    CLUSTER
  }

  private final long id;
  private final ClientState clientState;
  private final Outbox outbox;
  private int database;
  private String name = "";
  private String library = "";
  private String libraryVersion = "";
  private boolean copies;
  private Identity identity = Identity.ANYBODY;
  private boolean authenticated = true;
  private ReplyMode replyMode = ReplyMode.ON;
  private boolean noEvict;
  private Port port = Port.ALONE;
  private @Nullable Consistency consistency;
  private boolean noTouch;
  private boolean inScript;
  private boolean monitor;
  private boolean closing;
  private long sinceMs;
  private long heardMs;
  private String lastCommand = "NULL";

  /** A session without a client; its messages are dropped. */
  public Session(long id) {
    this(id, ClientState.NONE, new Silence());
  }

  public Session(long id, ClientState clientState, Outbox outbox) {
    this.id = id;
    this.clientState = clientState;
    this.outbox = outbox;
  }

  /** The number of the connection, never used for another ({@code CLIENT ID}). */
  public long id() {
    return id;
  }

  public ClientState clientState() {
    return clientState;
  }

  /** Memory held for its requests, those of its transaction too, and its replies. */
  public long heldBytes() {
    return outbox.heldBytes() + clientState.queuedBytes();
  }

  public Outbox outbox() {
    return outbox;
  }

  /** Whether it has subscribed to channels, patterns or shard channels. */
  public boolean listens() {
    return clientState.channels() + clientState.patterns() + clientState.shards() > 0;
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
    this.name = name;
  }

  /** Whether it wants all keys as a file ({@code REPLCONF RDB-ONLY}). */
  public boolean copies() {
    return copies;
  }

  public void copies(boolean is) {
    copies = is;
  }

  /** The client library ({@code CLIENT SETINFO}); empty if unknown. */
  public String library() {
    return library;
  }

  public void library(String name) {
    library = name;
  }

  public String libraryVersion() {
    return libraryVersion;
  }

  public void libraryVersion(String version) {
    libraryVersion = version;
  }

  /** The user as which it acts, once {@link #authenticated}. */
  public Identity identity() {
    return identity;
  }

  public void identity(Identity user) {
    identity = user;
  }

  public boolean authenticated() {
    return authenticated;
  }

  public void authenticated(boolean is) {
    authenticated = is;
    outbox.unauthenticated(!is);
  }

  public ReplyMode replyMode() {
    return replyMode;
  }

  public void replyMode(ReplyMode mode) {
    replyMode = mode;
  }

  /** Whether it is spared when clients are disconnected for memory ({@code CLIENT NO-EVICT}). */
  public boolean noEvict() {
    return noEvict;
  }

  public void noEvict(boolean is) {
    noEvict = is;
  }

  public Port port() {
    return port;
  }

  public void port(Port where) {
    port = where;
  }

  /** The levels that it has asked for; null for those of the configuration. */
  public @Nullable Consistency consistency() {
    return consistency;
  }

  public void consistency(@Nullable Consistency levels) {
    consistency = levels;
  }

  /** Whether its requests do not count as uses of their keys ({@code CLIENT NO-TOUCH}). */
  public boolean noTouch() {
    return noTouch;
  }

  public void noTouch(boolean is) {
    noTouch = is;
  }

  /** Whether its requests come from a script that it has begun. */
  public boolean inScript() {
    return inScript;
  }

  public void inScript(boolean is) {
    inScript = is;
  }

  /** Whether it gets a line for every request ({@code MONITOR}). */
  public boolean monitor() {
    return monitor;
  }

  public void monitor(boolean is) {
    monitor = is;
  }

  /** Whether it is closed once its replies are sent. */
  public boolean closing() {
    return closing;
  }

  /** Closes it once its replies are sent. */
  public void close() {
    closing = true;
    outbox.close();
  }

  /** When it came, in milliseconds since the epoch. */
  public long sinceMs() {
    return sinceMs;
  }

  public void since(long nowMs) {
    sinceMs = nowMs;
    heardMs = nowMs;
  }

  /** When its last request came. */
  public long heardMs() {
    return heardMs;
  }

  /** Its name of a request that is about to be run, as {@code CLIENT LIST} shows it. */
  public String lastCommand() {
    return lastCommand;
  }

  public void heard(long nowMs, String command) {
    heardMs = nowMs;
    lastCommand = command;
  }

  private static final class Silence implements Outbox {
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

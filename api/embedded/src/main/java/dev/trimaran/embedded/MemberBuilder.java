package dev.trimaran.embedded;

import dev.trimaran.base.reflect.ProtobufVersion;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of an {@link EmbeddedMember}. Invalid settings fail with {@link TrimaranException}.
 * This class is not thread-safe.
 */
public final class MemberBuilder {

  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMember.class);
  private static final long MIN_BUDGET_BYTES = 32 << 20;
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SINGLE_NODE_TIMEOUT = Duration.ofMinutes(10);
  private static final int MAX_PORT_ATTEMPTS = 3;

  /** The server settings that an embedded member rejects, with the alternative to each. */
  private static final Map<String, String> UNSUPPORTED =
      Map.of(
          "member.name", "use name(...)",
          "log.level", "configure the loggers trimaran and dev.trimaran in the application",
          "log.format", "configure the application's logging",
          "tls.auto", "create certificates with 'trimaran cert', and use tls(...)",
          "peer.tls-auto", "create certificates with 'trimaran cert', and use tls(...)");

  private final Map<String, String> overrides = new HashMap<>();
  private List<ListedMember> members = List.of();
  private Optional<String> name = Optional.empty();
  private Optional<Path> directory = Optional.empty();
  private Optional<Path> certificates = Optional.empty();
  private Consumer<TrimaranBuilder> clientSettings = client -> {};
  private long budgetBytes = Math.max(MIN_BUDGET_BYTES, Runtime.getRuntime().maxMemory() / 4);
  private boolean isInsecure;
  private boolean hasDashboard;
  private boolean mayBeClient;

  MemberBuilder() {}

  /**
   * Sets the cluster's members, which must be the same on every instance. Each has the form {@code
   * [name=]host[:port]}, and one string may list several with commas. The port is that of the
   * key-value store, 2379 by default; the member's other ports move with it. The default name is
   * the host, followed by {@code -PORT} unless the port is 2379.
   */
  public MemberBuilder members(String... entries) {
    members = ListedMember.parseAll(String.join(",", entries));
    return this;
  }

  /**
   * Sets the directory in which each member keeps its data, in a subdirectory with its name.
   * Without {@link #members}, the result is a single node on the default loopback ports.
   */
  public MemberBuilder directory(Path path) {
    directory = Optional.of(path);
    return this;
  }

  /**
   * Selects this instance's entry of the member list. By default, it is the first entry that has an
   * address of this machine and whose directory no other instance uses.
   */
  public MemberBuilder name(String memberName) {
    require(
        memberName.matches("\\w[\\w.-]*"),
        "'" + memberName + "' is not a valid name",
        "use letters, digits, '.', '_' and '-'");
    name = Optional.of(memberName);
    return this;
  }

  /** Lets an instance that finds no entry for itself run as a client, instead of failing. */
  public MemberBuilder clientIfUnlisted() {
    mayBeClient = true;
    return this;
  }

  /**
   * Requires mutual TLS on all ports, with the files that {@code trimaran cert init} and {@code
   * trimaran cert node NAME HOST} create in a directory. An instance that is only a client presents
   * {@code NAME.crt}, or {@code client.crt} if it has no name.
   */
  public MemberBuilder tls(Path certificateDirectory) {
    certificates = Optional.of(certificateDirectory);
    return this;
  }

  /**
   * Allows addresses other than loopback without TLS. Anyone who can connect can then read and
   * change all data.
   *
   * <p>The dashboard still needs a password, from the setting {@code dashboard.password-file}.
   */
  public MemberBuilder insecure() {
    isInsecure = true;
    return this;
  }

  /**
   * Serves the dashboard, by default on port 7070. The member logs its address.
   *
   * <p>This also changes the default of {@code trace.bytes} from 0 to 2 MiB, so that the member
   * records its Raft activity.
   */
  public MemberBuilder dashboard() {
    hasDashboard = true;
    return this;
  }

  /**
   * Sets the part of the heap from which the member derives its limits, in bytes. It must be at
   * least 32 MiB, and is a quarter of the maximum heap by default. Nothing is allocated in advance.
   *
   * <p>Use the same budget on all members. The budget is not a hard limit: under load, the event
   * store's buffers can reach 128 MiB even with a smaller budget. A burst of large writes can fill
   * the key-value store's quota, but the {@code NOSPACE} alarm ends once a tenth of the quota is
   * free.
   */
  public MemberBuilder memoryBudget(long bytes) {
    long heap = Runtime.getRuntime().maxMemory();
    require(
        bytes >= MIN_BUDGET_BYTES && bytes <= heap,
        "the memory budget of " + bytes + " bytes is out of range",
        "use at least 32 MiB, and at most the heap of " + (heap >> 20) + " MiB");
    budgetBytes = bytes;
    return this;
  }

  /**
   * Sets a server setting by its key in a configuration file, such as {@code cache.copies}. It
   * takes precedence over the values that this builder derives.
   *
   * <p>The member reads no {@code TRIMARAN_} environment variables.
   */
  public MemberBuilder setting(String key, String value) {
    require(
        !UNSUPPORTED.containsKey(key),
        "an embedded member does not support the setting " + key,
        UNSUPPORTED.getOrDefault(key, ""));
    overrides.put(key, Objects.requireNonNull(value, "value"));
    return this;
  }

  /** Adjusts the member's client, for example its namespace, timeout or credentials. */
  public MemberBuilder client(Consumer<TrimaranBuilder> settings) {
    clientSettings = clientSettings.andThen(settings);
    return this;
  }

  /**
   * Starts the member. A single node is ready when this method returns. A member of a larger
   * cluster does not wait for a quorum, so that instances can start one after another; see {@link
   * EmbeddedMember#awaitReady}. If it has not opened its ports after 30 seconds, it continues to
   * start in the background.
   *
   * @throws TrimaranException if a setting is invalid, this instance is not in the list, or a port
   *     or file cannot be opened
   */
  public EmbeddedMember start() {
    ProtobufVersion.check();
    require(
        !isInsecure || certificates.isEmpty(),
        "both tls and insecure are set",
        "remove one of them");
    require(
        members.isEmpty() || directory.isPresent(),
        "the members have no directory",
        "set a directory on a disk that survives restarts");
    require(
        !members.isEmpty() || !mayBeClient,
        "clientIfUnlisted needs a member list",
        "set the members");
    try {
      return directory.isPresent() ? startListed(directory.get()) : startTemporary();
    } catch (IOException e) {
      throw TrimaranException.failed(
          "MEMBER_FAILED",
          "the member cannot start: " + e,
          "check the directory, its permissions and its free space");
    }
  }

  private EmbeddedMember startTemporary() throws IOException {
    require(
        !overrides.containsKey(Port.KV.setting) && !overrides.containsKey("member.data-dir"),
        "a temporary node chooses its own port and directory",
        "set members and directory instead");
    for (int attempt = 1; ; attempt++) {
      ListedMember self = ListedMember.onFreePorts(name.orElse("local"));
      try {
        return start(
            settings(List.of(self)),
            self,
            MemberDirectory.temporary(Path.of(System.getProperty("java.io.tmpdir"))));
      } catch (TrimaranException e) {
        if (attempt == MAX_PORT_ATTEMPTS || !e.code().equals(ServerThread.PORT_IN_USE)) {
          throw e;
        }
      }
    }
  }

  private EmbeddedMember startListed(Path parent) throws IOException {
    ClusterSettings cluster =
        settings(
            members.isEmpty()
                ? ListedMember.parseAll(name.orElse("local") + "=" + ListedMember.LOOPBACK)
                : members);
    List<String> taken = new ArrayList<>();
    for (ListedMember member : cluster.members()) {
      if (name.isPresent() ? name.get().equals(member.name()) : member.isOnThisMachine()) {
        checkAddress(member);
        Optional<MemberDirectory> claimed = MemberDirectory.claim(parent, member.name());
        if (claimed.isPresent()) {
          return start(cluster, member, claimed.get());
        }
        taken.add(member.name());
      }
    }
    require(
        taken.isEmpty() || (mayBeClient && name.isEmpty()),
        "other instances already run " + taken + " in " + parent,
        "stop one of them, or connect this instance as a client");
    require(
        mayBeClient,
        name.orElse("this machine") + " is not in the member list " + cluster,
        "set the name of a listed member, or set clientIfUnlisted");
    LOG.info("this instance has no entry in {}, and runs as a client", cluster);
    return new EmbeddedMember(
        clientBuilder(cluster, name.orElse("")).build(), cluster.uri(""), Optional.empty());
  }

  private void checkAddress(ListedMember self) {
    if (self.isLoopback()) {
      require(
          overrides.containsKey(Port.PEER.setting)
              || members.stream().allMatch(ListedMember::isLoopback),
          self.host()
              + " is a loopback address on this machine, which the other members cannot reach",
          "list the members by their network addresses, or correct the hosts file");
    } else {
      require(
          isInsecure || certificates.isPresent() || overrides.containsKey("peer.tls-cert"),
          "other machines could reach " + self.host() + " without TLS",
          "set tls, or set insecure if the network is trusted");
    }
  }

  private EmbeddedMember start(ClusterSettings cluster, ListedMember self, MemberDirectory data) {
    Runnable cleanup = data::close;
    try {
      data.checkSpace(data.freeBytes());
      Map<String, String> settings = cluster.server(self, data.path(), directory.isEmpty());
      var server = new ServerThread(self.name(), data, budgetBytes);
      TrimaranBuilder client =
          clientBuilder(cluster, self.name()).localMember(server.asLocal(self));
      String uri = cluster.uri(self.name());
      // Any further setting could fail later, or name a port that the application uses at once.
      boolean startsStoreFirst =
          directory.isEmpty() && overrides.isEmpty() && certificates.isEmpty() && !hasDashboard;
      if (startsStoreFirst) {
        server.startStoreFirst(self);
        server.start(settings, uri);
        cleanup = server::close;
      }
      var member = new EmbeddedMember(client.build(), uri, Optional.of(server));
      if (!startsStoreFirst) {
        server.start(
            settings, uri); // Only now, so that an invalid client leaves the cluster alone.
      }
      cleanup = member::close;
      if (cluster.members().size() == 1) {
        if (!server.awaitUsable(SINGLE_NODE_TIMEOUT)) {
          member.awaitReady(Duration.ZERO);
        }
      } else {
        server.awaitOpen(OPEN_TIMEOUT);
      }
      if (hasDashboard) {
        LOG.info(
            "the dashboard of {} listens on {}", self.name(), settings.get(Port.DASHBOARD.setting));
      }
      return member;
    } catch (RuntimeException | Error e) {
      cleanup.run();
      throw e;
    }
  }

  private ClusterSettings settings(List<ListedMember> list) {
    return new ClusterSettings(list, certificates, isInsecure, hasDashboard, Map.copyOf(overrides));
  }

  private TrimaranBuilder clientBuilder(ClusterSettings cluster, String instance) {
    TrimaranBuilder client = cluster.client(instance);
    clientSettings.accept(client);
    return client;
  }

  private static void require(boolean condition, String message, String hint) {
    if (!condition) {
      throw TrimaranException.usage(message, hint);
    }
  }
}

package dev.trimaran.server.config;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.node.model.ScrubPolicy;
import dev.trimaran.server.config.HostPort.Scheme;
import dev.trimaran.server.config.ServerConfig.Role;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts {@link ResolvedSettings} into a validated {@link ServerConfig}. */
public final class ConfigReader {

  /** etcd's default quota, which applies when the quota is set to 0. */
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

  /**
   * The upper bound for {@code --max-request-bytes}. A request must fit comfortably into one
   * segment file of the Raft log.
   */
  private static final long MAX_REQUEST_BYTES = 32 << 20;

  private static final long MAX_ELECTION_MS = 50_000;

  /** The longest allowed retention period in hours, which is about a century. */
  private static final long MAX_RETENTION_HOURS = 876_600;

  private static final Duration DEFAULT_PROGRESS_INTERVAL = Duration.ofMinutes(10);
  private static final Duration MIN_PROGRESS_INTERVAL = Duration.ofMillis(100);
  private static final Set<String> LEVELS = Set.of("debug", "info", "warn", "error");

  /** etcd's log levels above "error", which are treated as "error". */
  private static final Set<String> ABOVE_ERROR = Set.of("dpanic", "panic", "fatal");

  private static final Pattern COUNT = Pattern.compile("\\d{1,18}");

  private final ResolvedSettings settings;
  private final SettingParser parser;

  private ConfigReader(ResolvedSettings settings) {
    this.settings = settings;
    this.parser = new SettingParser(settings);
  }

  /**
   * Parses and validates all settings.
   *
   * @throws ConfigException if a value is invalid
   */
  public static ServerConfig read(ResolvedSettings settings) {
    return new ConfigReader(settings).read();
  }

  /**
   * Returns whether {@code --force-new-cluster} is set. Like etcd, this accepts Go's spellings.
   *
   * @throws ConfigException if the value is invalid
   */
  public static boolean forcesNewCluster(ResolvedSettings settings) {
    return new SettingParser(settings).isOn(Setting.CLUSTER_FORCE_NEW);
  }

  private ServerConfig read() {
    String name = settings.text(Setting.NAME);
    if (name.isEmpty() || name.contains("=") || name.contains(",")) {
      throw settings.error(
          "%s is '%s'; a name must not be empty or contain '=' or ','", Setting.NAME, name);
    }
    HostPort peerListen = parser.singleAddress(Setting.PEER_LISTEN);
    List<MemberSpec> members = members(name, peerListen);
    RingConfigReader rings = new RingConfigReader(settings, parser);
    boolean isVoter = !rings.isNonVoter(name, members);
    List<HostPort> join = join(name, members);
    if (isVoter && !join.isEmpty()) {
      members = withJoiner(members, unlisted(name, peerListen));
    }
    if (isVoter && settings.isGiven(Setting.CLUSTER_INITIAL)) {
      checkMembers(name, members, parser.addresses(Setting.PEER_ADVERTISE));
    }
    ServerConfig.Cluster cluster =
        new ServerConfig.Cluster(
            members, token(), settings.isGiven(Setting.CLUSTER_TOKEN), start(), join);
    SecurityConfig security = new SecurityConfigReader(settings, parser).read();
    Path dataDir = parser.path(Setting.DATA_DIR).orElseGet(() -> Path.of(name + ".trimaran"));
    Optional<ServerConfig.Ring> ring = rings.read(name, isVoter ? members : List.of(), dataDir);
    ServerConfig config =
        new ServerConfig(
            ring.isPresent() ? rolesInRing(isVoter) : roles(),
            new ServerConfig.Member(name, dataDir, peerListen),
            cluster,
            client(security.clients()),
            raft(),
            store(),
            new CacheConfigReader(settings, parser).read(dataDir, ring, security.cache()),
            new EventsConfigReader(settings, parser).read(security.events()),
            log(),
            new InspectionConfigReader(settings, parser).read(security.clients()),
            security);
    new BindRules(settings, parser, config).check();
    if (!cluster.join().isEmpty()) {
      checkJoin(config);
    }
    return config;
  }

  /**
   * Returns the addresses to join. The pods of a StatefulSet share their settings, so a founder
   * ignores a list that consists of itself and other founders.
   */
  private List<HostPort> join(String name, List<MemberSpec> founders) {
    List<HostPort> join = parser.addresses(Setting.CLUSTER_JOIN);
    boolean isFounder =
        !settings.text(Setting.CLUSTER_INITIAL).isEmpty()
            && founders.stream().flatMap(spec -> spec.peers().stream()).toList().containsAll(join)
            && founders.stream()
                .anyMatch(
                    spec -> spec.name().equals(name) && !Collections.disjoint(spec.peers(), join));
    return isFounder ? List.of() : join;
  }

  /** Adds a joining node that the founders do not include. It may reuse a founder's address. */
  private static List<MemberSpec> withJoiner(List<MemberSpec> founders, MemberSpec self) {
    if (founders.stream().anyMatch(spec -> spec.name().equals(self.name()))) {
      return founders;
    }
    return Stream.concat(
            founders.stream().filter(spec -> Collections.disjoint(spec.peers(), self.peers())),
            Stream.of(self))
        .toList();
  }

  private MemberSpec unlisted(String name, HostPort peerListen) {
    List<HostPort> advertised = parser.addresses(Setting.PEER_ADVERTISE);
    return new MemberSpec(name, advertised.isEmpty() ? List.of(peerListen) : advertised);
  }

  private void checkJoin(ServerConfig config) {
    String join = settings.sourceName(Setting.CLUSTER_JOIN);
    if (!config.runsRaftGroup()) {
      throw new ConfigException(
          ("%s is set, but this node runs no Raft group and cannot be a member. Add kv or events to"
                  + " --roles, or run the cache with --cache-shards and without --cache-seeds")
              .formatted(join));
    }
    if (!settings.isGiven(Setting.NAME)) {
      throw new ConfigException(
          "%s is set, but this node has no name; set --name to the name given to 'trimaran member add'"
              .formatted(join));
    }
    HostPort own = config.selfSpec().peers().getFirst();
    if (own.isWildcard() || own.port() == 0) {
      throw new ConfigException(
          ("%s is set, but other members cannot connect to %s; set --advertise-peer to the address"
                  + " given to 'trimaran member add'")
              .formatted(join, own));
    }
    for (HostPort address : config.cluster().join()) {
      if (address.isWildcard() || address.port() == 0) {
        throw new ConfigException(
            "%s contains %s, which cannot be connected to; give the peer address of a running member"
                .formatted(join, address));
      }
    }
    if (config.otherPeers().isEmpty()) {
      throw new ConfigException(
          "%s lists only this node's own address, %s; give the peer address of a running member"
              .formatted(join, own));
    }
  }

  /**
   * Returns the roles of this node when it is part of a sharded cache cluster. A node that joins
   * through {@code --cache-seeds} is a non-voter. It runs no Raft group, so its only possible role
   * is the cache.
   */
  private Set<Role> rolesInRing(boolean isVoter) {
    Set<Role> roles = isVoter || settings.isGiven(Setting.ROLES) ? roles() : Set.of(Role.CACHE);
    if (!isVoter && !roles.equals(Set.of(Role.CACHE))) {
      throw settings.error(
          "%s is '%s', but a node that joins through %s can run only the cache;"
              + " use --roles cache, or make the node a member: list it in %s of a new cluster,"
              + " or run 'trimaran member add' and start it with --join instead of seeds",
          Setting.ROLES,
          settings.text(Setting.ROLES),
          Setting.CACHE_SEEDS,
          Setting.CLUSTER_INITIAL);
    }
    if (!roles.contains(Role.CACHE)) {
      throw settings.error(
          "%s is set, but this node does not run the cache; add cache to %s",
          Setting.CACHE_SHARDS, Setting.ROLES);
    }
    return roles;
  }

  private Set<Role> roles() {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String part : settings.text(Setting.ROLES).split(",")) {
      switch (part.strip().toLowerCase(Locale.ROOT)) {
        case "kv" -> roles.add(Role.KV);
        case "cache" -> roles.add(Role.CACHE);
        case "events" -> roles.add(Role.EVENTS);
        default ->
            throw settings.invalid(
                Setting.ROLES, "expected a comma-separated list of kv, events and cache");
      }
    }
    return roles;
  }

  private List<MemberSpec> members(String name, HostPort peerListen) {
    String text = settings.text(Setting.CLUSTER_INITIAL);
    if (text.isEmpty()) {
      return List.of(unlisted(name, peerListen));
    }
    Map<String, List<HostPort>> members = new LinkedHashMap<>();
    for (String part : text.split(",")) {
      int equals = part.indexOf('=');
      if (equals <= 0) {
        throw settings.error(
            "%s contains '%s'; expected name=host:port for each member",
            Setting.CLUSTER_INITIAL, part);
      }
      members
          .computeIfAbsent(part.substring(0, equals).strip(), _ -> new ArrayList<>())
          .add(
              HostPort.parse(
                  settings.sourceName(Setting.CLUSTER_INITIAL), part.substring(equals + 1)));
    }
    return members.entrySet().stream().map(e -> new MemberSpec(e.getKey(), e.getValue())).toList();
  }

  private void checkMembers(String name, List<MemberSpec> specs, List<HostPort> advertised) {
    String cluster = settings.sourceName(Setting.CLUSTER_INITIAL);
    MemberSpec self =
        specs.stream()
            .filter(m -> m.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                settings.error(
                    "%s does not list this node, '%s'; add %s=host:port, or set %s to one of %s."
                        + " A new member of a running cluster needs --join instead",
                    cluster,
                    name,
                    name,
                    Setting.NAME,
                    specs.stream().map(MemberSpec::name).toList()));
    List<HostPort> all = specs.stream().flatMap(m -> m.peers().stream()).toList();
    if (Set.copyOf(all).size() != all.size()) {
      throw new ConfigException("%s gives two members the same address".formatted(cluster));
    }
    if (!advertised.isEmpty() && !Set.copyOf(advertised).equals(Set.copyOf(self.peers()))) {
      throw settings.error(
          "%s lists %s for this node, but %s is %s; use the same addresses in both",
          cluster, self.peers(), Setting.PEER_ADVERTISE, advertised);
    }
  }

  private String token() {
    String token = settings.text(Setting.CLUSTER_TOKEN);
    if (token.isEmpty()) {
      throw settings.error("%s is empty", Setting.CLUSTER_TOKEN);
    }
    return token;
  }

  private ServerConfig.Start start() {
    return switch (parser.oneOf(Setting.CLUSTER_STATE, Set.of("new", "existing", "rejoin"))) {
      case "existing" -> ServerConfig.Start.EXISTING;
      case "rejoin" -> ServerConfig.Start.REJOIN;
      default -> ServerConfig.Start.NEW;
    };
  }

  private ServerConfig.Client client(Optional<TlsConfig> tls) {
    List<HostPort> given = parser.addresses(Setting.CLIENT_LISTEN);
    List<HostPort> listen = mergeSchemes(given, tls.isPresent());
    if (listen.isEmpty()) {
      throw settings.error("%s is empty", Setting.CLIENT_LISTEN);
    }
    List<HostPort> advertise = parser.addresses(Setting.CLIENT_ADVERTISE);
    List<HostPort> metrics =
        mergeSchemes(parser.addresses(Setting.METRICS_LISTEN), tls.isPresent());
    if (metrics.size() > 1) {
      throw settings.error(
          "%s lists several addresses; only one is supported", Setting.METRICS_LISTEN);
    }
    return new ServerConfig.Client(
        listen,
        (advertise.isEmpty() ? given : advertise)
            .stream().map(address -> withAdvertisedScheme(address, listen, tls)).toList(),
        metrics.stream().findFirst(),
        (int) parser.number(Setting.CLIENT_MAX_REQUEST_BYTES, 1, MAX_REQUEST_BYTES),
        (int) parser.number(Setting.CLIENT_MAX_TXN_OPS, 1, Integer.MAX_VALUE),
        (int)
            Math.min(
                parser.number(Setting.CLIENT_MAX_CONCURRENT_STREAMS, 1, 0xffff_ffffL),
                Integer.MAX_VALUE),
        progressInterval(),
        settings.isGiven(Setting.CLIENT_LISTEN),
        etcdVersion());
  }

  /** Turns an address that is listed once for clear text and once for TLS into one for both. */
  private static List<HostPort> mergeSchemes(List<HostPort> addresses, boolean hasTls) {
    List<HostPort> merged = new ArrayList<>();
    for (HostPort address : addresses) {
      int earlier = address.port() == 0 ? -1 : merged.indexOf(address);
      if (earlier < 0) {
        merged.add(address);
      } else if (hasTls && isClear(merged.get(earlier)) != isClear(address)) {
        merged.set(earlier, address.with(Scheme.BOTH));
      }
    }
    return merged;
  }

  private static boolean isClear(HostPort address) {
    return address.scheme() == Scheme.HTTP;
  }

  /**
   * Gives an advertised address without a scheme the scheme of the listener with the same port, or
   * of any listener if the port is translated. While TLS is optional the scheme remains http, since
   * clients that take their endpoints from the member list may have no CA yet.
   */
  private static HostPort withAdvertisedScheme(
      HostPort address, List<HostPort> listen, Optional<TlsConfig> tls) {
    if (address.scheme() != Scheme.NONE || tls.isEmpty()) {
      return address;
    }
    List<HostPort> same = listen.stream().filter(each -> each.equals(address)).toList();
    if (same.isEmpty()) {
      same = listen.stream().filter(each -> each.port() == address.port()).toList();
    }
    boolean isSecure =
        !tls.get().isOptional()
            && !(same.isEmpty() ? listen : same).stream().allMatch(ConfigReader::isClear);
    return address.with(isSecure ? Scheme.HTTPS : Scheme.HTTP);
  }

  private Optional<String> etcdVersion() {
    String text = settings.text(Setting.CLIENT_ETCD_VERSION);
    if (!text.isEmpty() && !text.matches("\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}")) {
      throw settings.error(
          "%s is '%s'; expected three numbers, such as 3.4.23", Setting.CLIENT_ETCD_VERSION, text);
    }
    return Optional.of(text).filter(version -> !version.isEmpty());
  }

  /**
   * Reads the interval between watch progress notifications. As in etcd, 0 selects the default, and
   * a value below {@link #MIN_PROGRESS_INTERVAL} is raised to that minimum.
   */
  private Duration progressInterval() {
    Duration interval = parser.duration(Setting.CLIENT_WATCH_PROGRESS_INTERVAL);
    if (interval.isZero()) {
      return DEFAULT_PROGRESS_INTERVAL;
    }
    return interval.compareTo(MIN_PROGRESS_INTERVAL) < 0 ? MIN_PROGRESS_INTERVAL : interval;
  }

  private ServerConfig.Raft raft() {
    long heartbeat = parser.number(Setting.RAFT_HEARTBEAT_MS, 1, MAX_ELECTION_MS);
    long election = parser.number(Setting.RAFT_ELECTION_MS, 1, MAX_ELECTION_MS);
    if (election < 5 * heartbeat) {
      throw new ConfigException(
          String.format(
              Locale.ROOT,
              "%s is %d ms, which is less than five heartbeat intervals of %d ms; raise it, or"
                  + " lower %s",
              settings.sourceName(Setting.RAFT_ELECTION_MS),
              election,
              heartbeat,
              settings.sourceName(Setting.RAFT_HEARTBEAT_MS)));
    }
    return new ServerConfig.Raft(
        Duration.ofMillis(heartbeat),
        Duration.ofMillis(election),
        (int) parser.number(Setting.RAFT_SNAPSHOT_COUNT, 1, Integer.MAX_VALUE),
        scrub(),
        consensus());
  }

  private ScrubPolicy scrub() {
    long bytesPerSecond = parser.bytes(Setting.RAFT_SCRUB_RATE);
    if (bytesPerSecond == 0) {
      throw new ConfigException(
          settings.sourceName(Setting.RAFT_SCRUB_RATE)
              + " must be above 0; to turn the scrub off, use --scrub-interval 0");
    }
    return new ScrubPolicy(parser.duration(Setting.RAFT_SCRUB_INTERVAL), bytesPerSecond);
  }

  private Optional<ServerConfig.Consensus> consensus() {
    List<Path> path =
        Arrays.stream(settings.text(Setting.RAFT_CONSENSUS_PATH).split(File.pathSeparator))
            .filter(place -> !place.isEmpty())
            .map(HomePaths::of)
            .toList();
    return Optional.of(settings.text(Setting.RAFT_CONSENSUS))
        .filter(name -> !name.isEmpty())
        .map(name -> new ServerConfig.Consensus(name, path));
  }

  private ServerConfig.Store store() {
    long quota = parser.number(Setting.STORE_QUOTA_BYTES, -1, Long.MAX_VALUE);
    if (quota < 0) {
      return new ServerConfig.Store(Long.MAX_VALUE, retention());
    }
    return new ServerConfig.Store(quota == 0 ? DEFAULT_QUOTA_BYTES : quota, retention());
  }

  /**
   * Reads how much history to keep. As in etcd, a number without a unit is a count of revisions if
   * the compaction mode is "revision", and a number of hours if the mode is "periodic".
   */
  private HistoryRetention retention() {
    String mode =
        parser.oneOf(Setting.STORE_AUTO_COMPACTION_MODE, Set.of("periodic", "revision", "bounded"));
    Setting setting = Setting.STORE_AUTO_COMPACTION_RETENTION;
    if (settings.dialect() != Dialect.ETCD
        && !settings.isGiven(setting)
        && !settings.isGiven(Setting.STORE_AUTO_COMPACTION_MODE)) {
      return new HistoryRetention.ClusterDefault();
    }
    if (mode.equals("revision")) {
      long count = parser.number(setting, 0, Long.MAX_VALUE);
      return count == 0 ? new HistoryRetention.All() : new HistoryRetention.Revisions(count);
    }
    Duration period =
        COUNT.matcher(settings.text(setting)).matches()
            ? Duration.ofHours(parser.number(setting, 0, MAX_RETENTION_HOURS))
            : parser.duration(setting);
    if (mode.equals("bounded")) {
      return period.isZero()
          ? new HistoryRetention.WithinQuota()
          : new HistoryRetention.Bounded(new HistoryRetention.Period(period));
    }
    return period.isZero() ? new HistoryRetention.All() : new HistoryRetention.Period(period);
  }

  private ServerConfig.Log log() {
    String level = settings.text(Setting.LOG_LEVEL).toLowerCase(Locale.ROOT);
    return new ServerConfig.Log(
        ABOVE_ERROR.contains(level) ? "error" : parser.oneOf(Setting.LOG_LEVEL, LEVELS),
        parser.oneOf(Setting.LOG_FORMAT, Set.of("text", "console", "json")).equals("json"));
  }
}

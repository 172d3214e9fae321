package dev.trimaran.server.config;

import java.util.LinkedHashMap;
import java.util.Map;

/** Renders the {@code --help} text of a {@link Dialect}. */
public final class Usage {
  private static final int LINE_WIDTH = 80;
  private static final String INDENT = "      ";

  private static final String TRIMARAN_INTRODUCTION =
      """
      Runs one node in the foreground. The node can serve a key-value store (etcd API),
      an event store (KurrentDB protocol) and a cache (Redis protocol).

      Examples:
        # A single node that runs all three systems
        trimaran server --roles kv,events,cache --data-dir data

        # The first member of a three-node key-value store on this machine
        trimaran server --name n1 --listen-peer 127.0.0.1:2380 --initial-cluster \\
          n1=127.0.0.1:2380,n2=127.0.0.1:2390,n3=127.0.0.1:2400

      Write addresses as host:port, and durations as 500ms, 10s or 1h30m. Sizes are in
      bytes. The size settings of the cache, the event store and the trace also accept
      a unit, as in 512mb. Flags take precedence over environment variables, which
      take precedence over the configuration file.
      """;

  private static final String ETCD_INTRODUCTION =
      """
      Runs one node of the key-value store in the foreground, with etcd's flags and
      defaults. Other flags of etcd 3.4 to 3.6 are ignored with a warning if they only
      tune etcd, and are rejected if they enable an unsupported feature such as
      discovery. Flags may have one or two dashes, and empty variables are ignored.

      As in etcd, only an https:// URL enables TLS, and the node listens on any
      address, with only a warning if the traffic is unencrypted. It also logs etcd's
      lines 'published ...' and 'ready to serve client requests'.

      Differences from etcd:
      - The system's CAs never identify a client or a peer, so --client-cert-auth
        needs --trusted-ca-file, and --peer-cert-file needs --peer-trusted-ca-file.
      - A peer's source address is not compared with its certificate.
      - A mix of http:// and https:// peers needs --peer-tls-mode optional and a
        certificate on every member.
      - The node listens on one peer URL. A longer list must contain the first
        advertised URL, and the others are ignored with a warning.
      - URLs of Unix sockets are rejected.

      Example:
        trimaran etcd --data-dir data --listen-client-urls http://127.0.0.1:2379

      Flags take precedence over environment variables.
      """;

  private Usage() {}

  /** Returns the help text, which lists all flags by topic, with their defaults. */
  public static String of(Dialect dialect) {
    boolean isTrimaran = dialect == Dialect.TRIMARAN;
    Map<String, StringBuilder> sections = new LinkedHashMap<>();
    StringBuilder general = new StringBuilder();
    sections.put("General", general);
    dialect
        .flags()
        .forEach((flag, meaning) -> {
          switch (meaning) {
            case FlagKind.SettingFlag(Setting setting) ->
                sections
                    .computeIfAbsent(heading(setting), _ -> new StringBuilder())
                    .append(entry(flag, describe(dialect, flag, setting)));
            case FlagKind.Translated translated ->
                sections
                    .computeIfAbsent(heading(translated.topic()), _ -> new StringBuilder())
                    .append(entry(flag, translated.description()));
            case FlagKind.ConfigFileFlag _ ->
                general.append(
                    entry(
                        flag,
                        "Configuration file to read. The format is TOML, or JSON if the file name"
                            + " ends in .json."));
            case FlagKind.Ignored _ -> {}
            case FlagKind.Unsupported _ -> {}
          }
        });
    general.append(
        entry("print-config", "Prints the value and source of every setting, and exits."));
    RestoreOptions.HELP.forEach(flag -> general.append(entry(flag.getKey(), flag.getValue())));
    if (isTrimaran) {
      general.append(
          entry(
              "restore-events",
              "Restores the event store from the backup in the given directory, and exits. The data"
                  + " directory must be empty."));
      general.append(
          entry(
              "recover",
              "Reports what would be lost if this stopped node became the only member of its"
                  + " cluster, and exits. Use it after a majority of the members is lost for good."
                  + " It also accepts --bump-revision."));
      general.append(entry("yes", "Makes --recover carry out the recovery after the report."));
      general.append(
          entry(
              "health-check",
              "Sends an HTTP request to the given URL instead of starting a node. Exits with code 0"
                  + " if the request succeeds, and with code 1 otherwise. For an https URL, add"
                  + " --tls-ca FILE or --tls-skip-verify, and --tls-cert FILE and --tls-key FILE if"
                  + " the node requires a client certificate."));
    }
    StringBuilder text = new StringBuilder();
    text.append("Usage: ").append(dialect.command()).append(" [--flag value]...\n\n");
    text.append(isTrimaran ? TRIMARAN_INTRODUCTION : ETCD_INTRODUCTION);
    text.append("\nEvery setting has an environment variable, such as ")
        .append(Setting.variable(dialect.variablePrefix(), "data-dir"))
        .append(" for\n--data-dir.\n")
        .append("To set the heap size, use TRIMARAN_JAVA_OPTS=-Xmx512m.\n");
    sections.forEach(
        (heading, entries) -> text.append('\n').append(heading).append(":\n").append(entries));
    return text.toString();
  }

  private static String heading(Setting setting) {
    if (setting.key().startsWith("peer.tls-")) {
      return "TLS between nodes";
    }
    return switch (setting.key().substring(0, setting.key().indexOf('.'))) {
      case "server", "member", "security" -> "Node";
      case "peer", "cluster", "raft" -> "Cluster membership and Raft";
      case "tls" -> "TLS";
      case "client", "store", "auth" -> "Key-value store";
      case "cache" -> setting.compareTo(Setting.CACHE_SHARDS) < 0 ? "Cache" : "Cache cluster";
      case "events" -> "Event store";
      default -> "Monitoring and fault injection";
    };
  }

  private static String describe(Dialect dialect, String flag, Setting setting) {
    if (!flag.equals(dialect.flagOf(setting))) {
      return "Alias of --" + dialect.flagOf(setting) + ".";
    }
    String description = setting.description();
    if (setting.isSecret()) {
      return "%s Set it with %s or in the configuration file; it is rejected on the command line."
          .formatted(description, Setting.variable(dialect.variablePrefix(), setting.flag()));
    }
    String value = dialect.defaultValue(setting);
    return description.contains("Default: ")
        ? description
        : description + " Default: " + (value.isEmpty() ? "none" : value) + ".";
  }

  /** Formats a flag and its description, wrapped to the width of a terminal. */
  private static String entry(String flag, String description) {
    StringBuilder text = new StringBuilder("  --").append(flag);
    int column = LINE_WIDTH;
    for (String word : description.split("(?<!Default:) ", -1)) {
      boolean wraps = column + 1 + word.length() > LINE_WIDTH;
      text.append(wraps ? "\n" + INDENT : " ").append(word);
      column = (wraps ? INDENT.length() : column + 1) + word.length();
    }
    return text.append('\n').toString();
  }
}

package dev.trimaran.cli;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.client.failure.TrimaranException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Suggests a subcommand when the user misspells one or types the equivalent command of another
 * tool, such as etcdctl.
 */
final class Subcommands {

  /** The subcommands that the {@code trimaran} launcher script runs as separate programs. */
  static final List<String> LAUNCHER_COMMANDS =
      List.of("server", "etcd", "trace", "learn", "bench", "chaos", "package", "train");

  /** Each line lists a subcommand, followed by its synonyms in other tools and in the manual. */
  private static final String SYNONYMS =
      """
      up start launch boot run create init cluster deploy restart
      down stop shutdown halt quit exit destroy teardown kill restart
      ps nodes processes ls list
      logs log
      status health healthcheck ping endpoint state stats info leader top cluster dashboard ui
      fault faults kill pause resume partition cut heal inject break
      server serve run node daemon agent
      bench benchmark benchmarks perf
      learn course tutorial
      demo try quickstart example dashboard ui
      completion completions autocomplete
      kv key keys etcdctl store
      cache redis valkey redis-cli
      ring shard shards slots
      stream streams event events eventstore es esdb kurrent kurrentdb
      sub subs subscription subscriptions group groups consumer consumers
      proj projection projections read-model read-models
      member members
      user users account accounts
      password passwd reset-password
      cert certs certificate certificates tls ssl pki
      rotate-ca rotate
      lease leases
      get read range show cat fetch list ls scan keys
      put set write create add insert update
      set put write create add insert update setex
      del delete rm remove unlink erase
      delete del rm remove drop destroy
      remove del delete rm leave decommission forget
      revoke del delete rm remove
      reset del delete rm remove drop clear
      watch tail follow subscribe monitor
      tail watch follow subscribe
      txn transaction tx multi cas
      compact compaction
      grant create new add
      timetolive ttl info show get
      keep-alive keepalive renew refresh
      list ls show status info
      scan keys list ls
      info stats status describe show metadata
      explain info describe show status
      show status info list ls nodes
      lookup get find locate keyslot
      do exec run call command cli
      append add put write publish emit send produce create
      read get cat range
      create add new
      add join
      parked dead-letters dlq
      replay retry
      run start
      scavenge compact gc vacuum
      backup dump export snapshot
      restore recover
      import migrate migration mirror make-mirror replicate sync copy
      export dump save bgsave backup
      verify check
      forget erase shred
      """;

  /** Subcommands of etcdctl that the CLI does not have. */
  private static final Set<String> ETCDCTL_COMMANDS =
      Set.of("alarm", "defrag", "elect", "lock", "move-leader");

  private Subcommands() {}

  /**
   * Returns the error for a word that is not a subcommand.
   *
   * @param path the subcommands that precede the word
   * @param subcommands the subcommands that are valid at this position
   */
  static TrimaranException unknownSubcommandError(
      List<String> path, String word, List<Subcommand> subcommands) {
    String command = String.join(" ", Stream.concat(Stream.of("trimaran"), path.stream()).toList());
    List<String> names = new ArrayList<>(subcommands.stream().map(Subcommand::name).toList());
    if (path.isEmpty()) {
      names.addAll(LAUNCHER_COMMANDS);
    }
    String lower = word.toLowerCase(Locale.ROOT);
    List<String> suggestions =
        new ArrayList<>(names.stream().filter(name -> isSynonym(lower, name)).toList());
    suggestions.addAll(matchingChildren(subcommands, lower::equals));
    if (suggestions.isEmpty()) {
      suggestions.addAll(names.stream().filter(name -> isMisspelling(lower, name)).toList());
    }
    if (suggestions.isEmpty()) {
      suggestions.addAll(matchingChildren(subcommands, name -> isSynonym(lower, name)));
    }
    String advice =
        suggestions.isEmpty() ? "" : "did you mean " + String.join(" or ", suggestions) + "? ";
    if (ETCDCTL_COMMANDS.contains(lower) && (path.isEmpty() || path.equals(List.of("kv")))) {
      advice = "for the key-value store, use etcdctl " + lower + "; " + advice;
    } else if (path.equals(List.of("cache"))) {
      advice += "trimaran cache do " + word + " ... sends any Redis command; ";
    }
    return TrimaranException.usage(
        "'" + word + "' is not a subcommand of " + command, advice + command + " --help");
  }

  /** Returns the children of the given subcommands whose names match, each as "parent child". */
  private static List<String> matchingChildren(
      List<Subcommand> subcommands, Predicate<String> matches) {
    return subcommands.stream()
        .flatMap(subcommand ->
            subcommand.subcommands().stream()
                .map(Subcommand::name)
                .filter(matches)
                .map(name -> subcommand.name() + " " + name))
        .toList();
  }

  private static boolean isSynonym(String word, String name) {
    return word.equals(name)
        || SYNONYMS
            .lines()
            .map(line -> List.of(line.split(" ")))
            .anyMatch(line -> line.getFirst().equals(name) && line.contains(word));
  }

  /**
   * Returns whether the word abbreviates or extends the name, or differs from it by one added,
   * dropped, changed or transposed letter.
   */
  static boolean isMisspelling(String word, String name) {
    int commonLength = Arrays.mismatch(word.toCharArray(), name.toCharArray());
    if (commonLength < 0 || commonLength == word.length() || commonLength == name.length()) {
      return word.length() > 1;
    }
    String typed = word.substring(commonLength);
    String expected = name.substring(commonLength);
    boolean isSwap =
        typed.length() > 1
            && expected.equals(typed.substring(1, 2) + typed.charAt(0) + typed.substring(2));
    return isSwap
        || typed.substring(1).equals(expected)
        || typed.equals(expected.substring(1))
        || typed.substring(1).equals(expected.substring(1));
  }
}

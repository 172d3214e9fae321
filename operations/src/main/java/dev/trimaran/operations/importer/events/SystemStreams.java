package dev.trimaran.operations.importer.events;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which of the source's streams an import copies. */
final class SystemStreams {

  private static final String METADATA = "$$";

  /** Streams that hold the source's own state, or links that Trimaran computes from its index. */
  private static final Set<String> INTERNAL =
      Set.of(
          "$streams",
          "$streams-created",
          "$event-types",
          "$et",
          "$users",
          "$users-password-notifications",
          "$scavenges",
          "$scavengePoints",
          "$epoch-information",
          "$persistentSubscriptionConfig",
          "$authorization-policy-settings",
          "$policies",
          ProgressMarker.STREAM);

  private static final List<String> INTERNAL_PREFIXES =
      List.of(
          "$ce-",
          "$et-",
          "$bc-",
          "$category-",
          "$idx-",
          "$mem-",
          "$stats-",
          "$scavenges-",
          "$user-",
          "$projections-",
          "$persistentsubscription-",
          "$connectors");

  private static final Set<String> DEFAULT_USERS = Set.of("$user-admin", "$user-ops");

  private SystemStreams() {}

  /** Returns whether a stream is copied. A metadata stream is copied if its stream is copied. */
  static boolean isCopied(String stream) {
    if (!stream.startsWith("$")) {
      return true;
    }
    String name = stream.startsWith(METADATA) ? stream.substring(METADATA.length()) : stream;
    return !INTERNAL.contains(name) && INTERNAL_PREFIXES.stream().noneMatch(name::startsWith);
  }

  /** Returns whether Trimaran computes a stream from its index, under different revisions. */
  static boolean isLinkStream(String stream) {
    return stream.startsWith("$ce-") || stream.startsWith("$et-") || stream.equals("$streams");
  }

  /** If the source derives categories by another rule than Trimaran's, returns the reason. */
  static Optional<String> lostCategories(StoreClient source) {
    return source
        .last("$projections-$by_category")
        .map(
            event -> StoredJson.text(StoredJson.of(event), "query").replaceAll("\\s+", " ").strip())
        .filter(rule -> !rule.isEmpty() && !rule.equalsIgnoreCase("first -"))
        .map(rule ->
            "its rule is '" + rule + "', but Trimaran's categories always end at the first dash");
  }

  /** If a stream defines a user that the target does not have by default, returns the name. */
  static Optional<String> user(String stream) {
    return stream.startsWith("$user-") && !DEFAULT_USERS.contains(stream)
        ? Optional.of(stream.substring("$user-".length()))
        : Optional.empty();
  }

  /** If an event that is not copied defines something that a user created, returns its name. */
  static Optional<String> lostDefinition(LogEvent event) {
    String stream = event.stream();
    String suffix = stream.substring(stream.indexOf('-') + 1);
    if (stream.startsWith("$projections-")
        && !suffix.startsWith("$")
        && event.content().getEvent().getType().equals("$ProjectionUpdated")) {
      return Optional.of("the projection " + suffix);
    }
    if (stream.equals("$authorization-policy-settings")) {
      return Optional.of("the authorization policy in " + stream);
    }
    return stream.startsWith("$connectors/") && stream.indexOf('/') == stream.lastIndexOf('/')
        ? Optional.of("the connector " + stream.substring(stream.indexOf('/') + 1))
        : Optional.empty();
  }
}

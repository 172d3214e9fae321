package dev.trimaran.operations.importer.events;

import static dev.trimaran.operations.importer.events.StoredJson.field;
import static dev.trimaran.operations.importer.events.StoredJson.text;

import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The stored definition of a persistent subscription, which holds what the protocol does not
 * report. KurrentDB and Trimaran both keep all definitions in the last event of one stream, in
 * different JSON formats.
 */
record GroupConfig(JsonNode entry) {

  private static final String STREAM = "$persistentSubscriptionConfig";

  /** Reads the definitions of all groups. */
  static JsonNode readAll(StoreClient store) {
    return store
        .last(STREAM)
        .map(event -> field(StoredJson.of(event), "entries"))
        .orElse(MissingNode.getInstance());
  }

  static Optional<GroupConfig> find(JsonNode entries, SubscriptionInfo group) {
    return entries
        .valueStream()
        .filter(entry ->
            text(entry, "stream").equals(group.getEventSource())
                && text(entry, "group").equals(group.getGroupName()))
        .findFirst()
        .map(GroupConfig::new);
  }

  /** Returns where a Trimaran group started, as an index from 0. KurrentDB does not store this. */
  OptionalLong resolvedStart() {
    return entry.has("start")
        ? OptionalLong.of(entry.path("start").asLong())
        : OptionalLong.empty();
  }

  /** Adds the group's filter to the options. Returns false if the filter has an unknown form. */
  boolean addFilter(CreateReq.AllOptions.Builder options) {
    JsonNode filter = field(entry, "filter");
    if (!filter.isObject()) {
      options.setNoFilter(StoreClient.EMPTY);
      return true;
    }
    var expression = CreateReq.AllOptions.FilterOptions.Expression.newBuilder();
    switch (text(filter, "type")) {
      case "regex" -> expression.setRegex(text(filter, "data"));
      case "prefix" ->
          Arrays.stream(text(filter, "data").split(",", -1))
              .filter(prefix -> !prefix.isEmpty())
              .forEach(expression::addPrefix);
      default -> {
        expression.setRegex(text(filter, "regex"));
        filter.path("prefixes").forEach(prefix -> expression.addPrefix(prefix.asString()));
      }
    }
    var result =
        options.getFilterBuilder().setCount(StoreClient.EMPTY).setCheckpointIntervalMultiplier(1);
    switch (text(filter, "context") + text(filter, "of")) {
      case "streamid", "STREAM" -> result.setStreamIdentifier(expression);
      case "eventtype", "TYPE" -> result.setEventType(expression);
      default -> {
        return false;
      }
    }
    return !expression.getRegex().isEmpty()
        || expression.getPrefixCount() > 0
        || filter.has("prefixes");
  }
}

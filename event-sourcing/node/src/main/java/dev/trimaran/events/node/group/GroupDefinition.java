package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupSettings;

/**
 * The definition of a consumer group.
 *
 * @param settings the settings. Their {@code start} is always an actual revision or position, even
 *     if the client asked to start at the end
 * @param startFrom the start that the client requested, in KurrentDB's text format: a revision, or
 *     {@code C:<commit position>/P:<prepare position>} for {@code $all}. The number -1 means the
 *     end of the stream
 * @param filter the event filter, used only by groups on {@code $all}
 */
public record GroupDefinition(
    GroupKey key, GroupSettings settings, String startFrom, GroupFilter filter) {}

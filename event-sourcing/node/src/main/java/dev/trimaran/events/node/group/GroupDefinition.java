package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupSettings;

/**
 * The definition of a consumer group.
 *
 * @param settings the settings, in which {@code start} is the resolved start revision or position
 * @param startFrom the start as the client specified it; {@code -1} or {@code C:-1/P:-1} means the
 *     end
 * @param filter the event filter, used only by groups on {@code $all}
 */
public record GroupDefinition(
    GroupKey key, GroupSettings settings, String startFrom, GroupFilter filter) {}

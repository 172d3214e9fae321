package dev.trimaran.events.toolkit.serialization;

import tools.jackson.databind.node.ObjectNode;

/**
 * An event's JSON together with its type and version. An upcaster, which converts old events to a
 * newer version, receives and returns events in this form.
 *
 * @param type the event type name
 * @param version the schema version of the type, starting at 1; it is incremented when old data no
 *     longer fits the record
 * @param data the event's JSON
 */
public record VersionedEvent(String type, int version, ObjectNode data) {}

package dev.trimaran.client.api;

import java.util.Optional;

/**
 * A change to one entry of a map.
 *
 * @param key the key of the entry
 * @param value the new value, or empty if the entry was removed
 * @param revision the store's revision of the change, which never decreases within a watch. For a
 *     removal that was found by listing the map again, it is the revision of the listing. An entry
 *     that a restore has reverted has the revision of the previous change
 */
public record MapChange<K, V>(K key, Optional<V> value, long revision) {}

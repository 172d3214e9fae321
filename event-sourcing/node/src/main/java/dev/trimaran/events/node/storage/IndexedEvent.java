package dev.trimaran.events.node.storage;

import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.index.IndexTerm;
import java.util.List;

/** The data that the index stores for an event. */
record IndexedEvent(EventLocation location, long created, long streamHash, List<IndexTerm> terms) {}

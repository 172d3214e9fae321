package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.kv.mvcc.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a key listing.
 *
 * @param versions the current versions of the matching keys, in key order
 * @param next the inclusive lower bound of the next page, or null if this is the last page
 */
public record KeyPage(List<Version> versions, byte @Nullable [] next) {}

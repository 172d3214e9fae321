/**
 * A set of byte strings (members) ordered by score. Members with equal scores are ordered by their
 * bytes. The implementation is a B+ tree whose inner nodes count the elements below them, so that
 * members can be found by rank. An additional hash table maps each member to its score.
 *
 * <pre>
 *   RankedMembers -- PackedTable: member to score
 *        |
 *      Inner: for each child, its first score and member, and its element count
 *      /   \
 *   Leaf = Leaf: scores | packed members
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.ranked;

import org.jspecify.annotations.NullMarked;

/**
 * Byte strings ordered by score, with ties ordered by their bytes. The implementation is a counted
 * B+ tree with packed leaves, plus a hash table from member to score.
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

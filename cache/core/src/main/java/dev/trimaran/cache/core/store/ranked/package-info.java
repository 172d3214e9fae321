/**
 * A set of byte strings (members) ordered by score. Members with equal scores are ordered by their
 * bytes. The implementation is a B+ tree. Each inner node records how many members each of its
 * subtrees contains, so that a member can be found by its rank (its position in the order). An
 * additional hash table maps each member to its score.
 *
 * <pre>
 *   RankedMembers
 *     +- PackedTable   hash table from member to score
 *     +- Inner         tree node: a lower bound and a member count for each child
 *          +- Leaf     scores and members, in order; linked to the neighboring leaves
 *          +- Leaf
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.store.ranked;

import org.jspecify.annotations.NullMarked;

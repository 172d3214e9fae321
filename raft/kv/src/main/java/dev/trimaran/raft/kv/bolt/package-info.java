/**
 * Reads and writes bbolt files, the format of etcd's database and of its snapshots.
 *
 * <p>A bbolt file is an array of pages that holds a B+ tree, the <em>root bucket</em>. Each value
 * in the root bucket is another tree, a named <em>bucket</em> of keys and values.
 *
 * <pre>
 *   page 0, 1   meta pages: the page size, the number of pages and the root bucket's first page
 *                   |
 *               root bucket:   "key"          "lease"            "meta"
 *                                |               |                  |
 *                             branch page     leaf page        inline: a small leaf is
 *                             /        \                       stored in the value itself
 *                        leaf page   leaf page + overflow pages
 * </pre>
 *
 * <p>bbolt commits a transaction by overwriting the older of the two meta pages, so the valid meta
 * page with the higher transaction ID describes the file. Only the meta pages have checksums.
 *
 * <p>This package does not modify files. {@link dev.trimaran.raft.kv.bolt.BoltWriter} bulk-loads a
 * new file from sorted items, and {@link dev.trimaran.raft.kv.bolt.BoltReader} scans the buckets of
 * an existing file, which it does not trust.
 */
@NullMarked
package dev.trimaran.raft.kv.bolt;

import org.jspecify.annotations.NullMarked;

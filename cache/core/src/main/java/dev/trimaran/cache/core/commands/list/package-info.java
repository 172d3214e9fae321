/**
 * The list type and its commands. A list is a sequence of chunks, each of which packs many elements
 * into one byte array. Each element stores its length both before and after its bytes, so a chunk
 * can be traversed in either direction. A chunk keeps free space at both ends, so operations cost
 * the same at both ends of a list.
 *
 * <pre>
 *   ListValue   [chunk] [chunk] [chunk] ...   (a ring buffer)
 *   Chunk       free space | element | element | ... | free space
 *   element     length | bytes | length
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.commands.list;

import org.jspecify.annotations.NullMarked;

/**
 * The backup format of the event store. A backup is a directory of files called <em>parts</em>. A
 * part is immutable once it is complete.
 *
 * <pre>
 *   0000000001.part   the first part: a header, log entries and a footer
 *   0000000002.part   the second part, with the log entries that follow
 *   writing.tmp       an incomplete part, which the next backup run rewrites
 * </pre>
 *
 * <p>Each part has a running CRC32C checksum, which is written after the header, after each entry
 * and after the footer. A reader therefore detects corruption before it uses an entry. The final
 * checksum of a part is repeated in the header of the next part, so parts from different backups
 * cannot be mixed.
 */
@NullMarked
package dev.trimaran.events.client.archive;

import org.jspecify.annotations.NullMarked;

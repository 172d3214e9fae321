/**
 * The backup format of the event store. A backup is a directory of part files, each of which is
 * immutable once it is complete.
 *
 * <pre>
 *   0000000001.part   header, entries, footer
 *   0000000002.part   continues the first part and contains its checksum
 *   writing.tmp       an incomplete part, which the next backup run rewrites
 * </pre>
 *
 * Each part has a running CRC32C that is written after the header, after each entry and in the
 * footer. The header of the next part contains the final value. A reader therefore detects
 * corruption immediately, and parts from different backups cannot be mixed.
 */
@NullMarked
package dev.trimaran.events.client.archive;

import org.jspecify.annotations.NullMarked;

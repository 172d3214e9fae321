/**
 * The rows of the table that describe streams. A stream's row has its <em>head</em> (its last
 * revision, deletion state and retention limits), and the events that scavenges have selected.
 */
@NullMarked
package dev.trimaran.events.core.stream;

import org.jspecify.annotations.NullMarked;

/**
 * Encodes an application's commands, results and state as JSON.
 *
 * <p>A general object mapper can write values that it cannot read back, or reads them back as other
 * types. In a snapshot, that loses data after the log has been discarded. This package therefore
 * accepts a closed set of types, and checks the declared types before a node starts. Only declared
 * types are instantiated: no class is ever looked up by a name from the data.
 *
 * <p>A {@code Shape} is the JSON form of one declared type. Shapes write through an {@code Output}
 * and read through an {@code Input}, which keep shared objects shared and know the version. Data in
 * version 1 is read leniently, as the releases before 0.9.0 read it, because all nodes must apply a
 * log entry in the same way. FORMATS.md describes both versions.
 */
@NullMarked
package dev.trimaran.raft.typed.encoding;

import org.jspecify.annotations.NullMarked;

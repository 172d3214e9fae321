/**
 * Plain frames, which carry etcd's messages between Trimaran's client and server with far less code
 * than HTTP/2. This package is internal, and raft/kv/FORMATS.md defines the protocol.
 */
@NullMarked
package dev.trimaran.raft.client.frame;

import org.jspecify.annotations.NullMarked;

/** The settings and limits of one node's API. */
@NullMarked
package dev.trimaran.raft.kv.api.config;

import org.jspecify.annotations.NullMarked;

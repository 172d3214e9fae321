/**
 * The services for operators: {@code Cluster} changes the members, and {@code Maintenance} serves
 * the status, alarms and snapshots.
 */
@NullMarked
package dev.trimaran.raft.kv.api.admin;

import org.jspecify.annotations.NullMarked;

/** The cluster's members as etcd's API presents them, and the calls that a learner may serve. */
@NullMarked
package dev.trimaran.raft.kv.api.members;

import org.jspecify.annotations.NullMarked;

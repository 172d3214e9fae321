/**
 * Determines at startup which member of which cluster this server is, and keeps that knowledge on
 * disk.
 *
 * <p>The flags describe a cluster only as it was founded. Once members change, the flags cannot
 * yield the IDs any more, so the data directory takes over: the {@code ClusterFile} holds the
 * cluster ID, this node's ID and the latest member list. A node without that file asks the
 * addresses in its flags for theirs.
 *
 * <pre>
 *  member/cluster exists? ──yes──► FlagCheck: do the flags contradict it? ──► run
 *        │ no
 *        ▼
 *  Raft files exist? ──yes──► adopt: flags or peers must yield the IDs in those files ──► run
 *        │ no
 *        ▼
 *  PeerAnswers ──► JoinRules ──► found the cluster from the flags │ join │ wait │ refuse
 *        ▲                                                               │
 *        └───────────────────────── twice a second ◄─────────────────────┘
 * </pre>
 *
 * <p>{@code IdentityResolver} runs these steps, and {@code JoinRules} is the pure decision table.
 * See {@code docs/operations/members.md} for the operator's view.
 */
@NullMarked
package dev.trimaran.server.identity;

import org.jspecify.annotations.NullMarked;

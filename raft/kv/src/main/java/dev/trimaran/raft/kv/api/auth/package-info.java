/**
 * The {@code Auth} service, and the authentication of every call.
 *
 * <p>Identity and permission are decided in different places. The node that receives a call finds
 * out who is calling, because only that node sees the token and the certificate. Whether the caller
 * may access a key is decided where the key is accessed, because a check at any earlier point could
 * be overtaken by a revocation.
 *
 * <pre>{@code
 * token or certificate
 *         |
 *     AuthGuard      identifies the caller and applies MethodPermission, the table of all methods
 *         |
 *         +-- write  the command names the caller; the state machine checks it in log order
 *         +-- read   checked after the read index, so a lagging node grants nothing revoked
 *         +-- wait   watches, locks and keep-alives are checked again after every auth change
 * }</pre>
 *
 * <p>A token is signed with a replicated key instead of being stored, so a login writes nothing to
 * the log and the token is valid at every node. See {@code docs/raft/authentication.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.api.auth;

import org.jspecify.annotations.NullMarked;

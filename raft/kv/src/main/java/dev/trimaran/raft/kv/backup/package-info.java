/**
 * Converts between the store and etcd's snapshot file, which is the store's backup format.
 *
 * <p>The file is etcd's {@linkplain dev.trimaran.raft.kv.bolt bbolt database}, followed by its
 * SHA-256. Backup jobs inspect the file with {@code etcdutl snapshot status}, so no simpler format
 * would do, and the same file moves data from etcd to Trimaran and back.
 *
 * <pre>
 *   bucket     key                                value
 *   key        revision, with 't' for a deletion   one version of a key (mvccpb.KeyValue)
 *   lease      lease ID                            ID, TTL and remaining TTL (leasepb.Lease)
 *   meta       scheduledCompactRev,                revision
 *              finishedCompactRev
 *   auth       authEnabled                         1 if clients must authenticate
 *              authRevision                        the auth revision, in 8 bytes
 *   authUsers  name                                bcrypt hash and roles (authpb.User)
 *   authRoles  name                                permissions (authpb.Role)
 * </pre>
 *
 * <p>The current revision is not stored. It is the highest revision in the {@code key} and {@code
 * meta} buckets. Members, alarms and the key that signs tokens are not transferred, because a
 * restore creates a new cluster.
 */
@NullMarked
package dev.trimaran.raft.kv.backup;

import org.jspecify.annotations.NullMarked;

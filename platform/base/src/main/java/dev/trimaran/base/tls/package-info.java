/**
 * The TLS configuration that every listener and dialler uses, so that none can miss a check. Start
 * with {@link dev.trimaran.base.tls.Tls}. The JDK implements the protocol and validates certificate
 * paths; this package decides which certificates to present and to trust.
 *
 * <pre>
 *  certificate, key,   load    Generation (immutable)       Tls
 *  CA bundle, CRL    ------&gt;   identity, Trust,       &lt;--   current generation,
 *                              JDK context                  open connections
 * </pre>
 *
 * <p>The rules, each with the failure that it prevents:
 *
 * <ol>
 *   <li>Listeners, diallers and reloads verify a certificate with the same code. Otherwise one path
 *       omits a check, as etcd's did (GHSA-3wh4-j44w-pg92).
 *   <li>A reload replaces all files or none. Otherwise a new certificate is used with an old key.
 *   <li>Each generation has its own JDK context, and so its own session cache and ticket keys. A
 *       resumed handshake verifies no certificate (RFC 8446, section 2.2), so a shared cache would
 *       admit a revoked client.
 *   <li>A connection is verified when it is registered and after every reload. Otherwise a
 *       handshake that overlaps a reload escapes it, and so does a connection that stays open.
 *   <li>Every certificate of a path is looked up in the CRLs, including the CA. Otherwise revoking
 *       an intermediate CA has no effect.
 *   <li>A CRL remains in force after its next update is due, with a warning. Ignoring it would
 *       admit revoked certificates, and rejecting all certificates would turn a missed renewal into
 *       an outage.
 * </ol>
 */
@NullMarked
package dev.trimaran.base.tls;

import org.jspecify.annotations.NullMarked;

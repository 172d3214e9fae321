/**
 * The TLS of a server process: which certificate each port uses, and keeping it current.
 *
 * <pre>
 *   SecurityConfig ──► ServerTls ──► ListenerTls ──► client ports, dashboard, metrics
 *   (file names)        │   │    └─► Tls ──────────► peer port, bus, dialers
 *                       │   └─ CertificateLoader: would the other side accept our certificate?
 *                       └───── one CertificateSet per set of files ◄── timer, every 5 s
 * </pre>
 *
 * <p>Each set of files is loaded once, before any port opens, and is shared by all ports that use
 * it. A wrong certificate therefore stops the node with one clear error, instead of failing every
 * handshake later, and a reload reaches all those ports at the same moment. The handshakes and the
 * verification of certificates are in {@code dev.trimaran.base.tls}.
 *
 * <p>A node without TLS loads none of the JDK's TLS classes and starts no timer. See {@code
 * docs/operations/security.md}.
 */
@NullMarked
package dev.trimaran.server.tls;

import org.jspecify.annotations.NullMarked;

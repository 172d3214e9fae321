/**
 * Issues and revokes X.509 certificates, which the JDK cannot do. {@link
 * dev.trimaran.pki.CertificateAuthority} works in memory, and {@link
 * dev.trimaran.pki.CertificateDirectory} keeps the CAs and certificates of a cluster in files.
 * Certificates are verified in {@code dev.trimaran.base.tls}, so a process that only uses them
 * never loads Bouncy Castle.
 */
@NullMarked
package dev.trimaran.pki;

import org.jspecify.annotations.NullMarked;

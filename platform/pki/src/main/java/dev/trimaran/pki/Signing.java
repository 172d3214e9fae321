package dev.trimaran.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Encodes certificates and CRLs with Bouncy Castle, and signs them with the JDK. Bouncy Castle's
 * provider is never registered: it is slow to load and would affect the whole JVM.
 *
 * <p>Every certificate has key identifiers, a key usage and basic constraints, which strict
 * verifiers such as Python's require (RFC 5280, section 4.2.1).
 */
final class Signing {

  private static final int SERIAL_BITS = 127;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Signing() {}

  static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM cannot generate P-256 keys", e);
    }
  }

  /** Issues a server or client certificate, which is self-signed if the issuer is null. */
  static X509Certificate leaf(
      CertificateRequest request, KeyPair keys, @Nullable Credential issuer) {
    try {
      X509v3CertificateBuilder builder = begin(request, keys, issuer);
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(Extension.extendedKeyUsage, false, purposes(request.usage()));
      if (!request.hosts().isEmpty()) {
        GeneralName[] names =
            request.hosts().stream().map(Signing::alternativeName).toArray(GeneralName[]::new);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
      }
      return sign(builder, issuer == null ? keys.getPrivate() : issuer.key());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a certificate: " + e.getMessage(), e);
    }
  }

  /** Issues a CA certificate, which is self-signed if the issuer is null. */
  static X509Certificate authority(
      CertificateRequest request, KeyPair keys, @Nullable Credential issuer) {
    try {
      X509v3CertificateBuilder builder = begin(request, keys, issuer);
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      return sign(builder, issuer == null ? keys.getPrivate() : issuer.key());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a CA certificate: " + e.getMessage(), e);
    }
  }

  /** Issues a CRL from serial numbers and their revocation times. */
  static X509CRL revocationList(
      Credential issuer, Map<BigInteger, Instant> revoked, Instant now, Instant nextUpdate) {
    try {
      X509v2CRLBuilder builder = new JcaX509v2CRLBuilder(issuer.certificate(), Date.from(now));
      builder.setNextUpdate(Date.from(nextUpdate));
      revoked.forEach((serial, time) -> builder.addCRLEntry(serial, Date.from(time), 0));
      builder.addExtension(Extension.authorityKeyIdentifier, false, keyId(issuer.certificate()));
      // Entries are never removed, so their count increases as a CRL number must.
      builder.addExtension(
          Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(revoked.size() + 1L)));
      byte[] der = builder.build(signer(issuer.key())).getEncoded();
      return (X509CRL)
          CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a CRL: " + e.getMessage(), e);
    }
  }

  private static X509v3CertificateBuilder begin(
      CertificateRequest request, KeyPair keys, @Nullable Credential issuer)
      throws IOException, GeneralSecurityException {
    X500NameBuilder name = new X500NameBuilder().addRDN(BCStyle.O, "Trimaran");
    if (!request.commonName().isEmpty()) {
      // The overload for strings would interpret a leading # or backslash.
      name.addRDN(BCStyle.CN, new DERUTF8String(request.commonName()));
    }
    X500Name subject = name.build();
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            issuer == null
                ? subject
                : X500Name.getInstance(issuer.certificate().getSubjectX500Principal().getEncoded()),
            new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS - 1),
            Date.from(request.notBefore()),
            Date.from(request.notAfter()),
            subject,
            keys.getPublic());
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    builder.addExtension(
        Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(keys.getPublic()));
    builder.addExtension(
        Extension.authorityKeyIdentifier,
        false,
        issuer == null
            ? ids.createAuthorityKeyIdentifier(keys.getPublic())
            : keyId(issuer.certificate()));
    return builder;
  }

  /** Copies the issuer's own identifier, which another tool may have computed differently. */
  private static AuthorityKeyIdentifier keyId(X509Certificate issuer)
      throws GeneralSecurityException {
    byte[] extension = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
    if (extension == null) {
      return new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey());
    }
    byte[] value = ASN1OctetString.getInstance(extension).getOctets();
    return new AuthorityKeyIdentifier(SubjectKeyIdentifier.getInstance(value).getKeyIdentifier());
  }

  private static ExtendedKeyUsage purposes(Usage usage) {
    return switch (usage) {
      case SERVER -> new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
      case CLIENT -> new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
      case SERVER_AND_CLIENT ->
          new ExtendedKeyUsage(
              new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
    };
  }

  private static GeneralName alternativeName(String host) {
    return CertificateRequest.address(host)
        .map(ip -> new GeneralName(GeneralName.iPAddress, new DEROctetString(ip.getAddress())))
        .orElseGet(() -> new GeneralName(GeneralName.dNSName, host));
  }

  private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    byte[] der = builder.build(signer(key)).getEncoded();
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }

  private static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          case "EdDSA" -> "Ed25519";
          default ->
              throw new OperatorCreationException(key.getAlgorithm() + " keys are not supported");
        };
    return new JcaContentSignerBuilder(algorithm).build(key);
  }
}

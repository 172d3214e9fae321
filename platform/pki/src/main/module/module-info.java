/** Issues and revokes X.509 certificates. */
open module dev.trimaran.pki {
  requires transitive dev.trimaran.base;
  requires org.bouncycastle.pkix;
  requires org.bouncycastle.provider;

  exports dev.trimaran.pki;
}

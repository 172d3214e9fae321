package dev.trimaran.library;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import java.nio.file.Path;

/** Counts a visit in an embedded member. */
final class Visits {

  private Visits() {}

  public static void main(String[] args) {
    try (EmbeddedMember member = EmbeddedMember.start()) {
      Trimaran trimaran = member.client();
      System.out.println("visits " + trimaran.counter("visits").incrementAndGet());
    }
  }

  /** The manual's second example, which is only compiled. */
  static EmbeddedMember inCluster() {
    return EmbeddedMember.builder()
        .members("app1", "app2", "app3")
        .directory(Path.of("/var/lib/shop/trimaran"))
        .tls(Path.of("/etc/shop/certs"))
        .start();
  }
}

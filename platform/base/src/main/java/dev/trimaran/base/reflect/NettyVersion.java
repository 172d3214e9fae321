package dev.trimaran.base.reflect;

/** Explains a Netty that is too old, which would otherwise fail with a linkage error. */
public final class NettyVersion {

  private NettyVersion() {}

  /** Throws an exception that names the supported version, unless Netty 4.2 is present. */
  public static void check() {
    try {
      Class.forName("io.netty.channel.IoHandler"); // Missing in 4.1.
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "Trimaran needs Netty 4.2.17 or later, but the application has an older version; select"
              + " a supported version with io.netty:netty-bom",
          e);
    }
  }
}

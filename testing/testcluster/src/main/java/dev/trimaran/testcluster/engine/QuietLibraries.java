package dev.trimaran.testcluster.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;

/** Keeps the servers' libraries from printing to the test's console. */
final class QuietLibraries {

  /** Holds the loggers, which would lose their settings if they were garbage collected. */
  private static final List<Logger> LOGGERS = new ArrayList<>();

  private QuietLibraries() {}

  static synchronized void prepare() {
    if (!LOGGERS.isEmpty()) {
      return;
    }
    // gRPC logs each broken connection through the JDK, whose loggers all class loaders share.
    for (String name : List.of("NettyServerHandler", "NettyServerTransport.connections")) {
      Logger logger = Logger.getLogger("io.grpc.netty." + name);
      logger.setUseParentHandlers(false);
      LOGGERS.add(logger);
    }
  }
}

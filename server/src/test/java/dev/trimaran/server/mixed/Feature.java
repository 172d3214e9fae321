package dev.trimaran.server.mixed;

/**
 * Something that clients do in a cluster of two releases.
 *
 * @param title names the feature in the test report
 */
record Feature(String title, Use use) {

  /** Uses the feature through a node of this release. */
  @FunctionalInterface
  interface Use {

    /**
     * @param name unique for each use; it goes into every key, stream or user that the use creates
     * @return the check of what was stored
     */
    Check through(Clients node, String name) throws Exception;
  }

  /** Verifies the result of a use through a node of the earlier release. It runs several times. */
  @FunctionalInterface
  interface Check {
    void through(Clients node) throws Exception;
  }
}

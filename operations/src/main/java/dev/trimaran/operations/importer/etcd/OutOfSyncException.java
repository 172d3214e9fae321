package dev.trimaran.operations.importer.etcd;

/** Replaying the source's changes cannot bring the target up to date, so a new pass is needed. */
final class OutOfSyncException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  OutOfSyncException(String reason) {
    super(reason);
  }
}

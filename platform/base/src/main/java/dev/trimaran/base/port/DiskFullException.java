package dev.trimaran.base.port;

import java.io.IOException;

/**
 * Thrown when a write fails because the disk is full. Unlike other write failures, a full disk does
 * not mean that the disk is faulty, so the caller may retry. The caller must reopen the file before
 * writing to it again.
 */
public final class DiskFullException extends IOException {

  private static final long serialVersionUID = 1;

  /**
   * Creates an exception without a cause.
   *
   * @param path the path of the file, relative to its disk
   */
  public DiskFullException(String path) {
    super("No space left on device: " + path);
  }

  /**
   * Creates an exception with a cause.
   *
   * @param cause the error reported by the operating system
   */
  public DiskFullException(String path, IOException cause) {
    super("No space left on device: " + path, cause);
  }
}

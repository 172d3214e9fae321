package dev.trimaran.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the data that earlier releases have written. */
public final class Archives {

  private Archives() {}

  /** Unpacks a ZIP file from the current module's {@code src/test/resources/released}. */
  public static void unpackReleased(String name, Path directory) throws IOException {
    Path archive = Path.of("src/test/resources/released", name + ".zip");
    try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(directory.resolve(entry.getName()));
        } else {
          Files.copy(zip, directory.resolve(entry.getName()));
        }
      }
    }
  }
}

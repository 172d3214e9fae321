package dev.trimaran.io.disk;

import dev.trimaran.base.port.Disk;
import dev.trimaran.io.conformance.DiskConformance;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class FileDiskConformanceTest extends DiskConformance {

  @TempDir Path directory;
  private FileDisk disk;

  @BeforeEach
  void open() throws IOException {
    disk = FileDisk.open(directory.resolve("data/node"), "test");
  }

  @AfterEach
  void close() {
    disk.close();
  }

  @Override
  protected Disk disk() {
    return disk;
  }

  @Override
  protected void await(BooleanSupplier condition) {
    Await.until("the disk operations complete", condition::getAsBoolean);
  }
}

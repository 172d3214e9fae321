package dev.trimaran.server.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.OtherReleaseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterFileTest {

  private static final NodeIdentity IDENTITY = Flags.grown("n4", ClusterMember.State.VOTER, true);

  @TempDir Path directory;

  @Test
  void damageToAnyByteOfOneCopyIsRepairedFromTheOther() throws IOException {
    ClusterFile file = new ClusterFile(directory);
    assertThat(file.read()).isEmpty();
    assertThat(file.write(IDENTITY)).isTrue();
    assertThat(file.write(IDENTITY)).isFalse();
    Path first = directory.resolve("member/cluster");
    byte[] intact = Files.readAllBytes(first);
    for (int i = 0; i < intact.length; i++) {
      byte[] flipped = intact.clone();
      flipped[i] ^= (byte) (1 << (i % 8));
      for (byte[] damaged : new byte[][] {flipped, Arrays.copyOf(intact, i)}) {
        Files.write(first, damaged);
        assertThat(file.read()).contains(IDENTITY);
      }
    }
    try (var keeper = new IdentityKeeper(directory, IDENTITY)) {
      assertThat(keeper.repair()).isTrue();
      assertThat(keeper.repair()).isFalse();
    }
    assertThat(first).hasBinaryContent(intact);
  }

  @Test
  void aLaterVersionIsNotMistakenForDamage() throws IOException {
    ByteBuffer bytes = ClusterFile.encode(IDENTITY).putInt(Long.BYTES, 2);
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, bytes.limit() - Integer.BYTES));
    bytes.putInt(bytes.limit() - Integer.BYTES, (int) crc.getValue());
    Files.write(
        Files.createDirectory(directory.resolve("member")).resolve("cluster"), bytes.array());
    assertThatThrownBy(new ClusterFile(directory)::read)
        .isInstanceOf(OtherReleaseException.class)
        .hasMessageContaining("format version 2");
  }

  @Test
  void anOlderListNeverReplacesANewerList() throws IOException {
    try (var keeper = new IdentityKeeper(directory, Flags.founded())) {
      keeper.update(IDENTITY.list());
      keeper.update(Flags.founded().list());
    }
    assertThat(new ClusterFile(directory).read()).contains(IDENTITY);
  }
}

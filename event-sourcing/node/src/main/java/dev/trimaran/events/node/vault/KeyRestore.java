package dev.trimaran.events.node.vault;

import dev.trimaran.base.port.World;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Creates the key store of a restored node from exported keys, before the node first starts. If the
 * keys were imported only later, clients could meanwhile read encrypted events as if their data had
 * been erased.
 */
public final class KeyRestore {

  private final KeyMachine machine = new KeyMachine(Vault.MAX_KEYS, () -> {});

  /**
   * Verifies the keys and loads them into memory.
   *
   * @throws IOException if a key is corrupt or needs a master key that is not in {@code masters}
   */
  public KeyRestore(List<SubjectKey> keys, MasterKeys masters) throws IOException {
    for (SubjectKey exported : keys) {
      if (exported.getSubject().isEmpty() || exported.getWrapped().size() < Integer.BYTES) {
        throw new IOException("a subject's key is damaged");
      }
      KeyId id = new KeyId(exported.getIdMost(), exported.getIdLeast());
      WrappedKey key = new WrappedKey(id, exported.getWrapped().toByteArray());
      DataKey _ = masters.unwrap(key);
      byte[] command = new KeyCommand.Import(exported.getSubject(), key).encode();
      if (machine.apply(0, 0, command) == KeyOutcome.FULL) {
        throw new IOException("there are more than " + Vault.MAX_KEYS + " keys");
      }
    }
  }

  /**
   * Writes the keys to the node's disk. See {@link RaftGroups#importState}.
   *
   * @param base the configuration that will be passed to {@link Vault#start}
   */
  public CompletableFuture<Void> writeTo(World world, RaftNodeConfig base) throws IOException {
    return RaftGroups.importState(world, Vault.config(base), machine);
  }
}

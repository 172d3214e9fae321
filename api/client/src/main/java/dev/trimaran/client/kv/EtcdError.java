package dev.trimaran.client.kv;

import dev.trimaran.raft.client.KvException;
import java.util.List;

/** The errors that etcd's protocol distinguishes only by their text. */
public enum EtcdError {
  AUTH_DISABLED("authentication is not enabled"),
  NO_USER("user name is empty"),
  NO_SPACE("database space exceeded"),
  TOO_MANY_REQUESTS("too many requests", "the node's memory for"),
  TOO_MANY_OPERATIONS("too many operations"),
  /** A message exceeded a size limit of etcd, Trimaran, grpc-go or grpc-java. */
  TOO_LARGE("request is too large", "larger than max", "exceeds maximum size"),
  COMPACTED("required revision has been compacted"),
  LEASE_EXISTS("lease already exists"),
  LEASE_NOT_FOUND("requested lease not found");

  private final List<String> texts;

  EtcdError(String... texts) {
    this.texts = List.of(texts);
  }

  public boolean matches(KvException failure) {
    return texts.stream().anyMatch(failure.text()::contains);
  }
}

package dev.trimaran.raft.kv.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.auth.Permission;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes changes for the log, and the state for snapshots. The layouts and the numbers of the
 * changes are part of the on-disk format and must never change. A string or byte sequence is
 * written as a 4-byte length followed by its bytes, and a list as a 4-byte count and its elements.
 */
public final class AuthCodec {

  private static final byte ENABLE = 1;
  private static final byte DISABLE = 2;
  private static final byte INIT_TOKEN_KEY = 3;
  private static final byte ADD_USER = 4;
  private static final byte DELETE_USER = 5;
  private static final byte CHANGE_PASSWORD = 6;
  private static final byte GRANT_ROLE = 7;
  private static final byte REVOKE_ROLE = 8;
  private static final byte ADD_ROLE = 9;
  private static final byte DELETE_ROLE = 10;
  private static final byte GRANT_PERMISSION = 11;
  private static final byte REVOKE_PERMISSION = 12;
  private static final byte INIT_ROOT = 13;

  private AuthCodec() {}

  // ---- changes

  public static void writeChange(DataOutputStream out, AuthChange change) throws IOException {
    switch (change) {
      case AuthChange.Enable(ByteString key) -> write(out, ENABLE, key);
      case AuthChange.Disable() -> write(out, DISABLE);
      case AuthChange.InitTokenKey(ByteString key) -> write(out, INIT_TOKEN_KEY, key);
      case AuthChange.InitRoot(String hash, ByteString key) ->
          write(out, INIT_ROOT, utf8(hash), key);
      case AuthChange.AddUser(String user, String hash) ->
          write(out, ADD_USER, utf8(user), utf8(hash));
      case AuthChange.DeleteUser(String user) -> write(out, DELETE_USER, utf8(user));
      case AuthChange.ChangePassword(String user, String hash) ->
          write(out, CHANGE_PASSWORD, utf8(user), utf8(hash));
      case AuthChange.GrantRole(String user, String role) ->
          write(out, GRANT_ROLE, utf8(user), utf8(role));
      case AuthChange.RevokeRole(String user, String role) ->
          write(out, REVOKE_ROLE, utf8(user), utf8(role));
      case AuthChange.AddRole(String role) -> write(out, ADD_ROLE, utf8(role));
      case AuthChange.DeleteRole(String role) -> write(out, DELETE_ROLE, utf8(role));
      case AuthChange.GrantPermission(String role, Permission permission) -> {
        write(out, GRANT_PERMISSION, utf8(role));
        writePermission(out, permission);
      }
      case AuthChange.RevokePermission(String role, ByteString key, ByteString rangeEnd) ->
          write(out, REVOKE_PERMISSION, utf8(role), key, rangeEnd);
    }
  }

  public static AuthChange readChange(DataInputStream in) throws IOException {
    byte type = in.readByte();
    return switch (type) {
      case ENABLE -> new AuthChange.Enable(readBytes(in));
      case DISABLE -> new AuthChange.Disable();
      case INIT_TOKEN_KEY -> new AuthChange.InitTokenKey(readBytes(in));
      case INIT_ROOT -> new AuthChange.InitRoot(readString(in), readBytes(in));
      case ADD_USER -> new AuthChange.AddUser(readString(in), readString(in));
      case DELETE_USER -> new AuthChange.DeleteUser(readString(in));
      case CHANGE_PASSWORD -> new AuthChange.ChangePassword(readString(in), readString(in));
      case GRANT_ROLE -> new AuthChange.GrantRole(readString(in), readString(in));
      case REVOKE_ROLE -> new AuthChange.RevokeRole(readString(in), readString(in));
      case ADD_ROLE -> new AuthChange.AddRole(readString(in));
      case DELETE_ROLE -> new AuthChange.DeleteRole(readString(in));
      case GRANT_PERMISSION -> new AuthChange.GrantPermission(readString(in), readPermission(in));
      case REVOKE_PERMISSION ->
          new AuthChange.RevokePermission(readString(in), readBytes(in), readBytes(in));
      default ->
          throw new IOException(
              "unknown auth change " + type + ": if a newer release wrote it, upgrade this node");
    };
  }

  private static void write(DataOutputStream out, byte type, ByteString... fields)
      throws IOException {
    out.writeByte(type);
    for (ByteString field : fields) {
      writeBytes(out, field);
    }
  }

  // ---- state

  /** Writes the whole state, including the token key. */
  public static void writeState(DataOutputStream out, AuthState state) throws IOException {
    out.writeByte(state.mode().ordinal());
    out.writeLong(state.revision());
    writeBytes(out, state.tokenKey());
    out.writeInt(state.users().size());
    for (AuthUser user : state.users()) {
      writeBytes(out, utf8(user.name()));
      writeBytes(out, utf8(user.passwordHash()));
      out.writeBoolean(user.noPassword());
      out.writeInt(user.roles().size());
      for (String role : user.roles()) {
        writeBytes(out, utf8(role));
      }
      out.writeLong(user.passwordRevision());
    }
    out.writeInt(state.roles().size());
    for (AuthRole role : state.roles()) {
      writeBytes(out, utf8(role.name()));
      out.writeInt(role.permissions().size());
      for (Permission permission : role.permissions()) {
        writePermission(out, permission);
      }
    }
  }

  public static AuthState readState(DataInputStream in) throws IOException {
    AuthState.Mode mode = AuthState.Mode.values()[in.readByte()];
    long revision = in.readLong();
    ByteString tokenKey = readBytes(in);
    List<AuthUser> users = readList(in, AuthCodec::readUser);
    List<AuthRole> roles = readList(in, AuthCodec::readRole);
    return AuthState.of(mode, revision, users, roles).withTokenKey(tokenKey);
  }

  private static AuthUser readUser(DataInputStream in) throws IOException {
    return new AuthUser(
        readString(in),
        readString(in),
        in.readBoolean(),
        readList(in, AuthCodec::readString),
        in.readLong());
  }

  private static AuthRole readRole(DataInputStream in) throws IOException {
    return new AuthRole(readString(in), readList(in, AuthCodec::readPermission));
  }

  // ---- fields

  /** Writes the fields one by one, so that a client cannot store unknown protobuf fields. */
  private static void writePermission(DataOutputStream out, Permission permission)
      throws IOException {
    out.writeInt(permission.getPermTypeValue());
    writeBytes(out, permission.getKey());
    writeBytes(out, permission.getRangeEnd());
  }

  private static Permission readPermission(DataInputStream in) throws IOException {
    return Permission.newBuilder()
        .setPermTypeValue(in.readInt())
        .setKey(readBytes(in))
        .setRangeEnd(readBytes(in))
        .build();
  }

  private interface ElementReader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private static <T> List<T> readList(DataInputStream in, ElementReader<T> reader)
      throws IOException {
    List<T> elements = new ArrayList<>();
    for (int remaining = in.readInt(); remaining > 0; remaining--) {
      elements.add(reader.read(in));
    }
    return elements;
  }

  private static ByteString utf8(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static String readString(DataInputStream in) throws IOException {
    return readBytes(in).toStringUtf8();
  }

  private static void writeBytes(DataOutputStream out, ByteString bytes) throws IOException {
    out.writeInt(bytes.size());
    bytes.writeTo(out);
  }

  private static ByteString readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] bytes = in.readNBytes(Math.max(length, 0));
    if (bytes.length != length) {
      throw new EOFException("the auth data ends in the middle of a field");
    }
    return ByteString.copyFrom(bytes);
  }
}

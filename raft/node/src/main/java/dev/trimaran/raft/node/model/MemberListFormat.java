package dev.trimaran.raft.node.model;

import dev.trimaran.base.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The serialized form of a {@link MemberList}, which is used in snapshots, commands and files.
 * Numbers are big-endian, and strings are written by {@link DataOutputStream#writeUTF}.
 *
 * <pre>
 *   list    u8 format, u64 version, u64 changedAt, u32 count, member..., u32 count, group...
 *   member  u64 id, name, u32 count, address..., u8 state, u32 release, u32 count, u64 group...,
 *           u64 replaced ID or 0
 *   group   u64 id, u32 count, u64 first voter..., u8 established, u64 settledAt
 * </pre>
 */
final class MemberListFormat {

  private static final int FORMAT = 1;

  private MemberListFormat() {}

  static byte[] encode(MemberList list) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeLong(list.version());
      out.writeLong(list.changedAt());
      out.writeInt(list.members().size());
      for (ClusterMember member : list.members()) {
        write(out, member);
      }
      out.writeInt(list.groups().size());
      for (MemberList.Group group : list.groups()) {
        out.writeLong(group.id());
        out.writeInt(group.firstVoters().size());
        for (NodeId voter : group.firstVoters()) {
          out.writeLong(voter.value());
        }
        out.writeBoolean(group.established());
        out.writeLong(group.settledAt());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, ClusterMember member) throws IOException {
    out.writeLong(member.id().value());
    out.writeUTF(member.name());
    out.writeInt(member.addresses().size());
    for (String address : member.addresses()) {
      out.writeUTF(address);
    }
    out.writeByte(code(member.state()));
    out.writeInt(member.release());
    out.writeInt(member.groups().size());
    for (long group : member.groups()) {
      out.writeLong(group);
    }
    NodeId replaces = member.replaces();
    out.writeLong(replaces == null ? 0 : replaces.value());
  }

  static MemberList decode(byte[] bytes) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(bytes));
    try {
      int format = in.readUnsignedByte();
      if (format != FORMAT) {
        throw new IOException(
            "the member list has format "
                + format
                + ", but this release reads only format "
                + FORMAT
                + "; upgrade this node");
      }
      long version = in.readLong();
      long changedAt = in.readLong();
      List<ClusterMember> members = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        members.add(readMember(in));
      }
      List<MemberList.Group> groups = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        groups.add(readGroup(in));
      }
      if (in.available() > 0) {
        throw new IOException("the member list is followed by unexpected bytes");
      }
      return new MemberList(version, changedAt, members, groups);
    } catch (EOFException e) {
      throw new IOException("the member list is truncated", e);
    } catch (IllegalArgumentException e) {
      throw new IOException("the member list is malformed: " + e.getMessage(), e);
    }
  }

  private static ClusterMember readMember(DataInputStream in) throws IOException {
    NodeId id = new NodeId(in.readLong());
    String name = in.readUTF();
    List<String> addresses = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      addresses.add(in.readUTF());
    }
    ClusterMember.State state = state(in.readUnsignedByte());
    int release = in.readInt();
    Set<Long> groups = new HashSet<>();
    for (int left = in.readInt(); left > 0; left--) {
      groups.add(in.readLong());
    }
    long replaces = in.readLong();
    return new ClusterMember(
        id, name, addresses, state, release, groups, replaces == 0 ? null : new NodeId(replaces));
  }

  private static MemberList.Group readGroup(DataInputStream in) throws IOException {
    long id = in.readLong();
    Set<NodeId> voters = new HashSet<>();
    for (int left = in.readInt(); left > 0; left--) {
      voters.add(new NodeId(in.readLong()));
    }
    return new MemberList.Group(id, voters, in.readBoolean(), in.readLong());
  }

  private static int code(ClusterMember.State state) {
    return switch (state) {
      case JOINING -> 1;
      case LEARNER -> 2;
      case VOTER -> 3;
      case LEAVING -> 4;
      case REMOVED -> 5;
    };
  }

  private static ClusterMember.State state(int code) throws IOException {
    for (ClusterMember.State state : ClusterMember.State.values()) {
      if (code(state) == code) {
        return state;
      }
    }
    throw new IOException("the member list contains the unknown member state " + code);
  }
}

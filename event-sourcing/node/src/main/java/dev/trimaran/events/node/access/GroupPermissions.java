package dev.trimaran.events.node.access;

import com.google.protobuf.MessageLite;
import dev.trimaran.events.client.persistent.GetInfoReq;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.core.model.StreamNames;
import java.util.List;

/**
 * The permissions required by persistent subscription requests. A consumer needs permission to read
 * the subscription's source stream.
 */
final class GroupPermissions {

  private GroupPermissions() {}

  static List<RequiredPermission> of(MessageLite message) {
    return switch (message) {
      case ReadReq read when read.hasOptions() ->
          List.of(new RequiredPermission.Read(stream(read)));
      case ReadReq _ -> List.of();
      case GetInfoReq _ -> List.of(new RequiredPermission.Login());
      case ListReq _ -> List.of(new RequiredPermission.Login());
      default -> List.of(new RequiredPermission.Operate());
    };
  }

  private static String stream(ReadReq read) {
    return read.getOptions().hasStreamIdentifier()
        ? RequiredPermission.name(read.getOptions().getStreamIdentifier())
        : StreamNames.ALL;
  }
}

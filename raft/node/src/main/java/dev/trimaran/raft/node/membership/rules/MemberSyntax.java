package dev.trimaran.raft.node.membership.rules;

import dev.trimaran.base.tls.IpLiterals;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the names and addresses of members. No host name is looked up. */
final class MemberSyntax {

  static final int MAX_NAME_LENGTH = 255;
  static final int MAX_ADDRESSES = 8;
  private static final int MAX_HOST_LENGTH = 253;

  private static final Pattern NAME = Pattern.compile("[^\\s\\p{Cntrl},=]*");
  private static final Pattern ADDRESS = Pattern.compile("(\\[[^\\]]+]|[^:\\[\\]]+):([0-9]{1,5})");
  private static final Pattern HOST_NAME = Pattern.compile("([a-z0-9_][a-z0-9_-]*+\\.?)+");
  private static final Pattern IPV4_DIGITS = Pattern.compile("[0-9.]+");

  private MemberSyntax() {}

  static void checkName(String name) {
    if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
      throw new MembershipException(
          Reason.INVALID,
          "'"
              + name
              + "' is not a valid member name; use at most "
              + MAX_NAME_LENGTH
              + " characters, without spaces, commas or equals signs");
    }
  }

  /** Returns the addresses in lower case. */
  static List<String> checkAddresses(List<String> addresses) {
    if (addresses.isEmpty() || addresses.size() > MAX_ADDRESSES) {
      throw new MembershipException(
          Reason.INVALID,
          "a member needs from 1 to "
              + MAX_ADDRESSES
              + " peer addresses, but "
              + addresses.size()
              + " were given");
    }
    return addresses.stream().map(MemberSyntax::checkAddress).distinct().toList();
  }

  private static String checkAddress(String address) {
    Matcher parts = ADDRESS.matcher(address.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw invalid(address, "write it as host:port, for example 10.0.0.4:2380 or [fd00::4]:2380");
    }
    int port = Integer.parseInt(parts.group(2));
    if (port < 1 || port > 65_535) {
      throw invalid(address, "the port must be from 1 to 65535");
    }
    String host = parts.group(1);
    if (host.startsWith("[") || IPV4_DIGITS.matcher(host).matches()) {
      checkIpAddress(address, host);
    } else if (host.length() > MAX_HOST_LENGTH || !HOST_NAME.matcher(host).matches()) {
      throw invalid(address, "'" + host + "' is not a valid host name");
    }
    return host + ":" + port;
  }

  private static void checkIpAddress(String address, String host) {
    // An interface name after % exists only on the member's own machine.
    InetAddress parsed =
        IpLiterals.parse(host.replaceFirst("%[\\w.-]+]$", "]"))
            .orElseThrow(() -> invalid(address, "'" + host + "' is not a valid IP address"));
    if (!host.startsWith("[") && host.split("\\.", -1).length != 4) {
      throw invalid(address, "an IPv4 address has four numbers");
    }
    if (parsed.isAnyLocalAddress()) {
      throw invalid(address, "peers cannot connect to a wildcard; use the machine's own address");
    }
  }

  private static MembershipException invalid(String address, String advice) {
    return new MembershipException(
        Reason.INVALID, "'" + address + "' is not a valid peer address; " + advice);
  }
}

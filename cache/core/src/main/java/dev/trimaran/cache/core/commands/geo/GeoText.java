package dev.trimaran.cache.core.commands.geo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.text.Decimals;
import dev.trimaran.cache.core.protocol.text.LongDouble;
import java.util.Locale;

/** Parses units, and formats distances, coordinates and geohashes as Redis 7.0 does. */
final class GeoText {

  private static final CommandException BAD_UNIT =
      new CommandException("ERR unsupported unit provided. please use M, KM, FT, MI");
  private static final String BASE_32 = "0123456789bcdefghjkmnpqrstuvwxyz";

  private GeoText() {}

  /** Returns the length of the unit that an argument names, in meters. */
  static double unit(Call call, int at) {
    return switch (call.arguments().shortText(at).toLowerCase(Locale.ROOT)) {
      case "m" -> 1;
      case "km" -> 1000;
      case "ft" -> 0.3048;
      case "mi" -> 1609.34;
      default -> throw BAD_UNIT;
    };
  }

  /** Formats a number like C's {@code %.*f}, which rounds the exact binary value. */
  static String fixed(double value, int decimals) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "inf" : "-inf";
    }
    return new String(Decimals.fixed(value, decimals), US_ASCII);
  }

  static void writeDistance(Reply reply, double distance) {
    reply.bulk(Decimals.fixed(distance, 4));
  }

  static void writePoint(Reply reply, Point point) {
    reply.array(2);
    writeCoordinate(reply, point.longitude());
    writeCoordinate(reply, point.latitude());
  }

  private static void writeCoordinate(Reply reply, double degrees) {
    byte[] text = LongDouble.text(LongDouble.of(degrees));
    if (reply.resp3()) {
      reply.raw(("," + new String(text, US_ASCII) + "\r\n").getBytes(US_ASCII));
    } else {
      reply.bulk(text);
    }
  }

  /**
   * Returns the standard geohash of 11 characters, whose grid reaches the poles. A score has too
   * few bits for the last character, which is therefore always 0.
   */
  static String geohash(Point point) {
    long bits = Cell.containing(point, Cell.MAX_BITS, 90).geohash();
    StringBuilder text = new StringBuilder();
    for (int shift = 2 * Cell.MAX_BITS - 5; shift >= 0; shift -= 5) {
      text.append(BASE_32.charAt((int) (bits >>> shift) & 0x1F));
    }
    return text.append('0').toString();
  }
}

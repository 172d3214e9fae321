package dev.trimaran.cache.core.commands.geo;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;

/**
 * A position on the Earth, in degrees. Calculations use {@link StrictMath}, so that every node gets
 * the same results.
 */
record Point(double longitude, double latitude) {

  static final double MAX_LONGITUDE = 180;

  /** The limit of the Web Mercator projection (EPSG:3857). */
  static final double MAX_LATITUDE = 85.05112878;

  /** The radius of the sphere that Redis uses as its model of the Earth. */
  static final double EARTH_RADIUS_METERS = 6372797.560856;

  static final double RADIANS_PER_DEGREE = Math.PI / 180;

  /** Parses a longitude and the latitude that follows it. */
  static Point parse(Call call, int at) {
    double longitude = call.number(at);
    double latitude = call.number(at + 1);
    if (Math.abs(longitude) > MAX_LONGITUDE || Math.abs(latitude) > MAX_LATITUDE) {
      throw new CommandException(
          "ERR invalid longitude,latitude pair "
              + GeoText.fixed(longitude, 6)
              + ","
              + GeoText.fixed(latitude, 6));
    }
    return new Point(longitude, latitude);
  }

  /** Returns the position that a member's score encodes. */
  static Point ofScore(double score) {
    return Cell.ofGeohash((long) score).center();
  }

  long score() {
    return Cell.containing(this, Cell.MAX_BITS, MAX_LATITUDE).geohash();
  }

  /** Returns the great-circle distance in meters, by the haversine formula. */
  double distanceTo(Point other) {
    double east = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
    if (east == 0) {
      return distanceToLatitude(other.latitude);
    }
    double north = StrictMath.sin((radians(other.latitude) - radians(latitude)) / 2);
    double cosines = StrictMath.cos(radians(latitude)) * StrictMath.cos(radians(other.latitude));
    double haversine = north * north + cosines * east * east;
    return 2 * EARTH_RADIUS_METERS * StrictMath.asin(Math.sqrt(Math.min(1, haversine)));
  }

  /** Returns the distance along the meridian, in meters. */
  double distanceToLatitude(double other) {
    return EARTH_RADIUS_METERS * Math.abs(radians(other) - radians(latitude));
  }

  static double radians(double degrees) {
    return degrees * RADIANS_PER_DEGREE;
  }
}

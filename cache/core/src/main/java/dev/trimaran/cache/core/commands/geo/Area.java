package dev.trimaran.cache.core.commands.geo;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The circle or box that a search covers.
 *
 * @param halfWidth the radius, or half of the box's width, in meters
 * @param halfHeight the radius, or half of the box's height, in meters
 * @param centerCosine the cosine of the center's latitude
 */
record Area(Point center, double halfWidth, double halfHeight, boolean isBox, double centerCosine) {

  /** Half of the equator in the Web Mercator projection, in meters. */
  private static final double HALF_EQUATOR_METERS = 20037726.37;

  /**
   * The offsets of the cells, east and north, in the order in which Redis returns their members.
   */
  private static final int[][] NEIGHBORS = {
    {0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}
  };

  /** A factor that is much larger than the rounding errors of a distance. */
  private static final double ROUNDING_MARGIN = 1.000001;

  Area(Point center, double halfWidth, double halfHeight, boolean isBox) {
    this(center, halfWidth, halfHeight, isBox, StrictMath.cos(Point.radians(center.latitude())));
  }

  /** Returns the distance of a point from the center in meters, or -1 if the point is outside. */
  double distanceIfInside(Point point) {
    if (isBox
        && (point.distanceToLatitude(center.latitude()) > halfHeight
            || point.distanceTo(new Point(center.longitude(), point.latitude())) > halfWidth)) {
      return -1;
    }
    if (!isBox && minDistance(point) > halfWidth * ROUNDING_MARGIN) {
      return -1;
    }
    double distance = center.distanceTo(point);
    return isBox || distance <= halfWidth ? distance : -1;
  }

  /**
   * Returns a lower bound for a point's distance from the center, which rules out most members of
   * the cells without trigonometry. This is the haversine formula with a lower bound for each
   * function.
   */
  private double minDistance(Point point) {
    double latitudes = Math.abs(Point.radians(point.latitude()) - Point.radians(center.latitude()));
    double longitudes =
        Math.abs(Point.radians(point.longitude()) - Point.radians(center.longitude()));
    double north = minSine(latitudes / 2);
    double east = minSine(longitudes / 2);
    double cosines = centerCosine * Math.max(0, centerCosine - latitudes);
    return 2 * Point.EARTH_RADIUS_METERS * Math.sqrt(north * north + cosines * east * east);
  }

  private static double minSine(double radians) {
    return Math.max(0, radians - radians * radians * radians / 6);
  }

  /** Returns up to nine distinct cells that together cover the area. */
  Set<Cell> cells() {
    double latitudeSpan = halfHeight / Point.EARTH_RADIUS_METERS / Point.RADIANS_PER_DEGREE;
    double south = center.latitude() - latitudeSpan;
    double north = center.latitude() + latitudeSpan;
    // The area spans the most degrees of longitude at the edge that is closer to the pole.
    double cosine = StrictMath.cos(Point.radians(center.latitude() < 0 ? south : north));
    double longitudeSpan =
        halfWidth / Point.EARTH_RADIUS_METERS / cosine / Point.RADIANS_PER_DEGREE;
    double west = center.longitude() - longitudeSpan;
    double east = center.longitude() + longitudeSpan;
    Cell middle = Cell.containing(center, bits(), Point.MAX_LATITUDE);
    if (middle.bits() > 1
        && (middle.neighbor(0, 1).north() < north
            || middle.neighbor(0, -1).south() > south
            || middle.neighbor(1, 0).east() < east
            || middle.neighbor(-1, 0).west() > west)) {
      middle = Cell.containing(center, middle.bits() - 1, Point.MAX_LATITUDE);
    }
    Set<Cell> cells = new LinkedHashSet<>();
    for (int[] offset : NEIGHBORS) {
      boolean isOutside =
          (offset[0] < 0 && middle.west() < west)
              || (offset[0] > 0 && middle.east() > east)
              || (offset[1] < 0 && middle.south() < south)
              || (offset[1] > 0 && middle.north() > north);
      if (!isOutside || middle.bits() == 1) {
        cells.add(middle.neighbor(offset[0], offset[1]));
      }
    }
    return cells;
  }

  /** Returns the precision of a grid whose cells are at least as large as the area's radius. */
  private int bits() {
    double radius = isBox ? Math.sqrt(halfWidth * halfWidth + halfHeight * halfHeight) : halfWidth;
    if (radius == 0) {
      return Cell.MAX_BITS;
    }
    int bits = -1;
    for (double size = radius; size < HALF_EQUATOR_METERS; size *= 2) {
      bits++;
    }
    double latitude = Math.abs(center.latitude()); // Cells become narrower toward the poles.
    return Math.clamp(bits - (latitude > 80 ? 2 : latitude > 66 ? 1 : 0), 1, Cell.MAX_BITS);
  }
}

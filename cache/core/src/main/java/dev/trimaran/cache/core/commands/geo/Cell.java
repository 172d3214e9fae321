package dev.trimaran.cache.core.commands.geo;

/**
 * A cell of a grid that divides both the longitudes and the latitudes into {@code 2^bits} parts.
 *
 * @param column counts from the west
 * @param row counts from the south
 */
record Cell(long column, long row, int bits) {

  /** The precision of a score. Both coordinates together fit into the mantissa of a double. */
  static final int MAX_BITS = 26;

  private static final long LATITUDE_MASK = 0x5555_5555_5555_5555L;

  /** Returns the cell of a point, in a grid that ends at the given northern and southern limit. */
  static Cell containing(Point point, int bits, double maxLatitude) {
    return new Cell(
        index(point.longitude(), Point.MAX_LONGITUDE, bits),
        index(point.latitude(), maxLatitude, bits),
        bits);
  }

  private static long index(double degrees, double max, int bits) {
    return (long) ((degrees + max) / (2 * max) * (1L << bits));
  }

  static Cell ofGeohash(long geohash) {
    return new Cell(
        Long.compress(geohash, ~LATITUDE_MASK), Long.compress(geohash, LATITUDE_MASK), MAX_BITS);
  }

  long geohash() {
    return Long.expand(column, ~LATITUDE_MASK) | Long.expand(row, LATITUDE_MASK);
  }

  /** Returns the lowest score in this cell. */
  long firstScore() {
    return geohash() << 2 * (MAX_BITS - bits);
  }

  /** Returns the lowest score above this cell. */
  long endScore() {
    return (geohash() + 1) << 2 * (MAX_BITS - bits);
  }

  /** Returns an adjacent cell. The grid wraps around at its edges. */
  Cell neighbor(int east, int north) {
    long mask = (1L << bits) - 1;
    return new Cell(
        east == 0 ? column : (column + east) & mask, north == 0 ? row : (row + north) & mask, bits);
  }

  double west() {
    return edge(column, Point.MAX_LONGITUDE);
  }

  double east() {
    return edge(column + 1, Point.MAX_LONGITUDE);
  }

  double south() {
    return edge(row, Point.MAX_LATITUDE);
  }

  double north() {
    return edge(row + 1, Point.MAX_LATITUDE);
  }

  private double edge(long index, double max) {
    return -max + (double) index / (1L << bits) * (2 * max);
  }

  Point center() {
    return new Point(
        Math.clamp((west() + east()) / 2, -Point.MAX_LONGITUDE, Point.MAX_LONGITUDE),
        Math.clamp((south() + north()) / 2, -Point.MAX_LATITUDE, Point.MAX_LATITUDE));
  }
}

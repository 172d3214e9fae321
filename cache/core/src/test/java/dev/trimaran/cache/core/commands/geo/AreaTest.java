package dev.trimaran.cache.core.commands.geo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class AreaTest {

  @Test
  void aCircleContainsThePointsOnItsEdge() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 5_000; round++) {
            Point center = new Point(random.nextDouble(-180, 180), random.nextDouble(-85, 85));
            Point point =
                new Point(
                    near(random, center.longitude(), Point.MAX_LONGITUDE),
                    near(random, center.latitude(), Point.MAX_LATITUDE));
            double radius = center.distanceTo(point);
            assertThat(new Area(center, radius, radius, false).distanceIfInside(point))
                .isEqualTo(radius);
          }
        });
  }

  private static double near(Random random, double degrees, double max) {
    return Math.clamp(
        degrees + Math.scalb(random.nextDouble(-720, 720), -random.nextInt(60)), -max, max);
  }
}

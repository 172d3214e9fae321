package dev.trimaran.benchmarks.report;

import java.util.List;
import java.util.Locale;

/**
 * Draws the ratios of a run as an SVG image with a logarithmic axis. The axis is symmetric, so a
 * loss is as far from the center line as a win by the same factor. The image depends only on the
 * results.
 */
public final class Chart {

  private static final int WIDTH = 900;
  private static final int MARGIN = 16;
  private static final int TOP = 96;
  private static final int LINE_HEIGHT = 24;
  private static final int CENTER = 590;
  private static final int PIXELS_PER_DOUBLING = 60;

  /** The axis spans the ratios 1/16 to 16. Other ratios are drawn at its ends. */
  private static final int MAX_DOUBLINGS = 4;

  private static final int HALF_WIDTH = MAX_DOUBLINGS * PIXELS_PER_DOUBLING;

  /** The background is opaque, because a page's theme can differ from the system's theme. */
  private static final String STYLE =
      """
      <style>
      text{font:13px sans-serif;fill:#1f2328}.bold{font-weight:bold}.small{font-size:11px}
      .page{fill:#fff}.worse{fill:#d1242f;opacity:.09}.better{fill:#1a7f37;opacity:.09}
      .grid{stroke:#888;opacity:.25}.even{stroke:#888;stroke-width:1.5}.loss{fill:#cf222e}
      .COLD{stroke:#8c959f;fill:#fff}.EARLY{stroke:#d97706;fill:#d97706}
      .WARM{stroke:#0969da;fill:#0969da}.COLD,.EARLY,.WARM{stroke-width:1.5}
      @media (prefers-color-scheme:dark){text{fill:#e6edf3}.page,.COLD{fill:#0d1117}
      .worse,.better{opacity:.18}.loss{fill:#ff7b72}.WARM{stroke:#58a6ff;fill:#58a6ff}}
      </style>
      """;

  private final StringBuilder out = new StringBuilder();
  private int y = TOP;

  private Chart() {}

  /** Returns the SVG document. A suite without competitors is compared with the earlier release. */
  public static String of(Results results) {
    var rows = new Chart();
    results.suites().forEach(rows::suite);
    var chart = new Chart();
    chart.frame(rows.y);
    return chart.out + rows.out.toString() + "</svg>\n";
  }

  private void frame(int bottom) {
    int height = bottom + 2 * MARGIN;
    add("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\"", WIDTH, height);
    add(" viewBox=\"0 0 %d %d\" role=\"img\"><title>Benchmark ratios</title>", WIDTH, height);
    out.append(STYLE);
    rectangle("page", 0, 0, WIDTH, height);
    rectangle("worse", CENTER - HALF_WIDTH, TOP, HALF_WIDTH, bottom - TOP);
    rectangle("better", CENTER, TOP, HALF_WIDTH, bottom - TOP);
    text("bold", "start", MARGIN, 24, "Ratio to the competitor: median and range of the pairs");
    List<String> legend =
        List.of(
            "first third of the start-up period",
            "rest of that period",
            "warm (* JIT compiler still busy), or measured once");
    int[] legendX = {MARGIN + 5, 260, 420};
    for (Phase phase : Phase.values()) {
      marker(phase, legendX[phase.ordinal()], 44);
      text("", "start", legendX[phase.ordinal()] + 10, 48, legend.get(phase.ordinal()));
    }
    text("bold", "end", CENTER - 12, TOP - 24, "← Trimaran is worse");
    text("bold", "start", CENTER + 12, TOP - 24, "Trimaran is better →");
    text("small", "end", WIDTH - MARGIN, TOP - 6, "warm");
    for (int step = -MAX_DOUBLINGS; step <= MAX_DOUBLINGS; step++) {
      int x = CENTER + step * PIXELS_PER_DOUBLING;
      line(step == 0 ? "even" : "grid", x, TOP, x, bottom);
      String label = (step < 0 ? "1/" : "") + (1 << Math.abs(step));
      text("small", "middle", x, TOP - 6, label);
      text("small", "middle", x, bottom + MARGIN, label);
    }
  }

  private void suite(SuiteResult suite) {
    List<Comparison> all =
        suite.comparisons().stream()
            .filter(each -> each.program().equals(suite.subject()))
            .filter(each -> !each.baseline().equals(SuiteResult.EMPTY_SERVER))
            .toList();
    List<Comparison> competitors =
        all.stream().filter(each -> !each.baseline().equals(SuiteResult.RELEASED)).toList();
    String baseline = "";
    for (Comparison each : competitors.isEmpty() ? all : competitors) {
      if (!each.baseline().equals(baseline)) {
        baseline = each.baseline();
        String period =
            suite.firstSeconds() > 0
                ? " (start-up: " + Spread.brief(suite.firstSeconds()) + " s)"
                : "";
        line("grid", MARGIN, y, WIDTH - MARGIN, y);
        text("bold", "start", MARGIN, y + 17, suite.name() + " against " + baseline + period);
        y += LINE_HEIGHT;
      }
      row(each, suite.isUnsettled(each) ? SuiteResult.UNSETTLED : "");
      y += LINE_HEIGHT;
    }
  }

  private void row(Comparison comparison, String mark) {
    int middle = y + LINE_HEIGHT / 2;
    text("", "start", 2 * MARGIN, middle + 4, comparison.label());
    double last = 1;
    for (var entry : comparison.ratios().entrySet()) {
      Phase phase = entry.getKey();
      Spread ratio = entry.getValue();
      int at = middle + (comparison.ratios().size() == 1 ? 0 : 6 * (phase.ordinal() - 1));
      line(phase.name(), position(ratio.min()), at, position(ratio.max()), at);
      marker(phase, position(ratio.median()), at);
      last = ratio.median();
    }
    text(
        last < 1 ? "bold loss" : "bold",
        "end",
        WIDTH - MARGIN,
        middle + 4,
        Spread.format(last) + mark);
  }

  private static int position(double ratio) {
    double doublings =
        Math.clamp(StrictMath.log(ratio) / StrictMath.log(2), -MAX_DOUBLINGS, MAX_DOUBLINGS);
    return CENTER + (int) Math.round(doublings * PIXELS_PER_DOUBLING);
  }

  /** Each phase has its own shape, so that the chart can be read without colors. */
  private void marker(Phase phase, int x, int at) {
    if (phase == Phase.EARLY) {
      add("<path class=\"EARLY\" d=\"M%d %dl3.5 3.5-3.5 3.5-3.5-3.5z\"/>", x, at - 3);
    } else {
      add("<circle class=\"%s\" cx=\"%d\" cy=\"%d\" r=\"3\"/>", phase, x, at);
    }
  }

  private void rectangle(String style, int x, int top, int width, int height) {
    add(
        "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>",
        style, x, top, width, height);
  }

  private void line(String style, int x1, int y1, int x2, int y2) {
    add("<path class=\"%s\" d=\"M%d %dL%d %d\"/>", style, x1, y1, x2, y2);
  }

  private void text(String style, String anchor, int x, int baseline, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
    add(
        "<text class=\"%s\" text-anchor=\"%s\" x=\"%d\" y=\"%d\">%s</text>",
        style, anchor, x, baseline, escaped);
  }

  private void add(String format, Object... arguments) {
    out.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }
}

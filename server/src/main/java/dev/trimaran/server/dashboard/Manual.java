package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders the manual that is packed into the server, so that the dashboard can link to it. */
final class Manual {

  /** The prefix of a page's URL, which is followed by the page's path below {@code docs}. */
  static final String PREFIX = "/manual/";

  /** Covers the syntax tree and the copies of the HTML. */
  private static final long HEAP_PER_SOURCE_BYTE = 32;

  private static final Pattern PAGE = Pattern.compile("([\\w-]+/){0,3}[\\w-]+\\.(md|svg)");
  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  private static final String TEMPLATE =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>Trimaran manual: %s</title>
      <link rel="icon" href="/icon.svg">
      <link rel="stylesheet" href="/page.css">
      <nav class="manual-links" aria-label="Manual">
      <a href="/manual/">Contents of the manual</a> <a href="/">Dashboard</a>
      </nav>
      <main class="manual">
      %s</main>
      </html>
      """;

  /** The page for an address that is neither a file of the dashboard nor a part of the manual. */
  static final String NOT_FOUND =
      TEMPLATE.formatted(
          "page not found",
          "<h1>Page not found</h1><p>Check the address, or follow one of the links above.</p>");

  private Manual() {}

  /**
   * Returns a page such as {@code operations/backup.md} as HTML, if the manual has that page. A
   * directory stands for its README, and a chart is returned as it is.
   */
  static Optional<String> render(String path) throws IOException {
    String page = path.isEmpty() || path.endsWith("/") ? path + "README.md" : path;
    try (InputStream in =
        PAGE.matcher(page).matches() ? Manual.class.getResourceAsStream("manual/" + page) : null) {
      if (in == null) {
        return Optional.empty();
      }
      ReadMeter.reserve(HEAP_PER_SOURCE_BYTE * in.available());
      String source = new String(in.readAllBytes(), UTF_8);
      if (page.endsWith(".svg")) {
        return Optional.of(source);
      }
      Node document = Parser.builder().extensions(EXTENSIONS).build().parse(source);
      document.accept(new SourceLinkRemover(Path.of(page)));
      String body = HtmlRenderer.builder().extensions(EXTENSIONS).build().render(document);
      return Optional.of(TEMPLATE.formatted(page, body));
    }
  }

  /** Replaces each link to a file outside the manual, which a server lacks, with its text. */
  private static final class SourceLinkRemover extends AbstractVisitor {

    private final Path page;

    SourceLinkRemover(Path page) {
      this.page = page;
    }

    @Override
    public void visit(Link link) {
      String target = link.getDestination();
      if (target.startsWith("../") && page.resolveSibling(target).normalize().startsWith("..")) {
        while (link.getFirstChild() != null) {
          link.insertBefore(link.getFirstChild());
        }
        link.unlink();
      }
    }
  }
}

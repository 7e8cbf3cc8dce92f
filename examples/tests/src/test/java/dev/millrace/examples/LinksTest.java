package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the relative links of the project's Markdown files. */
class LinksTest {

    /** The links of a page, and the anchors that GitHub gives its headings. */
    private static final class Page extends AbstractVisitor {
        private final List<String> links = new ArrayList<>();
        private final Set<String> anchors = new HashSet<>();

        @Override
        public void visit(Link link) {
            links.add(link.getDestination());
            visitChildren(link);
        }

        @Override
        public void visit(Image image) {
            links.add(image.getDestination());
        }

        @Override
        public void visit(Heading heading) {
            String name = TextContentRenderer.builder()
                    .build()
                    .render(heading)
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("(?U)[^\\w -]", "")
                    .replace(' ', '-');
            String anchor = name;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = name + "-" + repeat;
            }
            visitChildren(heading);
        }
    }

    @Test
    void each_link_leads_to_a_file_and_a_heading() throws IOException {
        assertThat(brokenLinks(Path.of("../..").toRealPath())).isEmpty();
    }

    @Test
    void a_missing_file_or_heading_is_found(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("a.md"), "# The `run` command\n# Why?\n# Why?\n[a](#why-1) [b](#how)");
        Files.writeString(
                root.resolve("b.md"), "[a](a.md#the-run-command) [b](a.md#run) [c](c.md) `[d](d.md)` [e](https://e/)");

        assertThat(brokenLinks(root)).containsExactly("a.md: #how", "b.md: a.md#run", "b.md: c.md");
    }

    private static List<String> brokenLinks(Path root) throws IOException {
        Map<Path, Page> pages = new TreeMap<>();
        readPages(root, pages);
        List<String> broken = new ArrayList<>();
        pages.forEach((file, page) -> page.links.stream()
                .filter(link -> !resolves(URI.create(link), file, pages))
                .forEach(link -> broken.add(root.relativize(file) + ": " + link)));
        return broken;
    }

    private static boolean resolves(URI link, Path from, Map<Path, Page> pages) {
        if (link.isAbsolute()) {
            return true;
        }
        Path file = link.getPath().isEmpty()
                ? from
                : from.resolveSibling(link.getPath()).normalize();
        Page page = pages.get(file);
        return page == null || link.getFragment() == null
                ? Files.exists(file)
                : page.anchors.contains(link.getFragment());
    }

    private static void readPages(Path folder, Map<Path, Page> pages) throws IOException {
        try (var entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (name.endsWith(".md")) {
                    var page = new Page();
                    Parser.builder().build().parse(Files.readString(entry)).accept(page);
                    pages.put(entry, page);
                } else if (Files.isDirectory(entry) && !name.matches("\\..*|target|data|node_modules")) {
                    readPages(entry, pages);
                }
            }
        }
    }
}

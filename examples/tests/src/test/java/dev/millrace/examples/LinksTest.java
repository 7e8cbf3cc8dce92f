package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the relative links of the project's Markdown files, and the pages of the manual that other files name. */
class LinksTest {

    private static final Pattern PAGE_NAME = Pattern.compile("\\bdocs/[\\w/.-]+\\.md\\b");

    /** A larger file is data, such as an export that was tried in the checkout. */
    private static final long SOURCE_BYTES_MAX = 2 << 20;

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
        assertThat(brokenLinks(Checkout.ROOT)).isEmpty();
    }

    @Test
    void a_missing_file_or_heading_is_found(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("a.md"), "# The `run` command\n# Why?\n# Why?\n[a](#why-1) [b](#how)");
        Files.writeString(
                root.resolve("b.md"), "[a](a.md#the-run-command) [b](a.md#run) [c](c.md) `[d](d.md)` [e](https://e/)");

        assertThat(brokenLinks(root)).containsExactly("a.md: #how", "b.md: a.md#run", "b.md: c.md");
    }

    @Test
    void each_page_that_a_message_comment_config_or_script_names_exists() throws IOException {
        assertThat(missingPages(Checkout.ROOT)).isEmpty();
    }

    @Test
    void a_missing_page_is_found_outside_the_folders_of_builds_and_runs(@TempDir Path root) throws IOException {
        Path docs = Files.createDirectory(root.resolve("docs"));
        Files.writeString(docs.resolve("a.md"), "# A");
        for (String folder : List.of(".ci", ".git", "bin", "data", "node_modules", "target")) {
            Path script = Files.createDirectory(root.resolve(folder)).resolve("run");
            Files.writeString(script, "# See %1$s/a.md, and ../%1$s/b.md.".formatted("docs"));
        }

        String missing = root.relativize(docs.resolve("b.md")).toString();
        assertThat(missingPages(root)).containsExactly(".ci/run: " + missing, "bin/run: " + missing);
    }

    private static List<String> missingPages(Path root) throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : Checkout.files(root)) {
            if (!isMarkdown(file) && Files.size(file) <= SOURCE_BYTES_MAX) {
                // This charset reads any bytes, also those of a picture.
                PAGE_NAME
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .map(MatchResult::group)
                        .filter(page -> !Files.exists(root.resolve(page)))
                        .forEach(page -> missing.add(root.relativize(file) + ": " + page));
            }
        }
        return missing;
    }

    private static List<String> brokenLinks(Path root) throws IOException {
        Map<Path, Page> pages = readPages(root);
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

    private static Map<Path, Page> readPages(Path root) throws IOException {
        Map<Path, Page> pages = new TreeMap<>();
        for (Path file : Checkout.files(root)) {
            if (isMarkdown(file)) {
                var page = new Page();
                Parser.builder().build().parse(Files.readString(file)).accept(page);
                pages.put(file, page);
            }
        }
        return pages;
    }

    private static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }
}

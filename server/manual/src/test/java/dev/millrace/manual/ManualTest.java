package dev.millrace.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualTest {

    private static final Path HOME = Path.of("../..");
    private static final Manual MANUAL = new Manual(HOME);
    private static final Map<String, byte[]> SITE = MANUAL.site();

    private static String text(byte[] file) {
        return new String(file, UTF_8);
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static boolean resolves(String from, String link) {
        URI target = URI.create(from).resolve(link);
        byte[] file = SITE.get(target.getPath());
        return file != null
                && (target.getFragment() == null || text(file).contains(" id=\"" + target.getFragment() + "\""));
    }

    @Nested
    class OfTheProject {

        @Test
        void each_link_leads_to_a_file_and_an_anchor_of_the_site_and_nothing_loads_from_outside() {
            List<String> pages = SITE.keySet().stream()
                    .filter(path -> path.endsWith(".html") && !path.startsWith(Javadoc.FOLDER))
                    .toList();

            assertThat(pages).contains("index.html", "guide/start.html", "design/index.html", "changelog.html");
            assertThat(pages)
                    .allSatisfy(page -> assertThat(
                                    matches("<(?!a href=\"http)[^>]* (?:href|src)=\"([^\"]*)\"", text(SITE.get(page))))
                            .as(page)
                            .isNotEmpty()
                            .allMatch(link -> resolves(page, link)));
        }

        @Test
        void a_place_is_a_page_within_the_manual() {
            assertThat(MANUAL.address("docs/README.md")).contains("index.html");
            assertThat(MANUAL.address("guide/start#next")).contains("guide/start.html#next");
            assertThat(List.of("", "guide", "two words", "../README", "/guide/start", "guide/start#\">"))
                    .allSatisfy(words -> assertThat(MANUAL.address(words)).isEmpty());
        }
    }

    @Nested
    class OfAFewPages {

        @TempDir
        Path home;

        private String page(String markdown) throws IOException {
            Path guide = Files.createDirectories(home.resolve("docs/guide"));
            Files.writeString(guide.resolveSibling("README.md"), """
                    # Manual
                    ## Guide
                    1. [A](guide/a.md)
                    2. [B](guide/b.md)
                    """);
            Files.writeString(guide.resolve("a.md"), markdown);
            Files.writeString(guide.resolve("b.md"), "# B");
            return text(new Manual(home).site().get("guide/a.html"));
        }

        @Test
        void headings_have_the_anchors_of_GitHub() throws IOException {
            assertThat(matches("<h\\d id=\"(.*?)\"", page("# The `run` command\n## Why?\n## Why?\n## Größe, a_b")))
                    .containsExactly("the-run-command", "why", "why-1", "größe-a_b");
        }

        @Test
        void markup_stays_text_and_comments_vanish() throws IOException {
            assertThat(page("# `<b>` {root} $1\n<!-- keys:begin -->\n\n<script>run()</script>"))
                    .contains("<title>&lt;b> {root} $1 ·", "&lt;script&gt;run()")
                    .doesNotContain("<b>", "<script>", "keys:begin");
        }

        @Test
        void a_link_to_a_file_outside_the_manual_becomes_its_path() throws IOException {
            assertThat(
                            page(
                                    "[b](b.md#b), [all](../guide/), [its *tests*](../../rows/README.md#tests), [config](../../config)"))
                    .contains("<a href=\"../guide/b.html#b\">b</a>, <a href=\"../guide/index.html\">all</a>, ")
                    .contains("its <em>tests</em> (<code>rows/README.md</code>), <code>config</code>");
        }

        @Test
        void a_link_to_a_source_file_of_the_api_leads_to_its_javadoc() throws IOException {
            try (var jar = new ZipOutputStream(Files.newOutputStream(home.resolve("javadoc.jar")))) {
                for (String name : List.of("p/", "p/Job.html", "p/package-summary.html")) {
                    jar.putNextEntry(new ZipEntry(name));
                }
            }

            String links = "[a](%1$s/Job.java) [b](%1$s/package-info.java) [c](%1$s/Internal.java)";

            assertThat(page(links.formatted("../../dsl/src/main/java/p")))
                    .contains("<a href=\"../javadoc/p/Job.html\">a</a>")
                    .contains("<a href=\"../javadoc/p/package-summary.html\">b</a>")
                    .contains("c (<code>dsl/src/main/java/p/Internal.java</code>)");
        }

        @Test
        void the_first_page_orders_the_navigation() throws IOException {
            assertThat(page("# A"))
                    .contains("<a href=\"../guide/a.html\" aria-current=\"true\">A</a>")
                    .contains("<a href=\"../guide/b.html\" rel=\"next\">B</a>")
                    .doesNotContain("rel=\"prev\"");
        }

        @Test
        void an_installation_without_the_manual_explains_no_error() {
            assertThat(new Manual(home).address("docs/README.md")).isEmpty();
        }
    }
}

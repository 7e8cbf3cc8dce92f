package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the product has each message that the page on troubleshooting quotes. */
class TroubleshootingTest {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *(/?\\*|//|#).*");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

    @Test
    void each_quoted_message_is_in_the_main_source_or_the_launcher() throws IOException {
        List<String> messages = messages(Files.readString(Checkout.ROOT.resolve("docs/guide/troubleshooting.md")));
        List<String> sources = new ArrayList<>();
        for (Path file : Checkout.files(Checkout.ROOT)) {
            String path = Checkout.ROOT.relativize(file).toString();
            if (path.startsWith("bin/") || (path.contains("/src/main/java/") && path.endsWith(".java"))) {
                sources.add(texts(Files.readString(file)));
            }
        }

        assertThat(messages).isNotEmpty();
        assertThat(messages.stream().filter(message -> sources.stream().noneMatch(source -> has(source, message))))
                .as("messages to correct in docs/guide/troubleshooting.md")
                .isEmpty();
    }

    @Test
    void messages_are_the_code_in_the_columns_with_that_heading() {
        String page = """
                | message | do |
                |---|---|
                | `a … b`, `c` | `d` |

                | symptom | message |
                |---|---|
                | `e` | `f` |

                | symptom | do |
                |---|---|
                | `g` | `h` |
                """;

        assertThat(messages(page)).containsExactly("a … b", "c", "f");
    }

    @Test
    void a_message_may_span_lines_and_variables_but_is_no_comment() {
        String source = texts("""
                // The table is gone.
                fail("table \\"" + name + "\\" has "
                        + "no key");
                """);

        assertThat(has(source, "table \"…\" has no key")).isTrue();
        assertThat(has(source, "table \"…\" has no row")).isFalse();
        assertThat(has(source, "The table is gone")).isFalse();
    }

    private static List<String> messages(String page) {
        List<String> messages = new ArrayList<>();
        for (String block : page.split("\n\n", -1)) {
            List<List<String>> rows = block.lines()
                    .filter(line -> line.startsWith("|"))
                    .map(line -> List.of(line.split(" *\\| *", -1)))
                    .toList();
            int column = rows.isEmpty() ? -1 : rows.get(0).indexOf("message");
            if (column >= 0) {
                rows.forEach(
                        row -> CODE.matcher(row.get(column)).results().forEach(code -> messages.add(code.group(1))));
            }
        }
        return messages;
    }

    /** Returns a source without its lines of comments, and with adjacent strings joined. */
    private static String texts(String source) {
        String code = COMMENT_LINE.matcher(source).replaceAll("");
        return CONCATENATION.matcher(code).replaceAll("").replace("\\\"", "\"");
    }

    /** Tells whether one source has all parts of a message, in which … stands for a variable. */
    private static boolean has(String source, String message) {
        return Arrays.stream(message.split("…", -1)).allMatch(source::contains);
    }
}

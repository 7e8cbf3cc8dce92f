package dev.millrace.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps generated Markdown equal to the code. With the system property {@code millrace.page}, each check writes its page first. */
public final class GeneratedPage {

    private static final String REWRITE_PROPERTY = "millrace.page";

    private GeneratedPage() {}

    /** Fails the calling test unless the page has exactly this text. */
    public static void assertUpToDate(Path page, String text) throws IOException {
        if (System.getProperty(REWRITE_PROPERTY) != null) {
            Files.writeString(page, text);
        }
        assertThat(Files.readString(page))
                .as("%s is generated: rewrite it by running this test with -D%s", page, REWRITE_PROPERTY)
                .isEqualTo(text);
    }

    /** Fails the calling test unless the page has this text between {@code <!-- BLOCK:begin -->} and {@code <!-- BLOCK:end -->}. */
    public static void assertBlockUpToDate(Path page, String block, String text) throws IOException {
        String begin = "<!-- " + block + ":begin -->";
        String end = "<!-- " + block + ":end -->";
        String present = Files.readString(page);
        assertThat(present).as("the markers in %s", page).containsSubsequence(begin, end);

        String before = present.substring(0, present.indexOf(begin));
        assertUpToDate(page, before + begin + "\n\n" + text + "\n" + present.substring(present.indexOf(end)));
    }
}

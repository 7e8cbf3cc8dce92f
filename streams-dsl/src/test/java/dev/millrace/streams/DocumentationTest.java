package dev.millrace.streams;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.JavaBlocks;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the Java blocks of the DSL's pages, and runs the tests of the guide. */
class DocumentationTest {

    private static final Pattern CLASS = Pattern.compile("^public class (\\w+)", Pattern.MULTILINE);
    private static final List<String> LOOK_UP_PAGES = List.of("records", "joins", "windows", "ranking", "operators");

    /** The surroundings of a block that shows no imports. */
    private static final String SNIPPET = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;
            import dev.millrace.streams.processor.*;
            import dev.millrace.streams.processor.Record;
            import dev.millrace.streams.serde.*;
            import dev.millrace.streams.state.KeyValueStore;
            import java.math.*;
            import java.net.*;
            import java.net.http.*;
            import java.time.*;
            import java.util.*;
            import org.apache.kafka.common.serialization.*;
            class %s {
                StreamsBuilder builder;
                %s
            }
            """;

    @TempDir
    Path folder;

    @Test
    void the_guide_compiles_as_it_is_shown_and_its_tests_pass() throws Exception {
        var sources = new ArrayList<Path>();
        var tests = new ArrayList<String>();
        for (String block : JavaBlocks.of("streams/examples.md")) {
            Matcher name = CLASS.matcher(block);
            assertThat(name.find()).as(block).isTrue();
            sources.add(Files.writeString(folder.resolve(name.group(1) + ".java"), block));
            if (block.contains("@Test")) {
                tests.add(name.group(1));
            }
        }
        assertThat(JavaBlocks.compile(sources.toArray(Path[]::new))).isEmpty();
        assertThat(tests).containsExactly("SalesTest", "VisitsTest", "FraudAlertsTest");

        try (var loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            for (String test : tests) {
                run(loader.loadClass(test));
            }
        }
    }

    @Test
    void the_first_job_has_at_most_twenty_lines() throws IOException {
        assertThat(JavaBlocks.of("streams/examples.md").get(0).lines()).hasSizeLessThanOrEqualTo(20);
    }

    @Test
    void the_snippets_of_the_other_pages_compile() throws IOException {
        var sources = new ArrayList<Path>();
        for (String page : LOOK_UP_PAGES) {
            List<String> blocks = JavaBlocks.of("streams/" + page + ".md");
            assertThat(blocks).as(page).isNotEmpty();
            for (String block : blocks) {
                String name = page + sources.size();
                String member =
                        CLASS.matcher(block).find() ? block : "void statements() throws Exception {" + block + "}";
                sources.add(Files.writeString(folder.resolve(name + ".java"), SNIPPET.formatted(name, member)));
            }
        }
        assertThat(JavaBlocks.compile(sources.toArray(Path[]::new))).isEmpty();
    }

    private static void run(Class<?> test) throws ReflectiveOperationException {
        for (Method method : test.getMethods()) {
            if (method.isAnnotationPresent(Test.class)) {
                method.invoke(test.getConstructor().newInstance());
            }
        }
    }
}

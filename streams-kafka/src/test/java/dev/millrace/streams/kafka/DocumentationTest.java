package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.JavaBlocks;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the Java blocks of a page. A block is a class, or statements that continue the page's earlier ones. */
class DocumentationTest {

    private static final Pattern IMPORT = Pattern.compile("^import .*;", Pattern.MULTILINE);

    private static final String PAGE = """
            import static org.junit.jupiter.api.Assertions.*;
            import dev.millrace.streams.kafka.*;
            import java.time.*;
            import java.util.*;
            import org.apache.kafka.common.serialization.*;
            import org.apache.kafka.streams.*;
            import org.apache.kafka.streams.kstream.*;
            import org.apache.kafka.streams.state.*;
            %s
            public class Page {
                StreamsBuilder builder;
                Topology topology;
                Properties config;
                KafkaStreams streams;
                %s
                void statements() throws Exception { %s }
            }
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"streams/failures.md", "pipelines.md"})
    void the_snippets_compile(String page) throws IOException {
        assertThat(compilerMessages(page)).isEmpty();
    }

    @Test
    void the_page_for_existing_applications_compiles_and_its_test_passes() throws Exception {
        assertThat(compilerMessages("streams/coming-from-kafka-streams.md")).isEmpty();

        try (var loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> test = loader.loadClass("Page$WordCountTest");
            test.getMethod("countsOnceDespiteACrash")
                    .invoke(test.getConstructor().newInstance());
        }
    }

    private String compilerMessages(String page) throws IOException {
        var imports = new StringBuilder();
        var classes = new StringBuilder();
        var statements = new StringBuilder();
        List<String> blocks = JavaBlocks.of(page).stream()
                .filter(block -> !SpringBootTest.needsSpring(block))
                .toList();
        assertThat(blocks).isNotEmpty();
        for (String block : blocks) {
            IMPORT.matcher(block).results().forEach(line -> imports.append(line.group()));
            String code = IMPORT.matcher(block).replaceAll("").stripLeading();
            if (code.startsWith("public class ")) {
                classes.append("static ").append(code);
            } else {
                statements.append(code);
            }
        }
        Path source = Files.writeString(folder.resolve("Page.java"), PAGE.formatted(imports, classes, statements));
        return JavaBlocks.compile(source);
    }
}

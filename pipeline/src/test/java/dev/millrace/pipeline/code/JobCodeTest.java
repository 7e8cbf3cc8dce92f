package dev.millrace.pipeline.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.worker.code.CodeCache;
import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class JobCodeTest {

    private static final String JOB = """
            implements dev.millrace.streams.Job {
                public dev.millrace.streams.Topology build(dev.millrace.streams.JobContext context) { return null; }
            """;

    @TempDir
    Path root;

    private Path folder() {
        return root.resolve("café shop");
    }

    private Path write(String name, String text) throws IOException {
        return write(folder().resolve(name), text, StandardCharsets.UTF_8);
    }

    private static Path write(Path file, String text, Charset charset) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text, charset);
    }

    private JobCode code(String source, @Nullable String className, String... classPath) throws IOException {
        return code(folder(), "cache", source, className, classPath);
    }

    private JobCode code(
            Path folder, String cache, @Nullable String source, @Nullable String className, String... classPath)
            throws IOException {
        return JobCode.of(
                "sales",
                className,
                source == null ? null : folder.resolve(source),
                Stream.of(classPath).map(folder::resolve).toList(),
                new Packer(folder, new CodeCache(root.resolve(cache), InstantSource.system())));
    }

    private static List<String> files(Artifact artifact) throws IOException {
        try (var jar = new ZipFile(artifact.path().toFile())) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }

    private static Map<String, byte[]> contents(Artifact artifact) throws IOException {
        Map<String, byte[]> contents = new TreeMap<>();
        try (var jar = new ZipFile(artifact.path().toFile())) {
            for (String name : files(artifact)) {
                contents.put(name, jar.getInputStream(jar.getEntry(name)).readAllBytes());
            }
        }
        return contents;
    }

    private void jar(String name, Map<String, byte[]> files, long timeMs) throws IOException {
        Files.createDirectories(folder().resolve(name).getParent());
        try (var out = new ZipOutputStream(Files.newOutputStream(folder().resolve(name)))) {
            for (var file : files.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTime(timeMs);
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
    }

    @Test
    void a_join_of_other_keys_gets_a_short_line() throws IOException {
        write("Sales.java", """
        import dev.millrace.streams.kstream.*;
        class Sales { void join(KStream<Integer, String> orders, KTable<Long, String> customers) {
            orders.join(customers, (order, customer) -> order);
        } }
        """);

        assertThatThrownBy(() -> code("Sales.java", null))
                .hasMessageStartingWith("Sales.java:3: no suitable method found for join(KTable<Long,String>,")
                .hasMessageEndingWith(
                        "): KTable<Long,String> cannot be converted to KTable<Integer,VT>: give the keys of both sides the same type");
    }

    @Test
    void a_file_uses_its_neighbours_and_nothing_else_beside_it() throws IOException {
        write(
                "Sales.java",
                "/* package no; */ package shop; import tax.Vat; public class Sales " + JOB
                        + "Order order; Vat vat; /* See SalesTest and Old. */ }");
        write("Order.java", "package shop; record Order(Line line) {}");
        write("Line.java", "package shop; record Line() {}");
        write("tax/Vat.java", "package tax; public class Vat {}");
        write("Broken.java", "class {");
        write("SalesTest.java", "package shop; import org.missing.Test; class SalesTest {}");
        write(folder().resolve("Old.java"), "package shop; class Old { char c = 'é'; }", StandardCharsets.ISO_8859_1);
        Set<String> before = Folders.files(folder()).keySet();

        JobCode code = code("Sales.java", null);

        assertThat(code.className()).isEqualTo("shop.Sales");
        assertThat(files(code.artifacts().get(0)))
                .containsExactly("shop/Line.class", "shop/Order.class", "shop/Sales.class", "tax/Vat.class");
        assertThat(Folders.files(folder()).keySet()).isEqualTo(before);

        write("Line.java", "package shop; record Line(int count) {}");
        assertThat(code("Sales.java", null).digests()).isNotEqualTo(code.digests());
    }

    @Test
    void the_jar_depends_neither_on_the_folder_nor_on_how_the_file_is_saved() throws IOException {
        String text = "public class Sales " + JOB + "String city = \"\"\"\n  Zürich\n  \"\"\"; }\n";
        write("Sales.java", text);
        List<String> digests = code("Sales.java", null).digests();

        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Path other = root.resolve(charset.name());
            write(other.resolve("Sales.java"), "\uFEFF" + text.replace("\n", "\r\n"), charset);
            assertThat(code(other, "cache of " + charset, "Sales.java", null).digests())
                    .isEqualTo(digests);
        }
    }

    @Test
    void a_second_use_takes_the_cached_jar() throws IOException {
        write("Sales.java", "public class Sales " + JOB + "}");
        Path jar = code("Sales.java", null).artifacts().get(0).path();
        Path link = Files.createLink(root.resolve("link"), jar);

        assertThat(Files.isSameFile(code("Sales.java", null).artifacts().get(0).path(), link))
                .isTrue();
    }

    @Test
    void a_folder_gives_its_sources_and_resources_without_its_tests() throws IOException {
        write("src/shop/Sales.java", "package shop; public class Sales " + JOB + "}");
        write("src/shop/Serde.java", "package shop; public class Serde {}");
        write("src/shop/SalesTest.java", "package shop; import org.missing.Test; class SalesTest {}");
        write("src/shop/rates.csv", "1");
        write("src/.secret", "1");
        write("passwords.properties", "1");

        assertThat(files(code("src", null).artifacts().get(0)))
                .containsExactly("shop/Sales.class", "shop/Serde.class", "shop/rates.csv");
        assertThat(files(code(".", null).artifacts().get(0))).containsExactly("shop/Sales.class", "shop/Serde.class");
    }

    @Test
    void jars_and_classes_with_the_same_contents_are_the_same_artifact() throws IOException {
        write("src/Sales.java", "package shop; public class Sales " + JOB + "class Part {} }");
        JobCode compiled = code("src", null);
        var files = new TreeMap<>(contents(compiled.artifacts().get(0)));
        jar("monday.jar", files, 1_700_000_000_000L);
        jar("tuesday.jar", files.descendingMap(), 1_800_000_000_000L);
        Files.createDirectories(folder().resolve("classes/shop"));
        for (var file : files.entrySet()) {
            Files.write(folder().resolve("classes").resolve(file.getKey()), file.getValue());
        }

        for (String source : List.of("monday.jar", "tuesday.jar", "classes")) {
            assertThat(code(source, null).digests()).isEqualTo(compiled.digests());
            assertThat(code(folder(), "cache", null, "shop.Sales", source).digests())
                    .isEqualTo(compiled.digests());
        }
    }

    @Test
    void a_source_is_compiled_against_the_class_path_and_the_jars_that_its_manifests_name() throws IOException {
        write("old/Rates.java", "package bank; public class Rates " + JOB + "}");
        jar("more/rates.jar", contents(code("old", null).artifacts().get(0)), 0);
        byte[] manifest = "Class-Path: ../more/rates.jar absent.jar\n".getBytes(StandardCharsets.UTF_8);
        jar("lib/all.jar", Map.of("META-INF/MANIFEST.MF", manifest), 0);
        write("Sales.java", "public class Sales extends bank.Rates {}");

        JobCode code = code("Sales.java", null, "lib");

        assertThat(code.className()).isEqualTo("Sales");
        assertThat(code.artifacts())
                .extracting(Artifact::name)
                .containsExactly("Sales.java", "lib/all.jar", "more/rates.jar");
    }

    @Test
    void the_first_errors_have_a_line_each() throws IOException {
        write("src/Sales.java", "import bank.Rates;\nclass Sales {\n" + "{ unknown(); }\n".repeat(7) + "}");

        assertThatThrownBy(() -> code("src/Sales.java", null))
                .isInstanceOfSatisfying(
                        PipelineException.class,
                        failure -> assertThat(failure.lines())
                                .hasSize(6)
                                .startsWith(
                                        "src/Sales.java:1: package bank does not exist: correct the name, or add its jar to classpath:",
                                        "src/Sales.java:3: cannot find symbol; symbol: method unknown(); location: class Sales")
                                .endsWith("and 3 more errors"));
    }

    @Test
    void a_used_file_in_another_encoding_is_refused() throws IOException {
        write("Sales.java", "class Sales { Old old; }");
        write(folder().resolve("Old.java"), "class Old { char c = 'é'; }", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> code("Sales.java", null))
                .hasMessageEndingWith("Old.java: not UTF-8: save the file with that encoding");
    }

    @Test
    void each_mistake_about_the_class_has_its_remedy() throws IOException {
        write(
                "Jobs.java",
                "package shop; public class Jobs { public static class Sales " + JOB + "}"
                        + " public static class Needy extends Sales { public Needy(int a) {} }"
                        + " public class Inner extends Sales {} static class Hidden extends Sales {}"
                        + " public abstract static class Base extends Sales {} Object unnamed = new Sales() {}; }");
        write("Plain.java", "class Plain {}");
        write("Shy.java", "class Shy " + JOB + "}");
        write("notes.txt", "text");

        assertThatThrownBy(() -> code("Jobs.java", null))
                .hasMessage(
                        "job sales: Jobs.java has several jobs (shop.Jobs$Inner, shop.Jobs$Needy, shop.Jobs$Sales): name one in class:");
        assertThatThrownBy(() -> code("Jobs.java", "Sales")).hasMessageContaining("did you mean shop.Jobs$Sales?");
        assertThatThrownBy(() -> code("Jobs.java", "shop.Jobs")).hasMessageContaining("does not implement");
        assertThatThrownBy(() -> code("Jobs.java", "shop.Jobs$Needy")).hasMessageEndingWith("add public Needy()");
        assertThatThrownBy(() -> code("Jobs.java", "shop.Jobs$Inner")).hasMessageEndingWith("declare it as static");
        assertThatThrownBy(() -> code("Jobs.java", "shop.Jobs$Base")).hasMessageContaining("is abstract");
        assertThatThrownBy(() -> code("Shy.java", null)).hasMessageEndingWith("declare it as public class Shy");
        assertThatThrownBy(() -> code("Plain.java", null)).hasMessageContaining("Plain.java has no job");
        assertThatThrownBy(() -> code("notes.txt", null)).hasMessageContaining("notes.txt is no jar");
        assertThatThrownBy(() -> code("Absent.java", null)).hasMessageContaining("Absent.java is not there");
    }

    @Test
    void knows_the_types_of_outputs_also_from_the_cache_and_keeps_them_out_of_the_jar() throws IOException {
        write("Sales.java", "public class Sales " + JOB + """
                static final String TOTALS = "totals";
                record Total(long n) {}
                void write(dev.millrace.streams.kstream.KStream<String, Long> counts, String computed) {
                    counts.mapValues(n -> new Total(n)).to(TOTALS);
                    counts.to(computed);
                }}""");

        for (JobCode code : List.of(code("Sales.java", null), code("Sales.java", null))) {
            assertThat(code.outputs()).containsOnlyKeys("totals");
            assertThat(code.outputs().get("totals").arguments())
                    .extracting(OutputType::name)
                    .containsExactly("java.lang.String", "Sales$Total");
            assertThat(files(code.artifacts().get(0))).allMatch(name -> name.endsWith(".class"));
        }
    }
}

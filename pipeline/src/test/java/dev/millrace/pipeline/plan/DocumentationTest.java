package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.sql.DescribedTopic;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plans the manual's pipelines in the short form. The topics of a job are checked if the page shows or links its class. */
class DocumentationTest {

    private static final Path ROOT = Path.of("..");
    private static final Path STARTER = ROOT.resolve("server/cli/src/main/resources/dev/millrace/cli/starter/sql");
    private static final Pattern SHORT_FORM = Pattern.compile("(?m)^(sources|sinks):");
    private static final Pattern JAVA_LINK = Pattern.compile("]\\(([^:)]+\\.java)\\)");
    private static final Pattern CLASS = Pattern.compile("(?m)^public class (\\w+)");

    static List<Arguments> pipelines() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
        try (var files = Files.walk(ROOT.resolve("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        List<Arguments> pipelines = new ArrayList<>();
        for (Path page : pages) {
            blocks(page, "yaml").stream()
                    .filter(SHORT_FORM.asPredicate())
                    .forEach(yaml -> pipelines.add(Arguments.of(page, yaml)));
        }
        return pipelines;
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("pipelines")
    void a_pipeline_expands_into_connectors(Path page, String yaml, @TempDir Path folder) throws IOException {
        saveClasses(page, folder);
        // The guide's pipelines begin with the files of millrace init.
        for (String name : List.of("sales.sql", "tests.yaml")) {
            Files.copy(STARTER.resolve(name + ".txt"), folder.resolve(name));
        }
        for (String name : List.of("target/manifest.json", "seeds/regions.csv")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.copy(ROOT.resolve("examples/dbt-project").resolve(name), folder.resolve(name));
        }
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), yaml);
        Declaration typed = new DeclarationReader(
                        List.of(ROOT.resolve("config/layouts")), Map.of(), Map.of("data.dir", folder.toString()))
                .read(file);
        Pipeline pipeline = requireNonNull(typed.pipeline());
        boolean hasCode = pipeline.jobs().values().stream()
                .allMatch(job ->
                        job.sql() != null || (job.source() != null && Files.exists(folder.resolve(job.source()))));

        Declaration planned = hasCode
                ? Planner.plan(typed, Bundled.ENDS, job -> true, DocumentationTest::describe)
                        .declaration()
                : Declaration.of(ShortForm.expand(pipeline, Bundled.ENDS, Map.of()));

        assertThat(planned.connectors()).hasSizeGreaterThan(typed.connectors().size());
    }

    /** Each source has the columns of the manual's shop. A database has its orders and customers. */
    private static List<DescribedTopic> describe(Descriptions.Request request) {
        List<Column> columns = List.of(
                new Column("id", SqlType.of(ValueType.INT64)),
                new Column("amount", SqlType.of(ValueType.DECIMAL)),
                new Column("customer", SqlType.of(ValueType.INT64)),
                new Column("customer_id", SqlType.of(ValueType.INT64)));
        List<Column> ofCustomers = List.of(columns.get(0), new Column("country", SqlType.of(ValueType.STRING)));
        if (request.config().getOrDefault("topic", "").endsWith("-seed-regions")) {
            var region = new Column("region", SqlType.of(ValueType.STRING));
            return List.of(
                    new DescribedTopic(request.config().get("topic"), List.of(ofCustomers.get(1), region), null));
        }
        return ShortForm.topicsOf(request.config(), Bundled.ENDS).stream()
                .flatMap(topics -> topics.isOne()
                        ? Stream.of(topics.start())
                        : Stream.of("orders", "customers").map(topics.start()::concat))
                .map(topic ->
                        new DescribedTopic(topic, topic.endsWith("customers") ? ofCustomers : columns, List.of("id")))
                .toList();
    }

    private static void saveClasses(Path page, Path folder) throws IOException {
        List<String> sources = new ArrayList<>(blocks(page, "java"));
        for (Matcher link = JAVA_LINK.matcher(Files.readString(page)); link.find(); ) {
            sources.add(Files.readString(page.resolveSibling(link.group(1))));
        }
        for (String source : sources) {
            Matcher name = CLASS.matcher(source);
            if (name.find()) {
                Files.writeString(folder.resolve(name.group(1) + ".java"), source);
            }
        }
    }

    private static List<String> blocks(Path page, String type) throws IOException {
        return Pattern.compile("(?ms)^ *```" + type + "\n(.*?)^ *```$")
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1).stripTrailing().stripIndent())
                .toList();
    }
}

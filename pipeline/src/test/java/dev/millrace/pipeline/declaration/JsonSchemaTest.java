package dev.millrace.pipeline.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Keeps the schema for editors equal to the reader. */
class JsonSchemaTest {

    private static final Path ROOT = Path.of("..");
    private static final ObjectMapper JSON = new ObjectMapper();

    private static JsonNode tree;
    private static Schema schema;

    @BeforeAll
    static void read() throws IOException {
        tree = JSON.readTree(ROOT.resolve("config/pipeline.schema.json").toFile());
        schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(tree);
    }

    private static List<?> validate(String yaml) {
        return schema.validate(JSON.<JsonNode>valueToTree(new Yaml().load(yaml)));
    }

    @ParameterizedTest
    @EnumSource
    void has_the_keys_of_the_reader_each_with_a_description(PipelineKeys keys) {
        JsonNode map = keys == PipelineKeys.FILE
                ? tree
                : tree.at("/definitions/" + keys.name().toLowerCase(Locale.ROOT));

        if (keys == PipelineKeys.SOURCE || keys == PipelineKeys.SINK) {
            assertThat(map.at("/then/propertyNames/enum")).map(JsonNode::asText).isEqualTo(keys.names());
        } else {
            assertThat(map.get("additionalProperties").asBoolean(true)).isFalse();
        }
        assertThat(map.get("properties").fieldNames()).toIterable().containsExactlyElementsOf(keys.names());
        assertThat(map.get("properties")).allSatisfy(property -> {
            JsonNode described =
                    property.has("$ref") ? tree.at(property.get("$ref").asText().substring(1)) : property;
            assertThat(described.path("description").asText()).endsWith(".");
        });
    }

    static List<Path> pipelines() throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder : List.of("config/pipelines", "docs", "examples")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".yaml")
                                && !ROOT.relativize(file).toString().contains("target"))
                        .filter(file ->
                                TextFile.read(file).lines().anyMatch(line -> line.matches("(sources|connectors):.*")))
                        .forEach(found::add);
            }
        }
        return found;
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void accepts_the_pipelines_of_the_repository(Path file) {
        assertThat(validate(TextFile.read(file))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{sources: {a: {path: [a.csv, b.csv], key: [id, 2024], follow: '${live}', select: {one: 1}}}}",
                "{sinks: {a: {url: 'jdbc:sqlite:a.db', from: a, config: {batch.size: 5}}}, errors: {tolerance: all}}",
                "{sources: {a: {path: a.xlsx, range: B7}, b: {type: http, url: 'https://a', headers: {A: b}}}}",
                "{sinks: {a: {type: iceberg, path: lake, partition: [day]}, b: {url: 'ftp://a', passive: true}}}",
                "{topics: {a: , b: {partitions: '${count}'}}, jobs: {a: {source: A.java, instances: 2}}, format: json}"
            })
    void accepts(String yaml) {
        assertThat(validate(yaml)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{sorces: {}}",
                "{sources: {a: {path: [a.csv.gz], range: B7}}}",
                "{sources: [a.csv]}",
                "{sources: {a: {key: id}}}",
                "{sources: {a: {path: a.csv, follow: maybe}}}",
                "{sinks: {a: {path: out, tables: [a]}}}",
                "{jobs: {a: {instances: 2}}}",
                "{format: protobuf}"
            })
    void refuses(String yaml) {
        assertThat(validate(yaml)).isNotEmpty();
    }
}

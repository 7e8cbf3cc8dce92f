package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.millrace.connect.plugin.UsualSettings;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;

/** Reads the tests of connectors' transforms. */
final class TransformCases {

    private static final List<String> PARTS =
            List.of("topic", "partition", "timestamp", "key", "key.schema", "value", "value.schema", "headers");

    private TransformCases() {}

    static TransformCase read(TestNode test, List<DeclaredConnector> connectors) {
        test.map(List.of("name", "connector", "input", "expect"));
        TestNode name = test.required("connector");
        DeclaredConnector connector = connectors.stream()
                .filter(declared ->
                        declared.label().equals(name.text()) || declared.name().equals(name.text()))
                .findFirst()
                .orElseThrow(() -> name.error("no connector '" + name.text() + "'"
                        + Hints.didYouMean(
                                name.text(),
                                connectors.stream()
                                        .map(DeclaredConnector::label)
                                        .toList())));
        return new TransformCase(
                test.required("name").text(),
                test.where(),
                connector,
                input(test.required("input").map(PARTS), connector.config()),
                expected(test.required("expect")));
    }

    private static SourceRecord input(Map<String, TestNode> parts, Map<String, String> config) {
        Schema keySchema = Optional.ofNullable(parts.get("key.schema"))
                .map(TestData::schema)
                .orElse(null);
        Schema valueSchema = Optional.ofNullable(parts.get("value.schema"))
                .map(TestData::schema)
                .orElse(null);
        ConnectHeaders headers = new ConnectHeaders();
        Optional.ofNullable(parts.get("headers"))
                .map(TestNode::map)
                .orElse(Map.of())
                .forEach((name, value) -> headers.add(name, TestData.value(null, value), null));
        String ownTopic = Stream.concat(
                        ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)).stream(),
                        UsualSettings.topics(config))
                .findFirst()
                .orElse("test");
        return new SourceRecord(
                Map.of(),
                Map.of(),
                Optional.ofNullable(parts.get("topic")).map(TestNode::text).orElse(ownTopic),
                (Integer) TestData.value(Schema.INT32_SCHEMA, parts.get("partition")),
                keySchema,
                TestData.value(keySchema, parts.get("key")),
                valueSchema,
                TestData.value(valueSchema, parts.get("value")),
                (Long) TestData.value(Schema.INT64_SCHEMA, parts.get("timestamp")),
                headers);
    }

    private static JsonNode expected(TestNode expect) {
        if (expect.json().asText().equals("dropped")) {
            return JsonNodeFactory.instance.objectNode().put("dropped", true);
        }
        if (!expect.isMap() || expect.map().isEmpty()) {
            throw expect.error("expect takes the word dropped, an error, or parts of a record such as value");
        }
        expect.map(expect.map().containsKey("error") ? List.of("error") : PARTS);
        return expect.json();
    }
}

package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.elasticsearch.source.ElasticsearchSourceConfig.Metadata;
import dev.millrace.connector.elasticsearch.source.mapping.DocumentReader;
import dev.millrace.connector.elasticsearch.source.mapping.Findings;
import dev.millrace.connector.elasticsearch.source.mapping.Hit;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Converts the hits of a shard to records. One thread. */
final class RecordMaker {

    /** The embeddings of fields of the type semantic_text, which come with the vectors and are no part of the document. */
    private static final String INFERENCE_FIELDS = "_inference_fields";

    /** A hit, and the position to store with its record. */
    record Placed(JsonNode hit, Position position) {}

    private final Shard shard;
    private final ElasticsearchSourceConfig config;
    private final String topic;
    private final boolean addsFields;
    private final Findings findings;

    private @Nullable JsonNode mapping;
    private Map<String, Schema> widened = Map.of();
    private DocumentReader reader;

    RecordMaker(Shard shard, ElasticsearchSourceConfig config, Consumer<Problem> warnings) {
        this.shard = shard;
        this.config = config;
        this.topic = config.topic(shard);
        this.addsFields = config.metadata() == Metadata.FIELDS;
        this.findings = new Findings(shard.index(), warnings);
        this.reader = DocumentReader.schemaless(addsFields);
    }

    boolean needsMapping() {
        return config.hasSchema();
    }

    /** Sets the index's mapping. The schema stays the same object as long as the mapping does: converters keep schemas. */
    void mapping(JsonNode current) {
        if (!current.equals(mapping)) {
            mapping = current;
            reader = DocumentReader.of(topic, current, config.arrays(), widened, addsFields);
        }
    }

    /**
     * Converts a page. A field that has to be widened is widened for the whole page.
     *
     * @throws ConnectException in one line, when a document can't be converted
     */
    List<SourceRecord> records(List<Placed> hits) {
        while (true) {
            List<SourceRecord> records = new ArrayList<>(hits.size());
            hits.forEach(placed -> records.add(record(placed.hit(), placed.position())));
            Text message = findings.message();
            if (message != null) {
                throw Code.TABLE_MISMATCH.error("index {}: {}", shard.index(), message);
            }
            if (mapping == null || widened.equals(findings.widened())) {
                return records;
            }
            widened = findings.widened();
            reader = DocumentReader.of(topic, mapping, config.arrays(), widened, addsFields);
        }
    }

    /** Returns a record with the topic and the schemas of these records; nothing while the mapping has no fields. */
    Optional<Table> description(boolean isEmpty) {
        return columns().map(columns -> new Table(topic, Schema.STRING_SCHEMA, columns).withMayBeEmpty(isEmpty));
    }

    /** Returns the record that stands for an empty index. */
    Optional<SourceRecord> ofEmptyIndex() {
        Map<String, Object> offset = new Position(config.field() == null ? null : 0L, -1).toOffset(shard);
        return columns()
                .map(columns -> new TableDescription(columns, List.of())
                        .toRecord(shard.descriptionPartition(), offset, topic, Schema.STRING_SCHEMA));
    }

    private Optional<Schema> columns() {
        return Optional.ofNullable(reader.schema())
                .filter(columns -> !columns.fields().isEmpty());
    }

    private SourceRecord record(JsonNode json, Position position) {
        if (!(json.path("_source") instanceof ObjectNode source)) {
            throw new ConnectException(
                    "index " + shard.index() + " does not keep the source of documents (_source); it can't be read");
        }
        source.remove(INFERENCE_FIELDS);
        Set<String> ignored = new HashSet<>();
        json.path("_ignored").forEach(field -> ignored.add(field.asText()));
        Hit hit = new Hit(
                json.path("_index").asText(),
                json.path("_id").asText(),
                json.path("_version").longValue(),
                source,
                ignored);
        return new SourceRecord(
                shard.partition(),
                position.toOffset(shard),
                topic,
                null,
                Schema.STRING_SCHEMA,
                hit.id(),
                reader.schema(),
                reader.read(hit, findings),
                null,
                config.metadata() == Metadata.HEADERS ? headers(hit) : null);
    }

    private static ConnectHeaders headers(Hit hit) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("elasticsearch.index", hit.index());
        headers.addString("elasticsearch.id", hit.id());
        headers.addLong("elasticsearch.version", hit.version());
        return headers;
    }
}

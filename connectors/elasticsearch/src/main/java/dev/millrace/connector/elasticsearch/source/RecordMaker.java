package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.elasticsearch.source.ElasticsearchSourceConfig.Metadata;
import dev.millrace.connector.elasticsearch.source.mapping.DocumentReader;
import dev.millrace.connector.elasticsearch.source.mapping.Findings;
import dev.millrace.connector.elasticsearch.source.mapping.Hit;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Converts the hits of a shard to records. One thread. */
final class RecordMaker {

    private final Shard shard;
    private final ElasticsearchSourceConfig config;
    private final String topic;
    private final boolean addsFields;

    private @Nullable JsonNode mapping;
    private DocumentReader reader;

    RecordMaker(Shard shard, ElasticsearchSourceConfig config) {
        this.shard = shard;
        this.config = config;
        this.topic = config.topic(shard);
        this.addsFields = config.metadata() == Metadata.FIELDS;
        this.reader = DocumentReader.schemaless(addsFields);
    }

    boolean needsMapping() {
        return config.hasSchema();
    }

    /** Sets the index's mapping. The schema stays the same object as long as the mapping does: converters keep schemas. */
    void mapping(JsonNode current) {
        if (!current.equals(mapping)) {
            mapping = current;
            reader = DocumentReader.of(topic, current, config.arrays(), addsFields);
        }
    }

    /** @param findings receives what can't be converted */
    SourceRecord record(JsonNode json, Position position, Findings findings) {
        JsonNode source = json.path("_source");
        if (!source.isObject()) {
            throw new ConnectException(
                    "index " + shard.index() + " does not keep the source of documents (_source); it can't be read");
        }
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

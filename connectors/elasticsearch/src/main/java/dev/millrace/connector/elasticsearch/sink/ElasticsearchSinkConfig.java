package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.elasticsearch.cluster.ConnectionConfig;
import dev.millrace.connector.elasticsearch.sink.document.ChangeMaker;
import dev.millrace.connector.elasticsearch.sink.document.ChangeMaker.NullValues;
import dev.millrace.connector.elasticsearch.sink.document.DocumentJson;
import dev.millrace.connector.elasticsearch.sink.document.IndexName;
import dev.millrace.connector.elasticsearch.task.HeapShare;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/** The settings of the sink, typed and checked against each other. Immutable. */
public final class ElasticsearchSinkConfig {

    /** The reaction to a document that the server refuses. */
    enum Malformed {
        IGNORE,
        WARN,
        FAIL
    }

    /**
     * The limits of bulk requests.
     *
     * @param inFlight the number of requests at the same time
     * @param bufferedBytes the memory for the records that are not written yet
     */
    public record Bulk(
            int size, long bytes, long lingerMs, int inFlight, int buffered, int bufferedBytes, long bufferTimeoutMs) {}

    private static final int HEAP_DIVISOR = 8;

    private final AbstractConfig settings;
    private final String connector;
    private final ConnectionConfig connection;
    private final ExternalResources external;
    private final ChangeMaker.Rules documents;
    private final int bufferedBytes;

    /** @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy */
    public ElasticsearchSinkConfig(Map<String, String> properties) {
        settings = new AbstractConfig(SinkSettings.DEFINITION, properties, false);
        connector = Objects.requireNonNullElse(properties.get("name"), "elasticsearch-sink");
        connection = new ConnectionConfig(settings);
        external = ExternalResources.of(settings, Objects.requireNonNullElse(properties.get("topics"), ""));
        documents = documents();
        bufferedBytes = HeapShare.bytes(properties, HEAP_DIVISOR);
    }

    private ChangeMaker.Rules documents() {
        String stream = settings.getString(SinkSettings.DATA_STREAM_TYPE).toUpperCase(Locale.ROOT);
        boolean namesDataStream = !stream.equals("NONE");
        boolean toDataStream = namesDataStream || external.areDataStreams();
        if (namesDataStream && !external.byTopic().isEmpty()) {
            throw SettingException.of(
                    SinkSettings.DATA_STREAM_TYPE,
                    "set either {topic.to.external.resource.mapping} or a data stream's type");
        }
        boolean upserts = settings.getString(SinkSettings.WRITE_METHOD).equalsIgnoreCase("upsert");
        if (upserts && toDataStream) {
            throw new SettingException(
                    SinkSettings.WRITE_METHOD, "a data stream accepts new documents only: set insert");
        }
        String versionHeader = text(SinkSettings.VERSION_HEADER);
        if (upserts && versionHeader != null) {
            throw SettingException.of(SinkSettings.VERSION_HEADER, "versions need {write.method=insert}");
        }
        return new ChangeMaker.Rules(
                indexName(namesDataStream ? stream : null),
                settings.getBoolean(SinkSettings.KEY_IGNORE) || toDataStream,
                Set.copyOf(settings.getList(SinkSettings.KEY_IGNORE_TOPICS)),
                settings.getBoolean(SinkSettings.KEY_REQUIRED),
                settings.getBoolean(SinkSettings.GENERATED_IDS),
                upserts,
                SettingValues.choice(settings, SinkSettings.NULL_VALUES, NullValues.class),
                toDataStream,
                text(SinkSettings.DATA_STREAM_TIMESTAMP),
                versionHeader);
    }

    /** @param streamType null for an index or an external resource */
    private IndexName indexName(@Nullable String streamType) {
        if (!external.byTopic().isEmpty()) {
            return new IndexName("", external.byTopic());
        }
        return streamType == null
                ? indexName(
                        SinkSettings.INDEX,
                        settings.getString(SinkSettings.INDEX),
                        ExternalResources.byTopic(settings, SinkSettings.INDEX_MAPPING))
                : indexName(
                        SinkSettings.DATA_STREAM_DATASET,
                        streamType + "-" + settings.getString(SinkSettings.DATA_STREAM_DATASET) + "-"
                                + settings.getString(SinkSettings.DATA_STREAM_NAMESPACE),
                        Map.of());
    }

    private static IndexName indexName(String setting, String format, Map<String, String> byTopic) {
        return SettingValues.read(setting, () -> new IndexName(format, byTopic));
    }

    String connector() {
        return connector;
    }

    public ConnectionConfig connection() {
        return connection;
    }

    public ChangeMaker.Rules documentRules() {
        return documents;
    }

    /** Returns whether the timestamps or headers of records go into documents, their versions, or the names of indexes. */
    public boolean needsTopics() {
        return documents.versionHeader() != null
                || (documents.toDataStream() && documents.timestampField() == null)
                || Stream.of(SinkSettings.INDEX, SinkSettings.DATA_STREAM_DATASET, SinkSettings.DATA_STREAM_NAMESPACE)
                        .anyMatch(name -> String.valueOf(text(name)).contains("${timestamp"));
    }

    /** Returns whether documents may be written to aliases only. */
    public boolean requiresAlias() {
        return external.areAliases();
    }

    /** Returns the test for topics whose new fields are left to Elasticsearch. */
    Predicate<String> ignoresSchema() {
        if (Boolean.parseBoolean(text(SinkSettings.SCHEMA_IGNORE))) {
            return topic -> true;
        }
        String topics = Objects.requireNonNullElse(text(SinkSettings.SCHEMA_IGNORE_TOPICS), "");
        return List.of(topics.split("\\s*,\\s*"))::contains;
    }

    public Malformed malformed() {
        return SettingValues.choice(settings, SinkSettings.MALFORMED, Malformed.class);
    }

    /** Returns the reaction to a record that lacks its value, id, version or index. */
    public Malformed invalid() {
        return text(SinkSettings.INVALID) == null
                ? malformed()
                : SettingValues.choice(settings, SinkSettings.INVALID, Malformed.class);
    }

    DocumentJson.Forms forms() {
        return new DocumentJson.Forms(
                settings.getBoolean(SinkSettings.COMPACT_MAPS),
                settings.getString(SinkSettings.LOGICAL_TYPES).equalsIgnoreCase("encoded"));
    }

    public Bulk bulk() {
        return new Bulk(
                settings.getInt(SinkSettings.BATCH_SIZE),
                settings.getLong(SinkSettings.BULK_BYTES),
                settings.getLong(SinkSettings.LINGER_MS),
                settings.getInt(SinkSettings.IN_FLIGHT),
                settings.getInt(SinkSettings.BUFFERED),
                bufferedBytes,
                settings.getLong(SinkSettings.FLUSH_TIMEOUT_MS));
    }

    private @Nullable String text(String name) {
        return SettingValues.text(settings, name);
    }
}

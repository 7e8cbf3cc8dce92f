package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connector.elasticsearch.cluster.ConnectionConfig;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.connector.elasticsearch.task.HeapShare;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.connect.Mirror;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/** The settings of the source, typed and checked. Immutable. */
public final class ElasticsearchSourceConfig {

    /** The place of a document's index, id and version in a record. */
    enum Metadata {
        NONE,
        HEADERS,
        FIELDS
    }

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String SHARD_SEPARATOR = ",";

    /** A document is in memory several times on its way: as response, value and converted record. */
    private static final int HEAP_DIVISOR = 32;

    private final AbstractConfig settings;
    private final ConnectionConfig connection;
    private final String connector;
    private final List<Shard> shards;
    private final @Nullable JsonNode query;
    private final int documentBytesMax;
    private final boolean isMirror;

    /** @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy */
    public ElasticsearchSourceConfig(Map<String, String> properties) {
        settings = new AbstractConfig(SourceSettings.DEFINITION, properties, false);
        connection = new ConnectionConfig(settings);
        connector = Objects.requireNonNullElse(properties.get("name"), "elasticsearch-source");
        if (indexes().isEmpty()) {
            throw new SettingException(SourceSettings.INDEXES, "name at least one index, or a pattern such as logs-*");
        }
        query = query(SettingValues.text(settings, SourceSettings.QUERY));
        isMirror = Mirror.isEnabled(properties);
        if (isMirror && field() != null) {
            throw new SettingException(SourceSettings.FIELD, "a mirror reads all documents: remove the setting");
        }
        documentBytesMax = HeapShare.bytes(properties, HEAP_DIVISOR);
        String ofTask = properties.getOrDefault(SourceSettings.TASK_SHARDS, "");
        shards = ofTask.isEmpty()
                ? List.of()
                : Arrays.stream(ofTask.split(SHARD_SEPARATOR)).map(Shard::parse).toList();
    }

    private static @Nullable JsonNode query(@Nullable String text) {
        if (text == null) {
            return null;
        }
        JsonNode query;
        try {
            query = JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new SettingException(SourceSettings.QUERY, "no JSON: " + e.getOriginalMessage());
        }
        // As it is copied from a search.
        JsonNode inner = query.size() == 1 && query.has("query") ? query.get("query") : query;
        if (!inner.isObject() || inner.size() != 1) {
            throw new SettingException(
                    SourceSettings.QUERY,
                    "expected one query such as {\"term\": {\"status\": \"paid\"}}; combine several with bool");
        }
        return inner;
    }

    /** Returns the settings that give a task its shards. */
    public static Map<String, String> ofTask(List<Shard> shards) {
        return Map.of(
                SourceSettings.TASK_SHARDS,
                String.join(SHARD_SEPARATOR, shards.stream().map(Shard::toText).toList()));
    }

    public ConnectionConfig connection() {
        return connection;
    }

    public String connector() {
        return connector;
    }

    public List<String> indexes() {
        return settings.getList(SourceSettings.INDEXES);
    }

    boolean isMirror() {
        return isMirror;
    }

    public boolean describesEmpty() {
        return hasSchema() && settings.getBoolean(SourceSettings.TABLE_DEFINITIONS);
    }

    public List<Shard> shards() {
        return shards;
    }

    public String topic(Shard shard) {
        return settings.getString(SourceSettings.TOPIC_PREFIX) + shard.source();
    }

    /** Returns null if documents are read in the order of their changes. */
    public @Nullable String field() {
        return SettingValues.text(settings, SourceSettings.FIELD);
    }

    /** Returns null for all documents. */
    @Nullable
    JsonNode query() {
        return query;
    }

    long delayMs() {
        return isMirror ? 0 : settings.getLong(SourceSettings.DELAY_MS);
    }

    long pollIntervalMs() {
        return isMirror ? Integer.MAX_VALUE : settings.getLong(SourceSettings.POLL_INTERVAL_MS);
    }

    public long indexPollIntervalMs() {
        return settings.getLong(SourceSettings.INDEX_POLL_INTERVAL_MS);
    }

    int batchRows() {
        return settings.getInt(SourceSettings.BATCH_ROWS);
    }

    int documentBytesMax() {
        return documentBytesMax;
    }

    boolean hasSchema() {
        return settings.getString(SourceSettings.FORMAT).equalsIgnoreCase("schema");
    }

    Set<String> arrays() {
        return Set.copyOf(settings.getList(SourceSettings.ARRAYS));
    }

    Metadata metadata() {
        return SettingValues.choice(settings, SourceSettings.METADATA, Metadata.class);
    }
}

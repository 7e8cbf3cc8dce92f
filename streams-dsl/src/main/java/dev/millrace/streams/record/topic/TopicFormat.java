package dev.millrace.streams.record.topic;

import dev.millrace.rows.schema.SymbolChanges;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.avro.AvroTopics;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Creates the serdes of an application's typed input topics and of its output topics without a serde. Any thread. */
public final class TopicFormat {

    public static final TopicFormat DEFAULT = new TopicFormat(Format.CONNECT_JSON, Map.of());

    /** The setting with the Protobuf messages that a query reads, or {@code *} for any. The first that a file has gives the columns. */
    public static final String MESSAGES = "protobuf.messages";

    private final Format format;
    private final Map<String, ?> settings;
    private final Runnable onOtherSchema;
    private final SymbolChanges symbolChanges = new SymbolChanges();
    private @Nullable AvroTopics avro;

    /** @param settings the settings for serdes, with those of the registry's client */
    public TopicFormat(Format format, Map<String, ?> settings) {
        this(format, settings, () -> {});
    }

    /** @param onOtherSchema runs when a deserializer reads another schema than in its previous record */
    public TopicFormat(Format format, Map<String, ?> settings, Runnable onOtherSchema) {
        this.onOtherSchema = onOtherSchema;
        this.format = format;
        this.settings = settings;
    }

    /**
     * Returns a serde that reads a class, and writes each value by its own class.
     *
     * @throws ConfigException if the format is Avro and the settings of the registry are missing or wrong
     */
    public <T> Serde<T> serde(Class<T> type, boolean isKey) {
        if (format == Format.AVRO) {
            avro();
        }
        return new RecordSerde<>(this, DeclaredType.of(type), own -> Shapes.of(own, isReadable()), isKey);
    }

    /** Returns a serde that reads a type, and writes values of one shape. It needs the registry from its first record on. */
    public <T> Serde<T> serde(DeclaredType type, Shape shape, boolean isKey) {
        return new RecordSerde<>(this, type, any -> shape, isKey);
    }

    /** Returns whether readers may lack the schema, so that times are written as text. */
    public boolean isReadable() {
        return format == Format.JSON || format == Format.JSON_TEXT_KEYS;
    }

    /** Returns whether a key of this type is plain text, however much it looks like JSON. */
    boolean writesAsText(DeclaredType key) {
        return format == Format.JSON_TEXT_KEYS && key.raw() == String.class;
    }

    public static List<String> messagesIn(Map<String, ?> settings) {
        return Stream.of(Objects.toString(settings.get(MESSAGES), "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    List<String> messages() {
        return messagesIn(settings);
    }

    /** All deserializers share it, since two versions of a schema may be in different partitions. */
    SymbolChanges symbolChanges() {
        return symbolChanges;
    }

    Runnable onOtherSchema() {
        return onOtherSchema;
    }

    Format format() {
        return format;
    }

    boolean hasRegistry() {
        return settings.get(RegistryConfig.URL) != null;
    }

    synchronized AvroTopics avro() {
        if (!hasRegistry()) {
            throw new ConfigException("Avro needs a schema registry: set " + RegistryConfig.URL + ".");
        }
        try {
            if (avro == null) {
                avro = new AvroTopics(settings);
            }
            return avro;
        } catch (NoClassDefFoundError e) {
            throw new ConfigException(
                    "Avro needs the class " + e.getMessage() + ": add millrace-avro-serde and Avro to the class path.");
        }
    }
}

package dev.millrace.schemas.serde;

import java.util.HashMap;
import java.util.Map;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serdes;

/**
 * An {@link AvroSerializer} with an {@link AvroDeserializer}. In a job:
 *
 * <pre>{@code
 * Serde<GenericRecord> orders = AvroSerde.forValues(context.serdeSettings());
 * Serde<Order> typed = AvroSerde.forValues(Order.class, context.serdeSettings());
 * }</pre>
 */
public final class AvroSerde<T> extends Serdes.WrapperSerde<T> {

    /** Creates a serde that has to be configured, as for {@code default.value.serde}. */
    public AvroSerde() {
        super(new AvroSerializer<>(), new AvroDeserializer<>());
    }

    /** Returns a serde for keys that are generic records or primitives. */
    public static <T> AvroSerde<T> forKeys(Map<String, ?> settings) {
        return configured(settings, true);
    }

    /** Returns a serde for values that are generic records or primitives. */
    public static <T> AvroSerde<T> forValues(Map<String, ?> settings) {
        return configured(settings, false);
    }

    /** Returns a serde that reads all keys as a generated class. */
    public static <T extends SpecificRecord> AvroSerde<T> forKeys(Class<T> type, Map<String, ?> settings) {
        return configured(with(settings, SerdeConfig.KEY_TYPE, type), true);
    }

    /** Returns a serde that reads all values as a generated class. */
    public static <T extends SpecificRecord> AvroSerde<T> forValues(Class<T> type, Map<String, ?> settings) {
        return configured(with(settings, SerdeConfig.VALUE_TYPE, type), false);
    }

    static ConfigException notConfigured() {
        return new ConfigException(
                "The Avro serde has no settings: call configure, or create it with AvroSerde.forKeys or forValues");
    }

    private static <T> AvroSerde<T> configured(Map<String, ?> settings, boolean isKey) {
        var serde = new AvroSerde<T>();
        serde.configure(settings, isKey);
        return serde;
    }

    private static Map<String, Object> with(Map<String, ?> settings, String name, Object value) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(name, value);
        return all;
    }
}

package dev.millrace.connect.worker.factory;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.PlainValues;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.rows.contract.TableSink;
import dev.millrace.rows.contract.TableSource;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.connector.Connector;
import org.jspecify.annotations.Nullable;

/** Tells which of a connector's records replace each other. One thread only, with the connector's class loader. */
public final class RecordIdentity implements AutoCloseable {

    private static final int PLAIN_DIGITS_MAX = 100;

    /** The origin of the identity. */
    public enum Basis {
        SETTING,
        CONNECTOR,

        /** The record's key, which is no identity in a target that keeps all records. */
        GUESS
    }

    private final Basis basis;
    private final Function<ConnectRecord<?>, @Nullable Object> function;

    private RecordIdentity(Basis basis, Function<ConnectRecord<?>, @Nullable Object> function) {
        this.basis = basis;
        this.function = function;
    }

    public static RecordIdentity of(Plugin connector, Map<String, String> config) {
        return switch (DeadLetterSettings.of(config).replayKey()) {
            case NONE -> new RecordIdentity(Basis.SETTING, record -> null);
            case RECORD_KEY -> new RecordIdentity(Basis.SETTING, RecordIdentity::key);
            case AUTO -> ask(connector.newInstance(Connector.class), config);
        };
    }

    @SuppressWarnings("unchecked") // The function gets only records of its connector's kind.
    private static RecordIdentity ask(Connector connector, Map<String, String> config) {
        if (connector instanceof TableSink sink) {
            Function<?, ?> function = sink.recordIdentity(config);
            return new RecordIdentity(Basis.CONNECTOR, (Function<ConnectRecord<?>, @Nullable Object>) function);
        }
        return connector instanceof TableSource source && source.keysIdentifyRows()
                ? new RecordIdentity(Basis.CONNECTOR, ConnectRecord::key)
                : new RecordIdentity(Basis.GUESS, RecordIdentity::key);
    }

    private static @Nullable Object key(ConnectRecord<?> record) {
        return record.key() == null ? null : Arrays.asList(record.topic(), record.key());
    }

    public Basis basis() {
        return basis;
    }

    /** Returns null for a record that is only added. */
    public @Nullable Object of(ConnectRecord<?> record) {
        return function.apply(record);
    }

    /** Returns a digest of Connect data in a topic. The order of fields and the types of equal values don't change it. */
    public static UUID digest(String topic, @Nullable Object identity) {
        var text = new StringBuilder(topic);
        append(PlainValues.json(null, identity), text);
        return UUID.nameUUIDFromBytes(text.toString().getBytes(UTF_8));
    }

    private static void append(JsonNode node, StringBuilder text) {
        text.append('(');
        if (node.isObject()) {
            node.propertyStream().sorted(Map.Entry.comparingByKey()).forEach(field -> {
                append(TextNode.valueOf(field.getKey()), text);
                append(field.getValue(), text);
            });
        } else if (node.isArray()) {
            node.forEach(item -> append(item, text));
        } else if (!node.isNull()) {
            String value = node.isNumber() ? plain(node.decimalValue().stripTrailingZeros()) : node.asText();
            text.append(value.length()).append(':').append(value);
        }
        text.append(')');
    }

    private static String plain(BigDecimal number) {
        return Math.abs((long) number.scale()) > PLAIN_DIGITS_MAX ? number.toString() : number.toPlainString();
    }

    @Override
    public void close() {
        if (function instanceof AutoCloseable resource) {
            Utils.closeQuietly(resource, "the connector's identity of records"); // Logs a failure.
        }
    }
}

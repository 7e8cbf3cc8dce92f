package dev.millrace.operations.records.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.format.Codecs;
import dev.millrace.operations.records.format.Decoded;
import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.format.Payload;
import dev.millrace.operations.records.format.RecordDecoder;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.value.JsonReader;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Makes the filter of a scan from a key and a CEL condition. A filter is for one thread. */
public final class RecordFilter {

    private static final String PLUGIN = "dev.millrace.connector.transforms.ExpressionMatches";

    private RecordFilter() {}

    /**
     * Returns a filter that throws a {@link DataException} for a record on which the condition fails.
     *
     * @param key null for any key
     * @param condition null or blank for none
     */
    public static Predicate<ConsumerRecord<byte[], byte[]>> of(
            @Nullable String key, @Nullable String condition, RecordDecoder decoder, Codecs codecs) {
        Predicate<ConsumerRecord<byte[], byte[]>> ofKey = key == null ? record -> true : new KeyEquals(key, decoder);
        return condition == null || condition.isBlank() ? ofKey : ofKey.and(new Condition(condition, decoder, codecs));
    }

    /** Returns a filter that is made, and its condition compiled, when the first record comes. */
    public static <T> Predicate<T> atFirstRecord(Supplier<Predicate<T>> filters) {
        return new Predicate<>() {
            private @Nullable Predicate<T> filter;

            @Override
            public boolean test(T record) {
                if (filter == null) {
                    filter = filters.get();
                }
                return filter.test(record);
            }
        };
    }

    /** Matches a key by its shown text, by equal JSON, or by the value of its only field. */
    private static final class KeyEquals implements Predicate<ConsumerRecord<byte[], byte[]>> {
        private final String text;
        private final byte[] bytes;
        private final @Nullable Object json;
        private final RecordDecoder decoder;

        KeyEquals(String text, RecordDecoder decoder) {
            this.text = text;
            this.bytes = text.getBytes(UTF_8);
            this.json = parsed(text);
            this.decoder = decoder;
        }

        @Override
        public boolean test(ConsumerRecord<byte[], byte[]> record) {
            if (Arrays.equals(record.key(), bytes)) {
                return true;
            }
            Decoded key = decoder.key(record);
            if (key == null || key.format() == Format.TEXT) {
                return false;
            }
            Payload shown = key.payload();
            if (shown.text().equals(text) || (shown.format().isJson() && isWanted(parsed(shown.text())))) {
                return true;
            }
            if (shown.error() != null) {
                throw new DataException(shown.error());
            }
            return false;
        }

        private boolean isWanted(@Nullable Object key) {
            Object only = key instanceof Map<?, ?> fields && fields.size() == 1
                    ? fields.values().iterator().next()
                    : key;
            return (key != null && key.equals(json)) || (only != null && (only.equals(json) || only.equals(text)));
        }

        private static @Nullable Object parsed(String text) {
            try {
                return JsonReader.read(text);
            } catch (ValueException e) {
                return text;
            }
        }
    }

    /** Runs the predicate of the transforms plugin, with the rules of a pipeline's {@code where}. */
    private static final class Condition implements Predicate<ConsumerRecord<byte[], byte[]>> {
        private final org.apache.kafka.connect.transforms.predicates.Predicate<SinkRecord> cel;
        private final RecordDecoder decoder;

        // Decoding takes most of a search's time, and a condition can only read the variables that it names.
        private final boolean readsKey;
        private final boolean readsValue;
        private final boolean readsHeaders;

        @SuppressWarnings("unchecked") // The plugin is generic in its type of records.
        Condition(String condition, RecordDecoder decoder, Codecs codecs) {
            this.decoder = decoder;
            this.readsKey = condition.contains("key");
            this.readsValue = condition.contains("value");
            this.readsHeaders = condition.contains("headers");
            this.cel = codecs.plugins()
                    .find(PluginType.PREDICATE, PLUGIN, "")
                    .newInstance(org.apache.kafka.connect.transforms.predicates.Predicate.class);
            try {
                PluginScope.run(cel, () -> cel.configure(Map.of("condition", condition, "sql.rules", true)));
            } catch (ConfigException e) {
                throw RequestRefusedException.badRequest(
                        "filter " + Problem.from(e).text().withoutLabel());
            }
        }

        @Override
        public boolean test(ConsumerRecord<byte[], byte[]> record) {
            SchemaAndValue key = data(readsKey ? decoder.key(record) : null);
            SchemaAndValue value = data(readsValue ? decoder.value(record) : null);
            var headers = new ConnectHeaders();
            if (readsHeaders) {
                for (Header header : record.headers()) {
                    headers.add(header.key(), data(RecordDecoder.header(header)));
                }
            }
            var decoded = new SinkRecord(
                    record.topic(),
                    record.partition(),
                    key.schema(),
                    key.value(),
                    value.schema(),
                    value.value(),
                    record.offset(),
                    record.timestamp() < 0 ? null : Long.valueOf(record.timestamp()),
                    record.timestampType(),
                    headers);
            return PluginScope.call(cel, () -> cel.test(decoded));
        }

        private static SchemaAndValue data(@Nullable Decoded decoded) {
            if (decoded != null && decoded.error() != null) {
                throw new DataException(decoded.error());
            }
            return decoded == null ? SchemaAndValue.NULL : decoded.data();
        }
    }
}

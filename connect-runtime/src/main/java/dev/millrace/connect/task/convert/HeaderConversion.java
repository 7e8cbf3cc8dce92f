package dev.millrace.connect.task.convert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.rows.json.SchemaHeader;
import java.util.Arrays;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.jspecify.annotations.Nullable;

/**
 * Converts the headers of records. The rows of a table repeat a few texts, such as the name of its key, and Connect's usual converter
 * would try to parse each as all of its types. Task's thread only.
 */
final class HeaderConversion {

    private static final int RECENT_HEADERS = 4;

    private record Text(byte[] bytes, SchemaAndValue parsed) {}

    private final HeaderConverter converter;

    /** That converter looks at nothing but a header's value. */
    private final boolean isSimple;

    /** By the position among a record's headers. */
    private final @Nullable Text[] recent = new Text[RECENT_HEADERS];

    HeaderConversion(HeaderConverter converter) {
        this.converter = converter;
        this.isSimple = converter.getClass() == SimpleHeaderConverter.class;
    }

    boolean isSimple() {
        return isSimple;
    }

    RecordHeaders toBroker(ConnectRecord<?> record) {
        RecordHeaders result = new RecordHeaders();
        for (var header : record.headers()) {
            result.add(
                    header.key(),
                    isSimple && header.value() instanceof String text
                            ? text.getBytes(UTF_8)
                            : write(record.topic(), header));
        }
        return result;
    }

    private byte @Nullable [] write(String topic, org.apache.kafka.connect.header.Header header) {
        ClassLoader before = PluginScope.enter(converter);
        try {
            return converter.fromConnectHeader(topic, header.key(), header.schema(), header.value());
        } finally {
            PluginScope.leave(before);
        }
    }

    ConnectHeaders fromBroker(ConsumerRecord<byte[], byte[]> record) {
        ConnectHeaders result = new ConnectHeaders();
        for (Header header : record.headers()) {
            if (!SchemaHeader.isNamed(header.key()) && !MirrorRecords.hides(header, record.topic())) {
                result.add(header.key(), parse(record.topic(), header, result.size() % RECENT_HEADERS));
            }
        }
        return result;
    }

    private @Nullable SchemaAndValue parse(String topic, Header header, int position) {
        Text known = recent[position];
        if (known != null && Arrays.equals(header.value(), known.bytes())) {
            return known.parsed();
        }
        SchemaAndValue parsed;
        ClassLoader before = PluginScope.enter(converter);
        try {
            parsed = converter.toConnectHeader(topic, header.key(), header.value());
        } finally {
            PluginScope.leave(before);
        }
        // Only text, since a transformation may change a list or a map.
        if (isSimple && parsed != null && parsed.value() instanceof String) {
            recent[position] = new Text(header.value(), parsed);
        }
        return parsed;
    }
}

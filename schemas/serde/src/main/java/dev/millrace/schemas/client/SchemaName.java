package dev.millrace.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * All that a record says about its schema. Together with its topic, that chooses one schema.
 *
 * @param id an {@code Integer} or a GUID
 * @param origin the topic that a dead letter came from; null for other records
 */
public record SchemaName(Object id, @Nullable String origin) {

    public static SchemaName of(Object id, @Nullable Headers headers) {
        byte[] origin = origin(headers);
        return new SchemaName(id, origin == null ? null : new String(origin, UTF_8));
    }

    static byte @Nullable [] origin(@Nullable Headers headers) {
        if (headers == null) {
            return null;
        }
        Header ofSink = headers.lastHeader("__connect.errors.topic");
        Header header = ofSink != null ? ofSink : headers.lastHeader("__streams.errors.topic");
        return header == null ? null : header.value();
    }

    @Override
    public String toString() {
        return "schema " + id;
    }
}

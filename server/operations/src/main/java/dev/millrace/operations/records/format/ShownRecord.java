package dev.millrace.operations.records.format;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A decoded record. A key or value that is null has no payload.
 *
 * @param timestamp in milliseconds since 1970; -1 if the record has none
 * @param keyBytes the size in the topic; -1 for null
 * @param cut whether a text or the list of headers is shortened
 */
public record ShownRecord(
        int partition,
        long offset,
        long timestamp,
        @Nullable Payload key,
        @Nullable Payload value,
        List<ShownHeader> headers,
        int keyBytes,
        int valueBytes,
        boolean cut) {

    private static final int PREVIEW_CHARS = 400;

    /** A list shows the fields of a schema as columns, so it needs the last ones too. */
    private static final int PREVIEW_ROW_CHARS = 4_000;

    private static final int PREVIEW_HEADERS = 8;

    /** Returns the record as a list carries it. */
    public ShownRecord preview() {
        List<ShownHeader> first = headers.stream()
                .limit(PREVIEW_HEADERS)
                .map(header -> new ShownHeader(
                        Payload.of(Format.TEXT, header.name())
                                .cut(PREVIEW_CHARS)
                                .text(),
                        preview(header.value())))
                .toList();
        boolean shortened = cut || isLong(key) || isLong(value) || !first.equals(headers);
        return new ShownRecord(
                partition, offset, timestamp, preview(key), preview(value), first, keyBytes, valueBytes, shortened);
    }

    private static @Nullable Payload preview(@Nullable Payload payload) {
        return payload == null ? null : payload.cut(previewChars(payload));
    }

    private static int previewChars(Payload payload) {
        return payload.schemaId() == null && payload.schema() == null ? PREVIEW_CHARS : PREVIEW_ROW_CHARS;
    }

    private static boolean isLong(@Nullable Payload payload) {
        return payload != null && payload.text().length() > previewChars(payload);
    }
}

package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.ValueText;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Turns keys into bytes that are equal for equal keys. They sort field by field: whole numbers by value, and all else by text. */
public final class SortKey {

    private SortKey() {}

    public static void require(SinkRecord record) throws BadRowException {
        if (record.key() == null) {
            throw BadRowException.of("the record has no key, which the topics in {table.topics} need");
        }
    }

    public static byte[] of(SinkRecord record) throws BadRowException {
        require(record);
        var text = new StringBuilder();
        try {
            append(record.keySchema(), record.key(), text);
        } catch (ValueException e) {
            throw new BadRowException(e.in("key"));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void append(@Nullable Schema schema, @Nullable Object part, StringBuilder text)
            throws ValueException {
        if (part instanceof Struct struct && ValueText.isNested(part)) {
            for (Field field : struct.schema().fields()) {
                append(field.schema(), Fields.value(struct, field), text);
            }
            return;
        }
        if (part instanceof Long || part instanceof Integer || part instanceof Short || part instanceof Byte) {
            text.append('n').append(HexFormat.of().toHexDigits(((Number) part).longValue() ^ Long.MIN_VALUE));
        } else if (part != null) {
            text.append('t').append(ValueText.COMPACT.of(schema, part).replace("\0", "\0\1"));
        }
        text.append("\0\0");
    }
}

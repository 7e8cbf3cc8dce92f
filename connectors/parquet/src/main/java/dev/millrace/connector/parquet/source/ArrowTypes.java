package dev.millrace.connector.parquet.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.value.JsonReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the types that Arrow's writers store as plain numbers, and name only in the footer. The entry is a message of Arrow's IPC format
 * in Base64. The numbers of its fields are those of Arrow's Message.fbs and Schema.fbs.
 */
final class ArrowTypes {
    static final String ENTRY = "ARROW:schema";

    /** The meaning of a column's numbers. */
    sealed interface Count {}

    record Duration(TimeUnit unit) implements Count {}

    /** @param frequency as pandas names it, such as Q-DEC */
    record Period(String frequency) implements Count {}

    private static final int MESSAGE_HEADER = 2;
    private static final int SCHEMA_FIELDS = 1;
    private static final int FIELD_TYPE_TAG = 2;
    private static final int FIELD_TYPE = 3;
    private static final int FIELD_CHILDREN = 5;
    private static final int FIELD_METADATA = 6;
    private static final int DURATION_TAG = 18;
    private static final List<TimeUnit> UNITS =
            List.of(TimeUnit.SECONDS, TimeUnit.MILLISECONDS, TimeUnit.MICROSECONDS, TimeUnit.NANOSECONDS);
    private static final Pattern FREQUENCY = Pattern.compile("\"freq\"\\s*:\\s*\"([^\"]*)\"");

    private final ByteBuffer bytes;
    private final List<@Nullable Count> leaves = new ArrayList<>();

    /** Ends the walk through a message whose tables refer to each other. */
    private int fieldsLeft;

    private ArrowTypes(ByteBuffer bytes) {
        this.bytes = bytes;
        this.fieldsLeft = bytes.capacity() / Integer.BYTES;
    }

    /**
     * Returns an entry for each scalar field, depth first, which is the order of Parquet's columns.
     *
     * @throws IllegalArgumentException for a damaged message
     */
    static List<@Nullable Count> of(String base64) {
        var types = new ArrowTypes(
                ByteBuffer.wrap(Base64.getDecoder().decode(base64)).order(ByteOrder.LITTLE_ENDIAN));
        try {
            // The length of the message comes first, after a marker since Arrow 0.15.
            int message = types.follow(types.bytes.getInt(0) == -1 ? 2 * Integer.BYTES : Integer.BYTES);
            types.addAll(types.tables(types.follow(types.slot(message, MESSAGE_HEADER)), SCHEMA_FIELDS), 0);
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("it ends too early", e);
        }
        return types.leaves;
    }

    private void addAll(List<Integer> fields, int depth) {
        fieldsLeft -= fields.size();
        if (fieldsLeft < 0 || depth > JsonReader.DEPTH_MAX) {
            throw new IllegalArgumentException("it has too many fields");
        }
        for (int field : fields) {
            List<Integer> children = tables(field, FIELD_CHILDREN);
            if (children.isEmpty()) {
                leaves.add(count(field));
            } else {
                addAll(children, depth + 1);
            }
        }
    }

    private @Nullable Count count(int field) {
        int tag = slot(field, FIELD_TYPE_TAG);
        if (tag != 0 && bytes.get(tag) == DURATION_TAG) {
            int unit = slot(follow(slot(field, FIELD_TYPE)), 0);
            return new Duration(unit == 0 ? TimeUnit.MILLISECONDS : UNITS.get(bytes.getShort(unit)));
        }
        Map<String, String> metadata = new HashMap<>();
        tables(field, FIELD_METADATA).forEach(pair -> metadata.put(text(pair, 0), text(pair, 1)));
        Matcher frequency = FREQUENCY.matcher(metadata.getOrDefault("ARROW:extension:metadata", ""));
        return "pandas.period".equals(metadata.get("ARROW:extension:name")) && frequency.find()
                ? new Period(frequency.group(1))
                : null;
    }

    /** Returns the position of a table's field; 0 if it has its default. */
    private int slot(int table, int number) {
        int layout = table - bytes.getInt(table);
        int entry = Short.BYTES * (2 + number);
        int distance = entry < bytes.getChar(layout) ? bytes.getChar(layout + entry) : 0;
        return distance == 0 ? 0 : table + distance;
    }

    private int follow(int reference) {
        return reference + bytes.getInt(reference);
    }

    private List<Integer> tables(int table, int number) {
        int slot = slot(table, number);
        List<Integer> tables = new ArrayList<>();
        for (int i = 1; slot != 0 && i <= bytes.getInt(follow(slot)); i++) {
            tables.add(follow(follow(slot) + i * Integer.BYTES));
        }
        return tables;
    }

    private String text(int table, int number) {
        int slot = slot(table, number);
        return slot == 0
                ? ""
                : UTF_8.decode(bytes.slice(follow(slot) + Integer.BYTES, bytes.getInt(follow(slot))))
                        .toString();
    }
}

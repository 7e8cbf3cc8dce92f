package dev.millrace.connector.jdbc.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Carries the columns of a table from the source to the sink, where no row shows them. The header's text has a part for the key's
 * columns, and a part for each column: name, type, whether it is optional, logical type, and the parameters of that.
 *
 * @param columns a struct; its arrays have no type for their elements
 */
public record TableDefinition(Schema columns, List<String> key) {

    private static final String HEADER = "__table.definition";

    /** Also keeps header converters from reading the text as a value of another type. */
    private static final String KEY = "key";

    private static final int FIXED_WORDS = 4;

    public Header header() {
        List<String> first = new ArrayList<>(List.of(KEY));
        first.addAll(key);
        StringBuilder text = new StringBuilder(part(first));
        columns.fields().forEach(column -> text.append(';').append(part(words(column))));
        return new ConnectHeaders().addString(HEADER, text.toString()).lastWithName(HEADER);
    }

    private static List<String> words(Field column) {
        Schema type = column.schema();
        List<String> words = new ArrayList<>(List.of(
                column.name(),
                type.type().name(),
                String.valueOf(type.isOptional()),
                Objects.requireNonNullElse(type.name(), "")));
        new TreeMap<>(Objects.requireNonNullElse(type.parameters(), Map.<String, String>of()))
                .forEach((name, value) -> words.addAll(List.of(name, value)));
        return words;
    }

    private static String part(List<String> words) {
        return words.stream().map(word -> URLEncoder.encode(word, UTF_8)).collect(Collectors.joining(","));
    }

    /** Returns whether a record has a definition and no row. */
    public static boolean isAllOf(ConnectRecord<?> record) {
        return record.value() == null
                && record.key() == null
                && record.headers().lastWithName(HEADER) != null;
    }

    /**
     * Returns the definition in a record; null without one.
     *
     * @throws ValueException when the header has another text than that of {@link #header}
     */
    public static @Nullable TableDefinition of(ConnectRecord<?> record) throws ValueException {
        String text = TableHeader.text(record, HEADER);
        try {
            return text == null ? null : parse(text);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DataException e) {
            throw new ValueException("has a damaged header " + HEADER);
        }
    }

    private static TableDefinition parse(String text) {
        List<List<String>> parts =
                Stream.of(text.split(";", -1)).map(TableDefinition::words).toList();
        SchemaBuilder columns = SchemaBuilder.struct();
        parts.stream().skip(1).forEach(words -> columns.field(words.get(0), type(words)));
        List<String> key = parts.get(0).stream().skip(1).toList();
        if (key.stream().anyMatch(name -> columns.field(name) == null)) {
            throw new IllegalArgumentException("a key without a column");
        }
        return new TableDefinition(columns.build(), key);
    }

    private static List<String> words(String part) {
        return Stream.of(part.split(",", -1))
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
    }

    private static Schema type(List<String> words) {
        SchemaBuilder type = SchemaBuilder.type(Schema.Type.valueOf(words.get(1)));
        if (Boolean.parseBoolean(words.get(2))) {
            type.optional();
        }
        if (!words.get(3).isEmpty()) {
            type.name(words.get(3));
        }
        for (int i = FIXED_WORDS; i < words.size(); i += 2) {
            type.parameter(words.get(i), words.get(i + 1));
        }
        return type.build();
    }
}

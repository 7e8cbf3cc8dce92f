package dev.millrace.rows.connect;

import static dev.millrace.rows.connect.ConnectTypes.members;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.JsonReader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The columns and the key of a table. Each row has its columns in its schema, so this travels in a header only where no row shows
 * them: for an empty table, and beside rows whose values need other types.
 *
 * <p>The header's text has a part for the key's columns, and a part for each column: name, type, whether it is optional, logical
 * type, and pairs of a parameter and its value. The pairs whose name begins with # hold the rest of a schema.
 *
 * @param columns a struct
 */
public record TableDescription(Schema columns, List<String> key) {

    public static final String HEADER = "__table.definition";

    /** Also keeps header converters from reading the text as a value of another type. */
    private static final String KEY = "key";

    /** Begins the part with the name and the parameters of the struct itself. */
    private static final String TABLE = "#";

    private static final String VERSION = "#version";
    private static final String MEMBERS = "#members";
    private static final int FIXED_WORDS = 4;

    public Header header() {
        return new ConnectHeaders().addString(HEADER, text()).lastWithName(HEADER);
    }

    public String text() {
        List<String> parts = new ArrayList<>();
        parts.add(part(Stream.concat(Stream.of(KEY), key.stream()).toList()));
        parts.add(TABLE + part(ownWords("", columns)));
        members(columns).forEach((name, type) -> parts.add(part(words(name, type))));
        return String.join(";", parts);
    }

    private static List<String> words(String name, Schema type) {
        List<String> words = ownWords(name, type);
        if (!type.type().isPrimitive()) {
            words.add(MEMBERS);
            words.add(members(type).entrySet().stream()
                    .map(member -> part(words(member.getKey(), member.getValue())))
                    .collect(Collectors.joining(";")));
        }
        return words;
    }

    private static List<String> ownWords(String name, Schema type) {
        List<String> words = new ArrayList<>(List.of(
                name,
                type.type().name(),
                String.valueOf(type.isOptional()),
                Objects.requireNonNullElse(type.name(), "")));
        if (type.parameters() != null) {
            type.parameters().forEach((parameter, value) -> words.addAll(List.of(parameter, value)));
        }
        if (type.version() != null) {
            words.addAll(List.of(VERSION, type.version().toString()));
        }
        return words;
    }

    private static String part(List<String> words) {
        return words.stream().map(word -> URLEncoder.encode(word, UTF_8)).collect(Collectors.joining(","));
    }

    /**
     * Returns the record that stands for an empty table. It has a made-up key if the rows have keys, since a compacted topic refuses a
     * record without one.
     *
     * @param keySchema that of the rows
     */
    public SourceRecord toRecord(
            Map<String, ?> partition, Map<String, ?> offset, String topic, @Nullable Schema keySchema) {
        var record = new SourceRecord(
                partition, offset, topic, keySchema, keySchema == null ? null : Zeros.of(keySchema), null, null);
        record.headers().add(header());
        return record;
    }

    /** Returns whether a record has a description and no row. */
    public static boolean isAllOf(ConnectRecord<?> record) {
        return record.value() == null && record.headers().lastWithName(HEADER) != null;
    }

    /**
     * Returns the description in a record's header; null without one.
     *
     * @throws ValueException when the header has another text than that of {@link #header}
     */
    public static @Nullable TableDescription of(ConnectRecord<?> record) throws ValueException {
        String text = HeaderText.of(record, HEADER);
        return text == null ? null : parse(text);
    }

    /** Returns a row of nulls, without a key, for the record that stands for an empty table. */
    public static <R extends ConnectRecord<R>> R blankRow(R record) throws ValueException {
        Schema columns = Objects.requireNonNull(of(record)).columns();
        return record.newRecord(
                record.topic(), record.kafkaPartition(), null, null, columns, new Struct(columns), record.timestamp());
    }

    /** Reads the result of {@link #text}. */
    public static TableDescription parse(String text) throws ValueException {
        try {
            return parse(List.of(text.split(";", -1)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DataException e) {
            throw new ValueException("has a damaged header " + HEADER);
        }
    }

    private static TableDescription parse(List<String> parts) {
        boolean hasTable = parts.size() > 1 && parts.get(1).startsWith(TABLE);
        SchemaBuilder columns = hasTable ? type(words(parts.get(1)), 0) : SchemaBuilder.struct();
        for (String part : parts.subList(hasTable ? 2 : 1, parts.size())) {
            columns.field(words(part).get(0), type(words(part), 0).build());
        }
        List<String> key = words(parts.get(0)).stream().skip(1).toList();
        if (columns.type() != Schema.Type.STRUCT || key.stream().anyMatch(name -> columns.field(name) == null)) {
            throw new IllegalArgumentException("a key without a column");
        }
        return new TableDescription(columns.build(), key);
    }

    private static List<String> words(String part) {
        return Stream.of(part.split(",", -1))
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
    }

    private static SchemaBuilder type(List<String> words, int depth) {
        if (depth > JsonReader.DEPTH_MAX) {
            throw new IllegalArgumentException("too many levels");
        }
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = FIXED_WORDS; i < words.size(); i += 2) {
            pairs.put(words.get(i), words.get(i + 1));
        }
        SchemaBuilder type = withMembers(Schema.Type.valueOf(words.get(1)), pairs.remove(MEMBERS), depth);
        if (Boolean.parseBoolean(words.get(2))) {
            type.optional();
        }
        if (!words.get(3).isEmpty()) {
            type.name(words.get(3));
        }
        String version = pairs.remove(VERSION);
        return (version == null ? type : type.version(Integer.valueOf(version))).parameters(pairs);
    }

    /** The headers of format 3 have no members. */
    private static SchemaBuilder withMembers(Schema.Type type, @Nullable String text, int depth) {
        Map<String, Schema> members = new LinkedHashMap<>();
        if (text != null && !text.isEmpty()) {
            for (String part : text.split(";", -1)) {
                members.put(words(part).get(0), type(words(part), depth + 1).build());
            }
        }
        Schema value = members.getOrDefault("value", Schema.OPTIONAL_STRING_SCHEMA);
        return switch (type) {
            case ARRAY -> SchemaBuilder.array(value);
            case MAP -> SchemaBuilder.map(members.getOrDefault("key", Schema.STRING_SCHEMA), value);
            default -> {
                SchemaBuilder own = SchemaBuilder.type(type);
                members.forEach(own::field);
                yield own;
            }
        };
    }
}

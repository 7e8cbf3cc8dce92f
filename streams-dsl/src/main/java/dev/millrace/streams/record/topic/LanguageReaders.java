package dev.millrace.streams.record.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.schema.SchemaLanguage;
import dev.millrace.rows.schema.SchemaLanguages;
import dev.millrace.rows.schema.SymbolChanges;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.WireReader;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.Reading;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.json.JsonPayloadReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Reads Protobuf and JSON Schema by way of their JSON, so both have the mapping to classes that JSON has. One thread. */
final class LanguageReaders {

    private final JsonPayloadReader json;
    private final DeclaredType row;
    private final SymbolChanges symbolChanges;

    /** Those of a query; empty for a class. */
    private final List<String> columns;

    /** The messages that may lack columns: those that the user has named, and those that are reported. */
    private final Set<String> accepted;

    private final boolean expectsMainMessage;

    LanguageReaders(JsonPayloadReader json, DeclaredType row, TopicFormat format) {
        List<String> named = format.messages();
        this.json = json;
        this.row = row;
        this.symbolChanges = format.symbolChanges();
        this.columns = row.reading() instanceof Reading.Columns query ? query.names() : List.of();
        this.accepted = new HashSet<>(named);
        this.expectsMainMessage = named.isEmpty() || named.contains("*");
    }

    WireReader.PayloadReader<Object> of(String topic, LinkedSchema written) {
        ParsedSchema schema;
        try {
            schema = language(topic, written.type()).parse(written.text(), written.references());
            symbolChanges.add(topic, schema.symbols(this::readsSymbols));
        } catch (InvalidSchemaException e) {
            throw new BadRecordException(topic, String.valueOf(e.getMessage()));
        }
        Map<String, JsonPayloadReader.Bare> byMessage = new HashMap<>();
        return (record, offset) -> {
            try {
                byte[] document = schema.toJson(record, offset);
                String typeName = columns.isEmpty() ? null : schema.otherMessage(record, offset);
                if (typeName != null && !isAccepted(typeName)) {
                    checkColumns(topic, typeName, document);
                }
                return byMessage
                        .computeIfAbsent(typeName, name -> readerOf(topic, schema, name))
                        .read(document);
            } catch (ValueException e) {
                throw new UnfitValueException(e);
            } catch (InvalidSchemaException e) {
                throw new BadRecordException(topic, String.valueOf(e.getMessage()));
            }
        };
    }

    /** A column of numbers or booleans has one value for each number, or refuses it. */
    private boolean readsSymbols(String field) {
        int index = columns.indexOf(field);
        return index < 0
                ? !(row.reading() instanceof Reading.Columns)
                : !row.argument(index).isNumeric();
    }

    private boolean isAccepted(String type) {
        return accepted.stream().anyMatch(name -> name.equals("*") || ("." + type).endsWith("." + name));
    }

    /** A class names the types that it wants. A query's are those of one version of the schema, so it needs to know this version's. */
    private JsonPayloadReader.Bare readerOf(String topic, ParsedSchema file, @Nullable String message) {
        if (columns.isEmpty()) {
            return json.bare(Map.of());
        }
        Map<String, Object> types =
                (message == null ? file : file.withMessage(message).orElseThrow()).stringTypes();
        if (message == null && expectsMainMessage) {
            warnOfLackingColumns(topic, types);
        }
        return json.bare(types);
    }

    /** Programs that read Protobuf find a renamed field by its number, and give a new one its default. So their users expect no null. */
    private void warnOfLackingColumns(String topic, Map<String, Object> types) {
        List<String> lacking = new ArrayList<>();
        addLacking("", row, types, lacking);
        if (!lacking.isEmpty()) {
            Code.LEFT_OUT.warn(
                    "Topic {} has records whose schema lacks the columns {}, so they are null there, also if they are renamed or have a default; COALESCE gives them a value.",
                    topic,
                    String.join(", ", lacking));
        }
    }

    private static void addLacking(String prefix, DeclaredType wanted, Map<?, ?> written, List<String> lacking) {
        if (wanted.raw() == List.class) {
            Map<?, ?> item = written.get("items") instanceof Map<?, ?> items ? items : written;
            addLacking(prefix, wanted.argument(0), item, lacking);
        } else if (wanted.raw() == Map.class && written.get("values") instanceof Map<?, ?> values) {
            addLacking(prefix, wanted.argument(1), values, lacking);
        } else if (wanted.reading() instanceof Reading.Columns struct
                && written.get("fields") instanceof List<?> fields) {
            Map<Object, Map<?, ?>> byName = new HashMap<>();
            fields.forEach(field -> byName.put(((Map<?, ?>) field).get("field"), (Map<?, ?>) field));
            for (int index = 0; index < struct.names().size(); index++) {
                String name = struct.names().get(index);
                Map<?, ?> field = byName.get(name);
                if (field == null) {
                    lacking.add(prefix + name);
                } else {
                    addLacking(prefix + name + ".", wanted.argument(index), field, lacking);
                }
            }
        }
    }

    /** A query has the columns of a file's first message, unless the user has named another. No record is skipped for a wrong choice. */
    private void checkColumns(String topic, String message, byte[] document) throws ValueException {
        List<String> missing = new ArrayList<>(columns);
        if (JsonReader.read(new String(document, UTF_8)) instanceof Map<?, ?> fields) {
            missing.removeIf(fields::containsKey);
        }
        Problem problem = Code.TABLE_MISMATCH.of(
                "Topic {} has the message {}, which lacks the columns {}; name the query's message first in {} of the job's config, and then any other that it may read.",
                topic,
                message,
                String.join(", ", missing),
                "serde." + TopicFormat.MESSAGES);
        if (missing.size() == columns.size()) {
            throw new ConfigException(problem.toString());
        } else if (!missing.isEmpty()) {
            problem.raise();
        }
        accepted.add(message);
    }

    /** A missing library is no fault of a record, so none is skipped for it. */
    private static SchemaLanguage language(String topic, String type) {
        try {
            return SchemaLanguages.of(type);
        } catch (InvalidSchemaException e) {
            throw new ConfigException("Topic " + topic + ": " + e.getMessage());
        }
    }
}

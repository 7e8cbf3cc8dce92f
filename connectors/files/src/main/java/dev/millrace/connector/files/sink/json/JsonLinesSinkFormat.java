package dev.millrace.connector.files.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.connector.storage.sink.row.Placeholders;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.RecordFields;
import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.type.LogicalType;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes each record as one line of JSON in UTF-8. Lines name their fields, so another schema needs no new file. */
public class JsonLinesSinkFormat implements SinkFormat, RowEncoder {

    public static final ConfigDef DEFINITION = SinkSettings.withCompression(SinkSettings.definition(".jsonl"));

    /** A file that consists of its rows. */
    private static final FileLayout LINES = out -> out::write;

    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .rootValueSeparator("")
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .build();

    private final SinkConfig config;
    private final JsonWriter values;
    private final Set<String> warned = new HashSet<>();
    private final RowBuffer line = new RowBuffer();
    /** Null after a record that has left it within an object. */
    private @Nullable JsonGenerator generator;

    public JsonLinesSinkFormat(Map<String, String> settings) {
        config = new SinkConfig(new AbstractConfig(DEFINITION, settings, false));
        values = new JsonWriter(ValueText.plain(config.zone()), JsonWriter.Option.FLOAT_EXPONENTS);
    }

    @Override
    public SinkConfig config() {
        return config;
    }

    @Override
    public RowEncoder newEncoder(boolean isTable) {
        return this;
    }

    @Override
    public FileLayout layout() {
        return LINES;
    }

    @Override
    public byte[] encode(SinkRecord record, RecordColumns columns) throws BadRowException {
        try {
            JsonGenerator json = generator == null ? JSON.createGenerator(line) : generator;
            generator = null;
            line.clear();
            write(record, columns, json);
            json.writeRaw('\n');
            json.flush();
            generator = json;
            return line.toBytes();
        } catch (ValueException | IOException e) {
            throw new BadRowException(String.valueOf(e.getMessage()));
        }
    }

    private void write(SinkRecord record, RecordColumns columns, JsonGenerator json)
            throws IOException, ValueException, BadRowException {
        if (columns.isWholeValue()) {
            Placeholders.requireNone(record.value());
            if (record.value() instanceof Struct struct) {
                warnOfNullDocuments(struct);
            }
            values.write(json, record.valueSchema(), record.value());
            return;
        }
        json.writeStartObject();
        for (Map.Entry<String, SchemaAndValue> field :
                RecordFields.of(record, columns).entrySet()) {
            warnOfNullDocument(
                    field.getKey(), field.getValue().schema(), field.getValue().value());
            Placeholders.requireNone(field.getKey(), field.getValue().value());
            values.writeField(
                    json,
                    field.getKey(),
                    field.getValue().schema(),
                    field.getValue().value());
        }
        json.writeEndObject();
    }

    private void warnOfNullDocuments(Struct struct) {
        for (Field field : struct.schema().fields()) {
            if (field.schema().name() != null) {
                warnOfNullDocument(field.name(), field.schema(), struct.get(field));
            }
        }
    }

    private void warnOfNullDocument(String name, @Nullable Schema schema, @Nullable Object value) {
        if (ConnectTypes.logicalType(schema) == LogicalType.JSON
                && value instanceof String text
                && text.strip().equals("null")
                && warned.add(name)) {
            Code.CHANGED_VALUE.warn(
                    "Field '{}' has the JSON document null, which readers can't tell from a missing value",
                    Printable.line(name));
        }
    }
}

package dev.millrace.connector.files.confluent;

import dev.millrace.connector.files.sink.json.JsonLinesSinkFormat;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.support.BadRowException;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes lines with Kafka's JSON converter, as Confluent's sink does: times are numbers, and decimals Base64 by default. */
final class ConverterLines implements SinkFormat, RowEncoder {

    private final JsonLinesSinkFormat own;
    private final JsonConverter converter = new JsonConverter();

    ConverterLines(Map<String, String> settings, String decimalFormat) {
        own = new JsonLinesSinkFormat(settings);
        converter.configure(
                Map.of(
                        "schemas.enable",
                        "false",
                        "decimal.format",
                        decimalFormat,
                        "replace.null.with.default",
                        "false"),
                false);
    }

    @Override
    public SinkConfig config() {
        return own.config();
    }

    @Override
    public RowEncoder newEncoder(boolean isTable) {
        return this;
    }

    @Override
    public FileLayout layout() {
        return own.layout();
    }

    @Override
    public byte[] encode(SinkRecord record, RecordColumns columns) throws BadRowException {
        if (record.valueSchema() == null) {
            return own.encode(record, columns); // The converter would refuse a decimal.
        }
        try {
            byte[] json = converter.fromConnectData(record.topic(), record.valueSchema(), record.value());
            byte[] line = Arrays.copyOf(json, json.length + 1);
            line[json.length] = '\n';
            return line;
        } catch (DataException e) {
            throw new BadRowException(String.valueOf(e.getMessage()));
        }
    }
}

package dev.millrace.connector.files.confluent;

import dev.millrace.connector.files.sink.json.JsonLinesSinkFormat;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.support.BadRowException;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes lines with Kafka's JSON converter, as Confluent's sink does: times are numbers, and decimals Base64 by default. */
final class ConverterLines extends JsonLinesSinkFormat {

    private final JsonConverter converter = new JsonConverter();

    ConverterLines(Map<String, String> settings, String decimalFormat) {
        super(settings);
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
    public byte[] encode(SinkRecord record, RecordColumns columns) throws BadRowException {
        if (record.valueSchema() == null) {
            return super.encode(record, columns); // The converter would refuse a decimal.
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

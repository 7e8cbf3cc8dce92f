package dev.millrace.cli.command.records;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.format.Draft;
import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.format.Payload;
import dev.millrace.operations.records.format.RecordLines;
import dev.millrace.operations.records.format.ShownHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the records of {@code millrace produce} from its options and its lines. One thread. */
final class Drafts {

    private final @Nullable String key;
    private final @Nullable String separator;
    private final @Nullable String message;
    private final @Nullable Integer partition;
    private final boolean keepsPartitions;
    private final List<ShownHeader> headers = new ArrayList<>();
    private final Format keyFormat;
    private final Format valueFormat;

    /** Whether a line is a whole record, and not only a value. Null until the first line decides. */
    private @Nullable Boolean ofRecords;

    Drafts(Invocation invocation, Format keyFormat, Format valueFormat) throws UsageException {
        this.key = invocation.value("key").orElse(null);
        this.separator = invocation
                .value("key-separator")
                .map(text -> text.replace("\\t", "\t"))
                .orElse(null);
        this.message = invocation.value("message").orElse(null);
        this.partition = invocation.number("partition", 0).orElse(null);
        this.keepsPartitions = invocation.has("keep-partitions");
        this.keyFormat = keyFormat;
        this.valueFormat = valueFormat;
        if ("".equals(separator)) {
            throw new UsageException("--key-separator is empty: give a character, such as :");
        }
        for (String header : invocation.values("header")) {
            String[] parts = header.split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty()) {
                throw new UsageException("--header " + header + ": expected NAME=VALUE");
            }
            headers.add(new ShownHeader(parts[0], Payload.of(Format.TEXT, parts[1])));
        }
        Optional<String> input = invocation.value("input");
        if (input.isPresent() && !List.of("values", "records").contains(input.get())) {
            throw new UsageException("--input " + input.get() + ": expected values or records");
        }
        this.ofRecords = input.map("records"::equals).orElse(separator == null ? null : Boolean.FALSE);
    }

    Draft tombstone() {
        return new Draft(payload(keyFormat, key), null, headers, partition, null);
    }

    Draft of(String line) {
        if (ofRecords == null) {
            ofRecords = RecordLines.isWritten(line);
        }
        if (ofRecords) {
            return withOptions(RecordLines.read(line, keepsPartitions));
        }
        if (separator == null) {
            return new Draft(
                    payload(keyFormat, key), withMessage(payload(valueFormat, line)), headers, partition, null);
        }
        int at = line.indexOf(separator);
        if (at < 0) {
            throw RequestRefusedException.badRequest(
                    "it lacks the separator '" + separator + "': write KEY" + separator + "VALUE");
        }
        return new Draft(
                payload(keyFormat, line.substring(0, at)),
                withMessage(payload(valueFormat, line.substring(at + separator.length()))),
                headers,
                partition,
                null);
    }

    /** Options have the last word over the fields of a record. */
    private Draft withOptions(Draft read) {
        List<ShownHeader> all = new ArrayList<>(read.headers());
        all.addAll(headers);
        return new Draft(
                key == null ? inFormat(keyFormat, read.key()) : payload(keyFormat, key),
                withMessage(inFormat(valueFormat, read.value())),
                all,
                partition == null ? read.partition() : partition,
                read.timestamp());
    }

    private @Nullable Payload withMessage(@Nullable Payload value) {
        return value == null || message == null
                ? value
                : new Payload(value.format(), value.text(), value.schemaId(), message, value.schema(), null);
    }

    private static @Nullable Payload inFormat(Format format, @Nullable Payload payload) {
        return payload == null || format == Format.AUTO
                ? payload
                : new Payload(format, payload.text(), payload.schemaId(), payload.message(), payload.schema(), null);
    }

    private static @Nullable Payload payload(Format format, @Nullable String text) {
        return text == null ? null : Payload.of(format, text);
    }
}

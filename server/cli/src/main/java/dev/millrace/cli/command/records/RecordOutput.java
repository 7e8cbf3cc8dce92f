package dev.millrace.cli.command.records;

import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.format.Payload;
import dev.millrace.operations.records.format.RecordDecoder;
import dev.millrace.operations.records.format.RecordLines;
import dev.millrace.operations.records.format.ShownRecord;
import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.server.TerminalText;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Prints a line for each record, up to a limit, or until the reader of the output is gone. One thread. */
final class RecordOutput {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final PrintWriter out;
    private final RecordDecoder decoder;
    private final boolean json;
    private long wanted;

    RecordOutput(PrintWriter out, RecordDecoder decoder, boolean json, long limit) {
        this.out = out;
        this.decoder = decoder;
        this.json = json;
        this.wanted = limit;
    }

    /** Returns how many further records it takes. */
    long wanted() {
        return wanted;
    }

    void print(Collection<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (wanted == 0) {
                break;
            }
            ShownRecord shown = decoder.show(record);
            // In JSON, control characters occur only in strings, where the escapes mean the same.
            out.append(TerminalText.line(json ? RecordLines.write(record.topic(), shown) : text(shown)))
                    .append('\n');
            wanted--;
        }
        if (out.checkError()) { // Flushes.
            wanted = 0;
        }
    }

    private static String text(ShownRecord record) {
        String headers = record.headers().stream()
                .filter(header -> !SchemaHeader.isNamed(header.name()))
                .map(header -> header.name() + "=" + text(header.value(), "(null)"))
                .collect(Collectors.joining(", "));
        return (record.timestamp() < 0 ? "(no time)" : TIME.format(Instant.ofEpochMilli(record.timestamp())))
                + "  " + record.partition() + ":" + record.offset()
                + "  " + text(record.key(), "(no key)")
                + "  " + text(record.value(), "(tombstone)")
                + (headers.isEmpty() ? "" : "  [" + headers + "]");
    }

    private static String text(@Nullable Payload payload, String absent) {
        if (payload == null) {
            return absent;
        }
        String text = payload.format().isJson() ? RecordLines.oneLine(payload.text()) : payload.text();
        return (payload.format() == Format.HEX ? "0x" : "")
                + (text.isEmpty() ? "(empty)" : text)
                + (payload.error() == null ? "" : " (" + payload.error() + ")");
    }
}

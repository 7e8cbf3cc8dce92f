package dev.millrace.cli.command.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.console.records.Sender;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** Reads lines of UTF-8 that end in LF or CRLF, without a byte order mark and without the empty ones. One thread. */
final class InputLines {

    private final InputStream in;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private long number;

    InputLines(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** Returns the number of the line that was read last, from 1. */
    long number() {
        return number;
    }

    /** Returns the next line; null at the end. */
    @Nullable
    String next() throws IOException {
        for (int first = in.read(); first >= 0; first = in.read()) {
            number++;
            String line = read(first);
            int start = number == 1 && line.startsWith("\uFEFF") ? 1 : 0;
            int end = line.length() - (line.endsWith("\r") ? 1 : 0);
            if (start < end) {
                return line.substring(start, end);
            }
        }
        return null;
    }

    private String read(int first) throws IOException {
        bytes.reset();
        for (int next = first; next >= 0 && next != '\n'; next = in.read()) {
            if (bytes.size() == Sender.RECORD_BYTES_MAX) {
                throw RequestRefusedException.badRequest(
                        "it is longer than " + (Sender.RECORD_BYTES_MAX >> 20) + " MiB: write one record per line");
            }
            bytes.write(next);
        }
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw RequestRefusedException.badRequest(
                    "it is not UTF-8: convert the input, or send bytes with --value-format hex");
        }
    }
}

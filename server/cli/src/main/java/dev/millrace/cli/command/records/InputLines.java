package dev.millrace.cli.command.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.Sender;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import org.jspecify.annotations.Nullable;

/** Reads lines of UTF-8 that end in LF, CRLF or CR, without a byte order mark and without the empty ones. One thread. */
final class InputLines {

    private final InputStream in;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CharsetDecoder decoder = UTF_8.newDecoder();
    private final byte[] buffer = new byte[1 << 16];
    private int position;
    private int limit;
    private long number;
    private boolean afterCr;

    InputLines(InputStream in) {
        this.in = in;
    }

    /** Returns the number of the line that was read last, from 1. */
    long number() {
        return number;
    }

    /** Returns the next line; null at the end. */
    @Nullable
    String next() throws IOException {
        while (hasBytes()) {
            boolean endsCrlf = afterCr && buffer[position] == '\n';
            afterCr = false;
            if (endsCrlf) {
                position++;
                continue;
            }
            number++;
            String line = read();
            int start = number == 1 && line.startsWith("\uFEFF") ? 1 : 0;
            if (start < line.length()) {
                return line.substring(start);
            }
        }
        return null;
    }

    private String read() throws IOException {
        bytes.reset();
        boolean ended = false;
        while (!ended && hasBytes()) {
            int end = position;
            while (end < limit && buffer[end] != '\n' && buffer[end] != '\r') {
                end++;
            }
            bytes.write(buffer, position, end - position);
            ended = end < limit;
            afterCr = ended && buffer[end] == '\r';
            position = ended ? end + 1 : end;
            if (bytes.size() > Sender.RECORD_BYTES_MAX) {
                throw RequestRefusedException.badRequest(
                        "it is longer than " + (Sender.RECORD_BYTES_MAX >> 20) + " MiB: write one record per line");
            }
        }
        try {
            return decoder.decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
        } catch (CharacterCodingException e) {
            throw RequestRefusedException.badRequest(
                    "it is not UTF-8: convert the input, or send bytes with --value-format hex");
        }
    }

    private boolean hasBytes() throws IOException {
        if (position == limit) {
            position = 0;
            limit = in.read(buffer);
        }
        return limit > 0;
    }
}

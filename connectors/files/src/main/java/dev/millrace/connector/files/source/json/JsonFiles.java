package dev.millrace.connector.files.source.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.files.source.json.frame.FramePosition;
import dev.millrace.connector.files.source.json.frame.FrameReader;
import dev.millrace.connector.files.source.json.frame.RecordFrames;
import dev.millrace.connector.storage.source.config.MalformedRows;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.text.FileEncoding;
import java.io.IOException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Opens the records of a JSON file. */
final class JsonFiles {

    private JsonFiles() {}

    /** @param position null for the beginning */
    static RecordFrames frames(SourceFile file, JsonSettings settings, @Nullable FramePosition position)
            throws IOException {
        FileEncoding encoding = encoding(file);
        FramePosition from = position == null ? new FramePosition(encoding.textOffset(), 0, false, 0) : position;
        var rules = new FrameReader.Rules(
                settings.rowBytesMax(),
                file.endIsFinal(),
                settings.files().onMalformedRow() != MalformedRows.FAIL,
                settings.recordsField());
        return new RecordFrames(new FrameReader(file.bytes().from(from.offset()), encoding.charset(), from, rules));
    }

    /** @throws ConnectException for an unsupported charset */
    static FileEncoding encoding(SourceFile file) {
        try {
            return file.head().encoding(UTF_8);
        } catch (IllegalArgumentException e) {
            throw new ConnectException(file.path() + ": " + e.getMessage(), e);
        }
    }
}

package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.config.MalformedRows;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Makes sure that a mirror has read whole files: it would take the missing rows of an unfinished export for deleted ones. */
final class WholeInput {

    /** A writer that pauses for longer, between two rows, can't be told from a finished one. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final Map<String, String> PARTITION = Map.of(Mirror.PARTITION, "#files");
    private static final int BLANK_BYTES_MAX = 512;
    private static final String FILLED = "filled";
    private static final String FIELDS = "fields";
    private static final String ENDS_LINES = "ends.lines";

    private final SourceFormat format;
    private final InputFiles input;
    private final InstantSource clock;
    private final Set<FileLook> files;
    private final Instant quietAt;
    private final Map<String, Object> traits = new HashMap<>(Map.of(FILLED, true, ENDS_LINES, true));

    /** @throws ConnectException for a file that is empty or ends within a line, if no file of the last comparison was like that */
    WholeInput(SourceFormat format, OffsetStorageReader offsets, InstantSource clock) throws IOException {
        SourceConfig config = format.config();
        if (config.follow() || config.cleanup().isOn() || config.onMalformedRow() != MalformedRows.FAIL) {
            throw new ConnectException(
                    "a mirror needs all rows of its files for each comparison: remove the settings that follow or move files, or skip rows");
        }
        this.input = new InputFiles(config, clock);
        this.clock = clock;
        this.format = format;
        this.files = looks();
        Instant newest = files.stream()
                .map(file -> file.modified().toInstant())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        this.quietAt = Collections.min(List.of(newest, clock.instant())).plus(QUIET);
        Map<String, Object> before =
                Objects.requireNonNullElse(offsets.offset(PARTITION), Map.of(FILLED, files.size() == 1));
        if (before.get(FIELDS) instanceof String known) {
            format.keepFields(known);
        }
        for (FileLook file : files) {
            if (isBlank(file)) {
                lose(
                        FILLED,
                        before,
                        file,
                        " is empty, so it may be unfinished; if it has no rows, write its header, or [] for JSON");
            } else if (format.mayEndWithinRow() && !endsLine(file)) {
                lose(
                        ENDS_LINES,
                        before,
                        file,
                        " ends within a line, unlike the last export, so it may be unfinished; if it is whole, add a line break");
            }
        }
    }

    private void lose(String trait, Map<String, Object> before, FileLook file, String refusal) {
        if (Boolean.TRUE.equals(before.get(trait))) {
            boolean isNew = Duration.between(file.modified().toInstant(), clock.instant())
                            .abs()
                            .compareTo(QUIET)
                    < 0;
            throw isNew ? new RetriableException(file.path() + refusal) : new ConnectException(file.path() + refusal);
        }
        traits.put(trait, false);
    }

    /** A failed export may have written a line break or a byte order mark, or compressed nothing. */
    private static boolean isBlank(FileLook file) throws IOException {
        if (file.bytes() > BLANK_BYTES_MAX) {
            return false;
        }
        try (FileBytes bytes = FileBytes.open(file.path())) {
            return new String(bytes.read(0, BLANK_BYTES_MAX), StandardCharsets.ISO_8859_1)
                    .matches("[\\s\\x00\\xef\\xbb\\xbf\\xfe\\xff]*");
        }
    }

    /** A compressed file shows its own end. UTF-16 may have a zero after the line break. */
    private static boolean endsLine(FileLook file) throws IOException {
        try (FileBytes bytes = FileBytes.open(file.path())) {
            return bytes.size().isEmpty()
                    || new String(bytes.read(Math.max(0, file.bytes() - 2), 2), StandardCharsets.ISO_8859_1)
                            .matches("(?s).?[\\r\\n][\\x00\\x1a]?");
        }
    }

    private Set<FileLook> looks() throws IOException {
        return Set.copyOf(FileRegister.looks(input.list()));
    }

    /**
     * Returns the offset that ends the reading; null while the files are too new to tell.
     *
     * @throws RetriableException when they have changed since the start
     */
    SourceEvent.@Nullable Offset confirm() throws IOException {
        if (clock.instant().isBefore(quietAt)) {
            return null;
        }
        if (!looks().equals(files)) {
            throw new RetriableException("the files have changed while they were read, and are read again");
        }
        traits.put(FIELDS, format.knownFields());
        return new SourceEvent.Offset(PARTITION, traits);
    }
}

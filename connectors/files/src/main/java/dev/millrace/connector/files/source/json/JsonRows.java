package dev.millrace.connector.files.source.json;

import dev.millrace.connector.files.source.json.frame.Frame;
import dev.millrace.connector.files.source.json.frame.FramePosition;
import dev.millrace.connector.files.source.json.frame.Parsed;
import dev.millrace.connector.files.source.json.frame.RecordFrames;
import dev.millrace.connector.storage.source.config.FileRanges;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.connector.storage.text.MalformedRowException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** The objects of a JSON file. */
final class JsonRows implements RowCursor {

    static final String TYPES = "types";
    private static final String IN_ARRAY = "array";
    private static final String TAKEN = "envelope.records";

    private static final int BYTES_PER_CHARACTER = 8;

    private final Location path;
    private final RecordFrames frames;
    private final FolderColumns folders;
    private final FileRanges ranges;
    /** Null when only the checksums of rows are needed. */
    private final @Nullable TopicSchema schema;

    private final CRC32C crc = new CRC32C();
    private @Nullable Frame current;
    private @Nullable Struct value;
    private @Nullable RecordShape shape;
    private @Nullable MalformedRowException failure;
    private long nextSurveyOffset;
    private Map<String, Object> formatState = Map.of();
    private String stateTypes = "";
    private FramePosition statePosition = new FramePosition(0, 0, false, 0);

    JsonRows(SourceFile file, JsonSettings settings, @Nullable TopicSchema schema, @Nullable FilePosition position)
            throws IOException {
        this.path = file.path();
        this.frames = settings.frames(file, position == null ? null : framePosition(position));
        this.schema = schema;
        this.ranges = settings.files().ranges();
        this.folders =
                new FolderColumns(settings.files().hasFolderFields().orElse(false) ? FolderFields.of(path) : Map.of());
    }

    private static FramePosition framePosition(FilePosition stored) {
        return new FramePosition(
                stored.offset(),
                stored.line(),
                Boolean.TRUE.equals(stored.formatState().get(IN_ARRAY)),
                stored.formatState().get(TAKEN) instanceof Number taken ? taken.intValue() : 0);
    }

    @Override
    public boolean next() throws IOException {
        Parsed<Struct> parsed;
        do {
            parsed = schema == null || !ranges.hasByte(offset()) ? null : schema.tryDecode(frames);
            current = parsed == null ? frames.next() : parsed.frame();
        } while (current != null && !ranges.hasByte(current.offset()));
        if (current != null && schema != null) {
            try {
                value = folders.addTo(parsed == null ? decode(current, schema) : parsed.value());
                shape = schema.shape(value.schema());
                failure = null;
            } catch (MalformedRowException e) {
                failure = e;
            }
        }
        return current != null;
    }

    private Struct decode(Frame record, TopicSchema types) throws MalformedRowException, UnavailableException {
        Struct fitting = types.decode(record);
        if (fitting != null) {
            return fitting;
        }
        types.extend(path, record);
        // A survey reads a compressed file from its beginning. Doubled distances keep the sum linear.
        if (offset() >= nextSurveyOffset) {
            types.survey(List.of(path), frames.position());
            nextSurveyOffset = 2 * offset() + 1;
        }
        return Objects.requireNonNull(types.decode(record), "the types hold each record that they have observed");
    }

    private Frame frame() {
        return Objects.requireNonNull(current);
    }

    @Override
    public Struct value() throws MalformedRowException {
        if (failure != null) {
            throw failure;
        }
        return Objects.requireNonNull(value);
    }

    @Override
    public RecordShape shape() {
        return Objects.requireNonNull(shape);
    }

    @Override
    public long line() {
        return frame().line();
    }

    @Override
    public long start() {
        return frame().offset();
    }

    @Override
    public String text() {
        return frame().text();
    }

    @Override
    public long crc() {
        crc.reset();
        crc.update(frame().bytes(), frame().start(), frame().length());
        return crc.getValue();
    }

    @Override
    public long recordBytes() {
        return (long) frame().length() * BYTES_PER_CHARACTER + (schema == null ? 0 : schema.slots() * Integer.BYTES);
    }

    @Override
    public long offset() {
        return frames.position().offset();
    }

    @Override
    public long linesBefore() {
        return frames.position().lines();
    }

    @Override
    public Map<String, Object> formatState() {
        FramePosition position = frames.position();
        String types = schema == null ? "" : schema.stored();
        if (!types.equals(stateTypes)
                || position.isInArray() != statePosition.isInArray()
                || position.taken() != statePosition.taken()) {
            formatState =
                    new HashMap<>(Map.of(TYPES, types, IN_ARRAY, position.isInArray(), TAKEN, (long) position.taken()));
            formatState.values().removeAll(List.of("", false, 0L));
            stateTypes = types;
            statePosition = position;
        }
        return formatState;
    }
}

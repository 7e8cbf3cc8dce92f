package dev.millrace.connector.files.source.json.frame;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.connector.storage.text.MalformedRowException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns the records of a file, and takes them out of envelopes such as <code>{"data": [...], "meta": {...}}</code>. One thread. */
public final class RecordFrames {

    private final FrameReader reader;
    private final @Nullable String recordsField;
    private List<Frame> enclosed = List.of();
    private int taken;
    private FramePosition beforeEnvelope;
    private FramePosition position;

    public RecordFrames(FrameReader reader) {
        this.reader = reader;
        this.recordsField = reader.recordsField();
        this.position = reader.position();
        this.beforeEnvelope = position;
    }

    public FramePosition position() {
        return position;
    }

    /**
     * Reads the next record in one pass, which succeeds for most valid records outside envelopes. Its frame is the same as from {@link #next}.
     *
     * @param reading without side effects, since it may also see a malformed record
     * @return null if the record is left for {@link #next}, or there is none
     */
    public <T> @Nullable Parsed<T> tryParse(Frame.Reading<T> reading) throws IOException {
        if (recordsField != null) {
            return null;
        }
        Parsed<T> parsed = reader.tryParse(reading);
        position = reader.position();
        return parsed;
    }

    /** Returns null when there is no further complete record. */
    public @Nullable Frame next() throws IOException {
        while (taken >= enclosed.size()) {
            beforeEnvelope = reader.position();
            Frame frame = reader.next();
            if (frame == null || recordsField == null || reader.position().taken() == FramePosition.IN_ENVELOPE) {
                position = reader.position();
                return frame;
            }
            if (beforeEnvelope.taken() == FramePosition.IN_ENVELOPE) {
                beforeEnvelope = new FramePosition(
                        frame.offset(), frame.line() - 1, reader.position().isInArray(), 0);
            }
            enclosed = open(frame);
            taken = beforeEnvelope.taken();
        }
        Frame record = enclosed.get(taken++);
        position = taken == enclosed.size()
                ? reader.position()
                : new FramePosition(beforeEnvelope.offset(), beforeEnvelope.lines(), beforeEnvelope.isInArray(), taken);
        return record;
    }

    /** An object without the field is a record itself. */
    private List<Frame> open(Frame envelope) {
        try {
            List<Frame> inField = FrameParser.read(envelope, json -> {
                List<Frame> records = new ArrayList<>();
                boolean hasField = false;
                for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                    json.nextToken();
                    if (name.equals(recordsField)) {
                        hasField = true;
                        addRecords(json, envelope, records);
                    }
                    json.skipChildren();
                }
                return hasField ? records : null;
            });
            return inField == null ? List.of(envelope) : inField;
        } catch (MalformedRowException e) {
            return List.of(new Frame(
                    envelope.bytes(),
                    envelope.start(),
                    envelope.length(),
                    envelope.offset(),
                    envelope.line(),
                    e.reason()));
        }
    }

    private static void addRecords(JsonParser json, Frame envelope, List<Frame> records) throws IOException {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                records.add(slice(json, envelope));
            }
        } else if (!json.hasToken(JsonToken.VALUE_NULL)) {
            records.add(slice(json, envelope));
        }
    }

    private static Frame slice(JsonParser json, Frame envelope) throws IOException {
        JsonLocation first = json.currentTokenLocation();
        String problem = json.hasToken(JsonToken.START_OBJECT) ? null : Frame.NO_OBJECT;
        json.skipChildren().finishToken();
        int length = (int) (json.currentLocation().getByteOffset() - first.getByteOffset());
        return new Frame(
                envelope.bytes(),
                envelope.start() + (int) first.getByteOffset(),
                length,
                envelope.offset(),
                envelope.line() + first.getLineNr() - 1,
                problem);
    }
}

package dev.millrace.connector.files.source.json;

import dev.millrace.connector.files.source.json.frame.Frame;
import dev.millrace.connector.files.source.json.frame.FramePosition;
import dev.millrace.connector.files.source.json.frame.Parsed;
import dev.millrace.connector.files.source.json.frame.RecordFrames;
import dev.millrace.connector.files.source.json.type.DetectedTypes;
import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.Printable;
import java.io.IOException;
import java.time.Clock;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads ahead of the records, so that their schema holds the later ones too, and changes seldom. One use. */
final class JsonSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(JsonSurvey.class);

    /** The next record waits for the survey, and so does a task's stop. */
    private static final long BYTES_MAX = 50_000_000;

    /** The requests for an object take as long as so many bytes. */
    private static final long OBJECT_BYTES = 250_000;

    private final JsonSettings settings;
    private final DetectedTypes types;
    private long bytesLeft = BYTES_MAX;

    JsonSurvey(JsonSettings settings, DetectedTypes types) {
        this.settings = settings;
        this.types = types;
    }

    /** Observes the first files of the input, and returns whether those were all that will come. */
    boolean ofInput() throws UnavailableException {
        for (Location file : new InputFiles(settings.files(), Clock.systemUTC()).listPresent()) {
            if (bytesLeft > 0) {
                ofFile(file, null);
            }
        }
        types.unseen()
                .forEach(path -> LOG.warn(
                        "The first records have no field '{}'; check the name in its settings", Printable.line(path)));
        return bytesLeft > 0 && !settings.files().follow();
    }

    /** @param position null for the beginning */
    void ofFile(Location path, @Nullable FramePosition position) throws UnavailableException {
        bytesLeft -= path.isRemote() ? OBJECT_BYTES : 0;
        try (SourceFile file = SourceFile.open(path, settings.files())) {
            ofRecords(path, JsonFiles.frames(file, settings, position));
        } catch (UnavailableException e) {
            throw e;
        } catch (IOException | KafkaException e) {
            // The task reports it when it reaches the file.
            LOG.debug("can't look for types: file={} error={}", path, e.toString());
        }
    }

    private void ofRecords(Location path, RecordFrames frames) throws IOException {
        Frame.Reading<Boolean> isKnown = types::isKnown;
        while (bytesLeft > 0) {
            Parsed<Boolean> parsed = frames.tryParse(isKnown);
            Frame frame = parsed == null ? frames.next() : parsed.frame();
            if (frame == null) {
                return;
            }
            bytesLeft -= frame.length();
            if (parsed == null || !parsed.value()) {
                observe(path, frame);
            }
        }
    }

    private void observe(Location path, Frame frame) {
        try {
            observe(types, path, frame);
        } catch (MalformedRowException e) {
            LOG.trace("The task reports this row when it reaches it: file={} line={}", path, frame.line());
        }
    }

    /** Extends the types by a record, and warns of the fields in which it has a value of another kind. */
    static void observe(DetectedTypes types, Location path, Frame frame) throws MalformedRowException {
        types.observe(frame).forEach((field, type) -> {
            String name = Printable.line(field);
            LOG.warn(
                    "Field '{}' is {}, since {}:{} has a value of another kind; field.{}.type chooses another type",
                    name,
                    type,
                    path,
                    frame.line(),
                    name);
        });
    }
}

package dev.millrace.connector.files.source.json;

import dev.millrace.connector.files.source.json.frame.Frame;
import dev.millrace.connector.files.source.json.frame.FrameParser;
import dev.millrace.connector.files.source.json.frame.FramePosition;
import dev.millrace.connector.files.source.json.frame.Parsed;
import dev.millrace.connector.files.source.json.frame.RecordFrames;
import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.format.FileSurvey;
import dev.millrace.connector.storage.source.format.OffsetText;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.document.DetectedTypes;
import dev.millrace.rows.connect.document.RecordDecoder;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the schema of a task's records. It reads ahead of them, so that the schema holds later ones too, and changes seldom. One thread at a time. */
final class TopicSchema {

    private static final Logger LOG = LoggerFactory.getLogger(TopicSchema.class);

    /** The requests for an object take as long as so many bytes. */
    private static final long OBJECT_BYTES = 250_000;

    private final JsonSettings settings;
    private final Set<String> warned = new HashSet<>();
    private final DetectedTypes types;

    /** Null until the types are settled, and after they have grown. */
    private @Nullable RecordDecoder decoder;

    private final Frame.Reading<Struct> decoding =
            json -> Objects.requireNonNull(decoder).of(json);
    private @Nullable RecordShape shape;
    private String stored = "";
    private boolean needsSurvey = true;

    TopicSchema(JsonSettings settings) {
        this.settings = settings;
        this.types = new DetectedTypes(settings.typeRules());
        this.decoder = settings.selectedFields();
    }

    void restore(String storedTypes) {
        if (decoder == null) {
            OffsetText.unpack(storedTypes, types::restore);
            needsSurvey = false;
        }
    }

    /** Keeps the fields of earlier types in which the survey finds no value. */
    void keepFields(String storedTypes) {
        stored = storedTypes;
    }

    List<String> untyped() {
        return types.untyped();
    }

    /** Returns the types for a source offset; empty if none are detected. */
    String stored() {
        return stored;
    }

    /** Decodes the next record in one pass. Returns null if it is left for {@link #decode}. */
    @Nullable
    Parsed<Struct> tryDecode(RecordFrames frames) throws IOException {
        return decoder == null ? null : frames.tryParse(decoding);
    }

    /** Returns null for a record that needs {@link #extend}. */
    @Nullable
    Struct decode(Frame record) throws MalformedRowException, UnavailableException {
        return FrameParser.read(record, decoder()::of);
    }

    /** Returns the decoder for the types so far. Without stored types, the first records of the input decide them. */
    RecordDecoder decoder() throws UnavailableException {
        if (decoder == null) {
            boolean isComplete = needsSurvey && surveyInput();
            decoder = types.settle(isComplete, this::onMissingName);
            try {
                stored = OffsetText.packed(types.stored());
            } catch (ValueException e) {
                throw new ConnectException(
                        "the names of the fields are too long to be stored; name those to read in fields", e);
            }
        }
        return decoder;
    }

    /** Observes the first files of the input, and returns whether those were all that will come. */
    private boolean surveyInput() throws UnavailableException {
        FileSurvey survey = survey(new InputFiles(settings.files(), Clock.systemUTC()).listPresent(), null);
        for (String path : types.unseen()) {
            Code.INVALID_SETTING.warn(
                    "The first records have no field '{}'; check the name in its settings", Printable.line(path));
        }
        if (!stored.isEmpty()) {
            OffsetText.unpack(stored, types::addUnobserved);
        }
        needsSurvey = false;
        return survey.goesOn() && !settings.files().follow();
    }

    /** Extends the types by the records of files: those from a position, or all if it is null. */
    FileSurvey survey(List<Location> files, @Nullable FramePosition from) throws UnavailableException {
        return FileSurvey.of(
                files, settings.files(), (file, survey) -> observe(file.path(), settings.frames(file, from), survey));
    }

    private void observe(Location file, RecordFrames frames, FileSurvey survey) throws IOException {
        Frame.Reading<Boolean> needsWiderTypes = types::observe;
        survey.count(file.isRemote() ? OBJECT_BYTES : 0);
        while (survey.goesOn()) {
            Parsed<Boolean> parsed = frames.tryParse(needsWiderTypes);
            Frame record = parsed == null ? frames.next() : parsed.frame();
            if (record == null) {
                return;
            }
            survey.count(record.length());
            try {
                if (parsed == null || parsed.value()) {
                    extend(file, record);
                }
            } catch (MalformedRowException e) {
                LOG.trace("The task reports this row when it reaches it: file={} line={}", file, record.line());
            }
        }
    }

    /** Extends the types by a record, and warns of the fields in which it has a value of another kind. */
    void extend(Location file, Frame record) throws MalformedRowException {
        FrameParser.read(record, types::observe);
        decoder = null;
        types.accept().forEach((field, type) -> {
            String name = Printable.line(field);
            Code.CHANGED_VALUE.warn(
                    "Field '{}' is {}, since {}:{} has a value of another kind; {field.{}.type} chooses another type",
                    name,
                    type,
                    file,
                    record.line(),
                    name);
        });
    }

    private void onMissingName(String field) {
        if (warned.add(field)) {
            String name = Printable.line(field);
            Code.CHANGED_VALUE.warn(
                    "The objects in field '{}' differ in their names, and get null for those that they lack;"
                            + " {field.{}.type=json} keeps them as they are written",
                    name,
                    name);
        }
    }

    /** @throws MalformedRowException while no record has had the fields for key and time */
    @SuppressWarnings("ReferenceEquality")
    RecordShape shape(Schema ofRecord) throws MalformedRowException {
        if (shape == null || shape.valueSchema() != ofRecord) {
            try {
                shape = new RecordShape(
                        ofRecord, settings.key(), settings.files().timestampField());
            } catch (IllegalArgumentException e) {
                throw new MalformedRowException(Problem.from(e).edit(Printable::line));
            }
        }
        return shape;
    }

    long slots() {
        return decoder == null ? 0 : decoder.slots();
    }
}

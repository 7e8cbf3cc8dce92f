package dev.millrace.schemas.converter.write;

import dev.millrace.rows.Printable;
import dev.millrace.rows.avro.AvroTypes;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/** Says why a subject refuses a schema, by the name that a field has in Connect. A registry gives only a path of positions. */
public final class Conflicts {

    private Conflicts() {}

    /** Returns the first conflict of a schema, even in its widened form, with the subject's latest version. */
    public static String describe(Schema own, Schema widened, Schema latest) {
        return find(widened, latest, true)
                .or(() -> find(latest, own, false))
                .or(() -> find(own, latest, true))
                .map(Printable::line)
                .orElse("it conflicts with a version before the latest");
    }

    private static Optional<String> find(Schema reader, Schema writer, boolean readerIsNew) {
        if (Widening.reads(reader, writer)) {
            return Optional.empty();
        }
        Schema read = AvroTypes.withoutNull(reader);
        Schema written = AvroTypes.withoutNull(writer);
        if (read.getType() == Schema.Type.RECORD
                && written.getType() == Schema.Type.RECORD
                && read.getName().equals(written.getName())) {
            for (Schema.Field field : read.getFields()) {
                String name = "field " + AvroTypes.connectName(field);
                Schema.Field other = written.getField(field.name());
                if (other == null && !field.hasDefaultValue()) {
                    return Optional.of(
                            name + (readerIsNew ? " is new and has no default" : " is missing and has no default"));
                }
                if (other != null && !Widening.reads(field.schema(), other.schema())) {
                    return Optional.of(name + change(field.schema(), other.schema(), readerIsNew));
                }
            }
        }
        return Optional.of("it" + change(reader, writer, readerIsNew));
    }

    private static String change(Schema reader, Schema writer, boolean readerIsNew) {
        String now = text(readerIsNew ? reader : writer);
        String before = text(readerIsNew ? writer : reader);
        return now.equals(before)
                ? " has other parts than in the latest version"
                : " is " + now + ", and " + before + " in the latest version";
    }

    private static String text(Schema type) {
        return AvroTypes.branches(type).stream()
                .map(branch -> (branch.getType() == Schema.Type.RECORD ? "record " : "") + branch.getFullName())
                .collect(Collectors.joining(" or "));
    }
}

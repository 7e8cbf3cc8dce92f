package dev.millrace.rows.connect.document;

import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.value.JsonReader;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts the fields that the settings name, from any depth of an object. */
public final class SelectedFields implements RecordDecoder {

    /**
     * A field of the record.
     *
     * @param paths the first one with a value counts
     * @param fallback the value when none has one
     */
    public record Selection(
            String name,
            List<String> paths,
            DeclaredType type,
            @Nullable Object fallback) {

        @Nullable
        Object from(@Nullable Object object) throws ValueException {
            for (String path : paths) {
                SchemaAndValue found = Fields.find(object, path);
                if (found != null && found.value() != null) {
                    return type.convert(found.value());
                }
            }
            if (fallback == null && !type.schema().isOptional()) {
                throw new ValueException("is null or missing");
            }
            return fallback;
        }
    }

    private final List<Selection> selections;
    private final Schema schema;
    private final FieldSetter[] setters;

    public SelectedFields(List<Selection> selections) {
        SchemaBuilder struct = SchemaBuilder.struct();
        selections.forEach(
                selection -> struct.field(selection.name(), selection.type().schema()));
        this.selections = selections;
        this.schema = struct.build();
        this.setters = FieldSetter.of(schema.fields());
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public Struct of(JsonParser json) throws IOException, ValueException {
        Object object = JsonReader.read(json.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION));
        Struct struct = new Struct(schema);
        for (int i = 0; i < setters.length; i++) {
            try {
                setters[i].setUnchecked(struct, selections.get(i).from(object));
            } catch (ValueException e) {
                throw e.in(selections.get(i).name());
            }
        }
        return struct;
    }

    @Override
    public long slots() {
        return setters.length;
    }
}

package dev.millrace.schemas.converter;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectView;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.schema.SchemaLanguages;
import dev.millrace.rows.schema.SymbolChanges;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.StoredSchema;
import dev.millrace.schemas.client.WireReader;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;

/** Reads Protobuf and JSON Schema with the fields that a job sees. So a pipeline's sinks and the commands take any record of the registry. */
final class LanguagePayloads {

    private final String part;
    private final SymbolChanges symbolChanges = new SymbolChanges();

    LanguagePayloads(String part) {
        this.part = part;
    }

    WireReader.PayloadReader<SchemaAndValue> of(String topic, LinkedSchema written) {
        String start = "the " + part + " can't be read as " + StoredSchema.titleOf(written.type()) + ": ";
        ConnectView view;
        try {
            ParsedSchema schema = SchemaLanguages.of(written.type()).parse(written.text(), written.references());
            symbolChanges.add(topic, schema.symbols(field -> true));
            view = ConnectView.of(schema);
        } catch (InvalidSchemaException e) {
            throw new BadRecordException(topic, start + e.getMessage());
        }
        return (record, offset) -> {
            try {
                return view.toConnect(record, offset);
            } catch (ValueException | InvalidSchemaException e) {
                throw Code.BAD_ROW.of("{}{}", start, e.getMessage()).inside(DataException::new);
            }
        };
    }
}

package dev.millrace.rows.connect.document;

import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts JSON objects to structs of one schema. One thread at a time. */
public interface RecordDecoder {

    Schema schema();

    /** Returns null for a record that needs further fields or wider types. */
    @Nullable
    Struct of(JsonParser json) throws IOException, ValueException;

    /** Returns the number of fields in the last record's structs, with those that are null. */
    long slots();
}

package dev.millrace.connector.files.source.json.type;

import dev.millrace.connector.files.source.json.frame.Frame;
import dev.millrace.connector.storage.text.MalformedRowException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts JSON objects to structs of one schema. One thread at a time. */
public interface RecordDecoder {

    Schema schema();

    /** Returns null for a record that needs further fields or wider types. */
    @Nullable
    Struct decode(Frame record) throws MalformedRowException;

    /** Returns the number of fields in the last record's structs, with those that are null. */
    long slots();
}

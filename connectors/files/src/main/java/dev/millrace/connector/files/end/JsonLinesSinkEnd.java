package dev.millrace.connector.files.end;

import dev.millrace.connector.storage.end.FileSinkEnd;
import dev.millrace.rows.contract.end.Trait;

/** Files with a JSON object on each line. */
public final class JsonLinesSinkEnd extends FileSinkEnd {

    public JsonLinesSinkEnd() {
        super(JsonLinesSourceEnd.TYPE, "dev.millrace.connector.files.JsonLinesSinkConnector", Trait.NESTED_AS_JSON);
    }
}

package dev.millrace.connector.elasticsearch.sink.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Cells;
import dev.millrace.rows.connect.JsonCells;
import dev.millrace.rows.connect.KeyedCells;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.connect.verify.TargetRow.Effect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** Gives the expected and the stored documents of one index the same form. An id counts only if it is made of a record's own key. */
final class IndexRows {
    private static final String ID = "_id";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The ids of records without a key: topic, partition and offset, or those from a repair. */
    private static final Pattern MADE_UP = Pattern.compile("[^+]+\\+\\d+\\+[-0-9a-f]+");

    private final String index;
    private final boolean upserts;
    private final JsonCells fields = new JsonCells();
    private final KeyedCells byId;

    /** The fields that upserts write. The others may belong to another writer. */
    private final Set<String> upserted = new HashSet<>();

    /** The number of documents without an id of their own that have been retired. */
    long retired;

    private KeyedCells byValues;
    private boolean hasIds;
    private boolean hasOthers;
    private boolean hasForeignFields;
    private boolean isKeylessMirror;
    private boolean hasRowsBeyondMirror;

    IndexRows(String index, boolean upserts) {
        this.index = index;
        this.upserts = upserts;
        this.byId = new KeyedCells(index, List.of(ID));
        this.byValues = new KeyedCells(index, List.of());
    }

    static boolean hasOwnId(Change change) {
        return change.replacesByKey() && !Mirror.isKeyless(change.record());
    }

    static String madeUpId(Change change) {
        return change.record().originalTopic() + "+0+" + UUID.randomUUID();
    }

    TargetRow deleted(Change change) {
        hasIds = true;
        return byId.row(new Cells(List.of(ID), new String[] {change.id()}), Effect.DELETES);
    }

    TargetRow expected(Change change, byte[] document) throws ValueException {
        Cells cells = fields.of(document);
        if (upserts) {
            upserted.addAll(cells.names());
        }
        if (hasOwnId(change)) {
            hasIds = true;
            return byId.row(cells.with(ID, change.id()), Effect.REPLACES);
        }
        if (!hasOthers) {
            byValues = new KeyedCells(index, KeyedCells.keyColumns(change.record(), cells.names()));
            hasOthers = true;
            isKeylessMirror = change.replacesByKey();
        }
        return byValues.row(cells, Effect.ADDS);
    }

    TargetRow found(String id, JsonNode source) throws IOException {
        if (!upserted.isEmpty() && source instanceof ObjectNode object) {
            int count = object.size();
            hasForeignFields |= object.retain(upserted).size() < count;
        }
        try {
            Cells cells = fields.of(JSON.writeValueAsBytes(source));
            hasRowsBeyondMirror |= isKeylessMirror && MADE_UP.matcher(id).matches();
            boolean isById = !hasOthers || (hasIds && !MADE_UP.matcher(id).matches());
            return isById ? byId.row(cells.with(ID, id), Effect.REPLACES) : byValues.row(cells, Effect.ADDS);
        } catch (ValueException e) {
            throw new IOException("a document " + e.reason(), e);
        }
    }

    List<String> omissions() {
        List<String> lines = new ArrayList<>();
        if (hasForeignFields) {
            lines.add("index " + index + " has fields that no upsert writes, which are not compared");
        }
        if (hasRowsBeyondMirror) {
            lines.add("index " + index
                    + " has repaired rows of a table without a key, which its mirror can't delete; reload that table");
        }
        return lines;
    }
}

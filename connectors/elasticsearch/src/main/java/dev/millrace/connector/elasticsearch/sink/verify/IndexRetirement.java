package dev.millrace.connector.elasticsearch.sink.verify;

import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.Indexes;
import dev.millrace.connector.elasticsearch.sink.RetiredDocuments;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.Retirement;
import dev.millrace.rows.connect.verify.TargetRow;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Lists the documents of old rows. Rows without an id are found by reading their index, once for each batch. */
final class IndexRetirement implements Retirement {
    private final IndexTarget target;
    private final Rest rest;
    private final RetiredDocuments.Listing list;
    private final Map<String, RowHashes> sought = new HashMap<>();
    private long soughtCount;

    IndexRetirement(IndexTarget target, Rest rest, RetiredDocuments.Listing list) {
        this.target = target;
        this.rest = rest;
        this.list = list;
    }

    @Override
    public void add(TargetRow row) {
        String index = row.layout().table();
        if (!Indexes.isName(index)) {
            return; // The cluster has refused this row.
        }
        try {
            if (row.effect() != TargetRow.Effect.ADDS && row.layout().keys() > 0) {
                list.add(index, Objects.requireNonNull(row.values()[0]));
            } else {
                sought.computeIfAbsent(index, name -> RowHashes.ofRows()).add(row);
                if (++soughtCount % RowHashes.BATCH_MAX == 0) {
                    addSought();
                }
            }
        } catch (IOException e) {
            throw target.failure("list the old documents", e);
        }
    }

    /** Takes all equal documents, since a later batch would find the same first one again. */
    private void addSought() throws IOException {
        for (Map.Entry<String, RowHashes> table : sought.entrySet()) {
            IndexRows rows = target.rowsOf(table.getKey());
            IndexScan.read(rest, table.getKey(), (index, id, source) -> {
                if (table.getValue().contains(rows.found(id, source))) {
                    list.add(index, id);
                    rows.retired++;
                }
            });
        }
        sought.clear();
    }

    @Override
    public void finish() {
        try {
            addSought();
            list.finish();
        } catch (IOException e) {
            throw target.failure("list the old documents", e);
        }
    }
}

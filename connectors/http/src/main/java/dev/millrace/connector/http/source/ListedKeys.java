package dev.millrace.connector.http.source;

import com.carrotsearch.hppc.LongObjectHashMap;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.paging.PageAddress;
import dev.millrace.rows.contract.problem.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Owns the keys of one listing. A key may return on another page with other values: either its row has changed and moved, or the key is not
 * unique. Only in the second case does the earlier page still have its row.
 */
final class ListedKeys {

    private record Origin(PageAddress page, int hashOfRow) {}

    private final LongObjectHashMap<Origin> origins = new LongObjectHashMap<>();

    /** The earlier row of the last key that has returned with other values. */
    private @Nullable Origin contested;

    /** Returns whether the key is new. */
    boolean add(long key, ObjectNode row, PageAddress page) {
        Origin first = origins.get(key);
        if (first == null) {
            origins.put(key, new Origin(page, row.hashCode()));
        } else if (first.hashOfRow != row.hashCode() && !first.page.equals(page)) {
            contested = first;
        }
        return first == null;
    }

    int size() {
        return origins.size();
    }

    /** Returns whether two rows may share a key. It may request one page again, so call it after the last one. */
    boolean mayHideRows(PageReader reader) throws InterruptedException {
        Origin first = contested;
        if (first == null) {
            return false;
        }
        try {
            List<ObjectNode> rows = reader.attempt(first.page).rows();
            return rows == null || rows.stream().anyMatch(row -> row.hashCode() == first.hashOfRow);
        } catch (ProblemException outage) {
            return true;
        }
    }
}

package dev.millrace.connector.http.source;

import com.carrotsearch.hppc.LongHashSet;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.connector.http.client.ApiClient;
import dev.millrace.connector.http.client.ClientConfig;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.connector.http.json.SentRows;
import dev.millrace.connector.http.paging.PageAddress;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists the rows of a source: those behind its URL, or behind one URL for each row of its parent. */
final class Resource {

    /** Gives the cursor for the rows that are listed next; null for all rows. */
    interface Cursors {

        /** For a parent, which is always listed whole, since it need not change with its children. */
        Cursors NONE = parent -> null;

        /** @param parent a hash of its values in the request; 0 without one */
        @Nullable
        String of(long parent);
    }

    private final SourceConfig config;
    private final ApiClient client;
    private final @Nullable Resource parent;
    private final String identity;
    private final ApiMemory memory;

    /** @param stored an earlier result of {@link #memories} */
    Resource(SourceConfig config, Function<ClientConfig, ApiClient> clients, Map<String, ?> stored) {
        this.config = config;
        this.client = clients.apply(config.client);
        this.parent = config.parent == null ? null : new Resource(config.parent, clients, stored);
        this.identity = config.identity();
        this.memory = ApiMemory.of(stored.get(identity));
    }

    /** Returns the {@link ApiMemory} of this resource and of each ancestor, as an offset. */
    Map<String, String> memories() {
        Map<String, String> all = parent == null ? new HashMap<>() : parent.memories();
        all.put(identity, memory.toJson());
        return all;
    }

    /** Returns null if the listing is whole, and otherwise the reason why it may lack rows. */
    @Nullable
    Problem list(Cursors cursors, Listing.Pages out) throws InterruptedException {
        var evidence = new Evidence(memory, config.settings.getList(SourceConfig.IGNORE));
        if (parent == null) {
            new Listing(config, client, evidence, Map.of(), out)
                    .read(addressOf(cursors.of(0), MissingNode.getInstance()));
            return evidence.end();
        }
        var asked = new LongHashSet();
        Set<String> emptyFields = new TreeSet<>();
        Problem ofParent = parent.list(Cursors.NONE, parents -> {
            for (ObjectNode row : parents) {
                List<String> lacking = fieldsLackingIn(row);
                if (!lacking.isEmpty()) {
                    emptyFields.addAll(lacking);
                    continue;
                }
                Map<String, JsonNode> columns = new LinkedHashMap<>();
                config.parentColumns.forEach((column, field) -> columns.put(column, JsonTrees.at(row, field)));
                long hash = SentRows.hash(columns.toString());
                if (asked.add(hash)) {
                    new Listing(config, client, evidence, columns, out).read(addressOf(cursors.of(hash), row));
                }
            }
        });
        if (asked.isEmpty() && !emptyFields.isEmpty()) {
            evidence.doubt(Code.INCOMPLETE_TARGET.of(
                    "No children are read, since no parent has a value in {}; check that name in {http.url}.",
                    String.join(", ", emptyFields)));
        }
        Problem own = evidence.end();
        return ofParent != null ? ofParent : own;
    }

    /** Returns the request's fields for which a parent has no value. Fails unless such a parent may be left out. */
    private List<String> fieldsLackingIn(JsonNode parentRow) {
        List<String> lacking = config.parentColumns.values().stream()
                .filter(field -> JsonTrees.textAt(parentRow, field) == null)
                .toList();
        if (!lacking.isEmpty() && !config.settings.getBoolean(SourceConfig.SKIP_MISSING)) {
            throw Code.INVALID_SETTING.error(
                    "field {} is null or missing in a parent, and the request needs it; correct {http.url}, or set {http.skip.missing=true} to leave such parents out",
                    lacking.get(0));
        }
        return lacking;
    }

    private PageAddress addressOf(@Nullable String cursor, JsonNode parentRow) {
        String from = cursor != null ? cursor : SettingValues.text(config.settings, SourceConfig.CURSOR_START);
        JsonNode start = from == null
                ? MissingNode.getInstance()
                : from.matches("0|[1-9]\\d{0,17}") ? LongNode.valueOf(Long.parseLong(from)) : TextNode.valueOf(from);
        Map<String, String> columns = config.parentColumns;
        boolean lacksCursor = from == null && !columns.containsValue(SourceConfig.CURSOR_FIELD);
        try {
            return config.request.fill(
                    field -> columns.containsValue(field) ? JsonTrees.at(parentRow, field) : start,
                    lacksCursor ? SourceConfig.CURSOR_FIELD : null);
        } catch (ValueException e) {
            throw Code.INVALID_SETTING
                    .of(
                            "{}; correct {http.url}, or set {http.cursor.start} for a cursor in a path or beside other filters",
                            e)
                    .toException(e);
        }
    }
}

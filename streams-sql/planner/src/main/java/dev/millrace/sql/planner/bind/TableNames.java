package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;

import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.SqlException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the view or table that a name in a text means. */
final class TableNames {
    private static final String DEFAULT_SCHEMA = "public.";
    private static final String FULL_REFRESH = "compile it with dbt compile --full-refresh";

    /** @param alias qualifies its columns in the query */
    record Found(String name, boolean isView, String alias) {}

    private final Catalog catalog;
    private final Map<String, String> relations;
    private final Predicate<String> isReadable;
    private final NameIndex views = new NameIndex();

    /** The views of a dbt project, by each name that PostgreSQL takes for their relations. */
    private final Map<String, String> models = new HashMap<>();

    private List<String> indexed = List.of();
    private NameIndex tables = new NameIndex();

    /** Made at its first use, since the catalog may have to ask each source. */
    private @Nullable NameIndex origins;

    /**
     * @param relations those of the text's views, if it is a dbt project
     * @param isReadable whether the present statement can read a view
     */
    TableNames(Catalog catalog, Map<String, String> relations, Predicate<String> isReadable) {
        this.catalog = catalog;
        this.relations = relations;
        this.isReadable = isReadable;
        relations.forEach((view, relation) -> {
            String inDatabase = Names.tail(relation, "schema.table");
            models.put(relation, view);
            models.put(inDatabase, view);
            if (inDatabase.startsWith(DEFAULT_SCHEMA)) {
                models.put(inDatabase.substring(DEFAULT_SCHEMA.length()), view);
            }
        });
    }

    void addView(String name) {
        if (!relations.containsKey(name)) {
            views.add(name, name);
        }
    }

    /**
     * @param reader the name of the present statement
     * @param queries the names that its {@code WITH} defines, for a hint
     * @throws SqlException unless exactly one fits
     */
    Found find(String written, String reader, Collection<String> queries) {
        String model = models.get(written);
        if (reader.equals(model)) {
            throw readsItself(written);
        } else if (model != null) {
            return new Found(model, true, written);
        }
        List<String> own = only(views.endingLike(written), isReadable);
        return Names.matching(written, own, name -> name).stream()
                .findFirst()
                .map(view -> new Found(view, true, view))
                .or(() -> catalog.model(written).map(name -> new Found(name, false, written)))
                .or(() -> byName(written))
                .or(() -> bySchema(written, own))
                .orElseThrow(() -> unknown(written, reader, queries));
    }

    private Optional<Found> byName(String written) {
        // Reading a later job adds its views to the catalog.
        List<String> names = catalog.names();
        if (!names.equals(indexed)) {
            indexed = names;
            tables = NameIndex.of(names, name -> name);
            origins = null;
        }
        List<String> candidates = tables.endingLike(written);
        List<String> whole = Names.matching(written, candidates, name -> name);
        List<String> found =
                whole.isEmpty() ? Names.matching(written, candidates, name -> Names.tail(name, written)) : whole;
        return single(written, found).map(name -> new Found(name, false, name));
    }

    private Optional<Found> bySchema(String written, List<String> own) {
        if (!written.contains(".")) {
            return Optional.empty();
        }
        if (origins == null) {
            origins = NameIndex.of(indexed, catalog::origin);
        }
        List<String> found = Names.inSchema(
                written,
                concat(own, origins.endingLike(written)),
                tables.startsLike(written) || views.startsLike(written),
                name -> own.contains(name) ? name : catalog.origin(name));
        return single(written, found).map(name -> new Found(name, own.contains(name), written));
    }

    private static Optional<String> single(String written, List<String> found) {
        if (found.size() > 1) {
            throw new SqlException("the table '" + written + "' is ambiguous: write " + String.join(" or ", found));
        }
        return found.stream().findFirst();
    }

    private SqlException unknown(String written, String reader, Collection<String> queries) {
        if (!relations.isEmpty()) {
            String remedy =
                    relations.containsKey(written) ? "read the model with ref()" : "add it to the tables of a source";
            return new SqlException("no source has the table '" + written + "': " + remedy);
        }
        SqlException unknown = Names.unknown(
                "table",
                written,
                concat(
                        concat(queries, only(views.all(), isReadable)),
                        map(indexed, name -> Names.tail(name, written))));
        return written.endsWith("." + reader)
                ? new SqlException(
                        unknown.getMessage() + "; if " + reader + " is an incremental model of dbt, " + FULL_REFRESH)
                : unknown;
    }

    private static SqlException readsItself(String written) {
        return new SqlException("reads its own table " + written + ", as an incremental model does: " + FULL_REFRESH);
    }
}

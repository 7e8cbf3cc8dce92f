package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.TableDefinition;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a table that the sink stores for its later starts.
 *
 * @param table the parts of its name
 * @param prepared whether the user has made it. A table of an earlier release is neither prepared nor {@code made}
 * @param filled whether it had rows when the sink last looked
 * @param stamp see {@link TableStamps}; empty after the sink has changed the table, until it takes a new stamp
 */
public record TableNote(
        Origin origin,
        List<String> table,
        boolean prepared,
        boolean filled,
        @Nullable Made made,
        @Nullable Pending pending,
        @Nullable Added added,
        List<Long> stamp) {

    /**
     * The source of the table's records.
     *
     * @param name the table that the settings name for the records, which identifies the note
     * @param setting the table that the settings name for the topic before any transform
     * @param schema with {@code table}, the name of the source's table; both are empty if it is not known
     */
    public record Origin(String name, String topic, String setting, String schema, String table) {}

    /**
     * The parts that the sink has made.
     *
     * @param id see {@code Engine.tableId}
     * @param types user types, each by its {@code Engine.typeName} or its identifier
     * @param storeId the id that the table of offsets had at that time; empty if it is not known
     */
    public record Made(String id, List<MadeColumn> columns, List<String> types, String storeId) {

        Made with(MadeColumn column) {
            return new Made(
                    id,
                    Stream.concat(
                                    columns.stream()
                                            .filter(other -> !other.name().equals(column.name())),
                                    Stream.of(column))
                            .toList(),
                    types,
                    storeId);
        }
    }

    /**
     * A column that the sink has made. It counts as the sink's only as long as it has this type.
     *
     * @param sourceType its type in the source, if that is the same kind of database
     * @param followed its last known type in a source of any kind; empty after it has grown
     */
    public record MadeColumn(String name, String type, String sourceType, String followed) {

        /** The noted type while a statement adds or changes the column, since most databases can't commit DDL together with the note. */
        static final String ANNOUNCED = "";

        MadeColumn with(String otherType) {
            return new MadeColumn(name, otherType, sourceType, followed);
        }
    }

    /**
     * The work that is left for after the load.
     *
     * @param engine the kind of database whose SQL the constraints have; empty if only their columns are used
     */
    public record Pending(String engine, List<Constraint> constraints, List<Last> sequences, List<Omitted> omitted) {
        static final Pending NONE = new Pending("", List.of(), List.of(), List.of());
    }

    /** The constraints that the sink has added and that may refuse rows, with the names that they have got. */
    public record Added(String engine, List<Constraint> constraints) {}

    /** The last number that the source's sequence of a column has given. */
    public record Last(String column, long number) {}

    public record Omitted(String kind, String name) {}

    TableName name() {
        return new TableName(table);
    }

    TableNote with(Made other) {
        return new TableNote(origin, table, prepared, filled, other, pending, added, List.of());
    }

    TableNote with(boolean hasRows, @Nullable Pending left) {
        return new TableNote(origin, table, prepared, hasRows, made, left, added, stamp);
    }

    TableNote with(Added others) {
        boolean isSame = others.constraints().equals(addedConstraints());
        return new TableNote(origin, table, prepared, filled, made, pending, others, isSame ? stamp : List.of());
    }

    TableNote with(Origin other, TableName name) {
        return new TableNote(other, name.parts(), prepared, filled, made, pending, added, List.of());
    }

    TableNote withStamp(List<Long> other) {
        return new TableNote(origin, table, prepared, filled, made, pending, added, other);
    }

    /** Returns whether the table is named after its source, whose name has another letter case now. */
    boolean isRespelledAs(TableDefinition source) {
        return name().table().equals(origin.table())
                && !origin.table().equals(source.name())
                && origin.table().equalsIgnoreCase(source.name());
    }

    List<Constraint> addedConstraints() {
        return added == null ? List.of() : added.constraints();
    }

    boolean isParentOf(Constraint key) {
        Constraint.Parent parent = key.parent();
        return parent != null
                && origin.schema().equals(parent.schema())
                && origin.table().equals(parent.table());
    }

    /** Returns whether the rows have come from a table of this name in another schema. */
    boolean isOfNamesake(TableDefinition source) {
        return origin.table().equals(source.name()) && !origin.schema().equals(source.schema());
    }
}

package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.TableDefinition;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a table that the sink stores for its later starts. Comments call this record the table's note.
 *
 * @param table the parts of the table's name
 * @param prepared whether the user has made the table. If the sink began to write the table before it stored a note, it is unknown who made the table. In that
 *     case {@code prepared} is false, and {@code made} is null
 * @param filled whether the table had rows when the sink last looked. For a staging table, whether it is ready to replace its table
 * @param stamp the hashes by which {@link TableStamps} detects changes by others; empty after the sink has changed the table, until it takes a new stamp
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
     * Where the table's records come from, and to which target table the settings send them.
     *
     * @param name the target table for the records as they are after the transforms; in a staging table's note, the staging table. It identifies the note
     * @param topic the records' topic before any transform
     * @param setting the target table that the settings would give {@code topic} without transforms
     * @param schema the schema of the source's table; empty if that table is not known
     * @param table the name of the source's table; empty if that table is not known
     */
    public record Origin(String name, String topic, String setting, String schema, String table) {}

    /**
     * The parts of a table that the sink has made itself.
     *
     * @param id the table's id from {@code Engine.tableId}, which changes when the table is dropped and created again; empty if the database has no table ids
     * @param types the user-defined types that the sink has created, each given by its {@code Engine.typeName} or by its id in the database
     * @param storeId the id that the sink's table of offsets had when {@code id} was stored; empty if it is not known. If the table of offsets now has another
     *     id, the database has since been restored from a dump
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
     * A column that the sink has made. If the column's actual type differs from {@code type}, the user has altered it, and it no longer counts as the sink's.
     *
     * @param sourceType the type of the source's column, if the sink uses the source's SQL types unchanged; else empty
     * @param followed the last known type of the source's column, by which {@code ChangedColumns} detects a change. Unlike {@code sourceType}, it is stored
     *     even if the source is another kind of database. It is empty if the type is unknown, or if the sink has just widened this column
     */
    public record MadeColumn(String name, String type, String sourceType, String followed) {

        /**
         * A placeholder for {@code type}, stored before a statement adds or changes the column and replaced with the real type afterwards. Most databases can't
         * commit DDL in one transaction with the note, so the placeholder tells the next task after a crash to look up the real type.
         */
        static final String ANNOUNCED = "";

        MadeColumn with(String otherType) {
            return new MadeColumn(name, otherType, sourceType, followed);
        }
    }

    /**
     * The work that is left for after the load.
     *
     * @param engine the kind of database for which the constraints' SQL is written. It is empty if the sink does not use the source's SQL, and instead writes
     *     its own statements from the constraints' columns
     */
    public record Pending(String engine, List<Constraint> constraints, List<Last> sequences, List<Omitted> omitted) {
        static final Pending NONE = new Pending("", List.of(), List.of(), List.of());
    }

    /** The constraints that the sink has added and that may refuse rows, under their names in the target database. */
    public record Added(String engine, List<Constraint> constraints) {}

    /** The last number that a column's sequence has issued in the source. */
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

    /** Returns whether the table is named after its source table, and the source table has since been renamed only in letter case, as from Orders to orders. */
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

    /** Returns whether the table's rows have come from a source table that has the same name as {@code source}, but is in another schema. */
    boolean isOfNamesake(TableDefinition source) {
        return origin.table().equals(source.name()) && !origin.schema().equals(source.schema());
    }
}

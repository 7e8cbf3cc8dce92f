package dev.millrace.connector.iceberg.type;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a table, with the changes since its last commit.
 *
 * @param lastId the highest id that any field has had
 * @param pinned the fields that partitions or sort orders use. They must keep their ids
 * @param former by the id of a column whose type Iceberg can't promote, the column that it replaces. The commit rewrites the files that have the latter
 * @param isNarrowed whether such a column may not hold the values of its former one
 */
public record Columns(
        Schema schema, int lastId, Set<Integer> pinned, Map<Integer, NestedField> former, boolean isNarrowed) {

    public static final Columns NONE = new Columns(new Schema(), 0, Set.of(), Map.of(), false);

    public static Columns of(TableMetadata table) {
        Set<Integer> pinned = new HashSet<>();
        table.specs().forEach(spec -> spec.fields().forEach(field -> pinned.add(field.sourceId())));
        table.sortOrders().forEach(order -> order.fields().forEach(field -> pinned.add(field.sourceId())));
        return new Columns(table.schema(), table.lastColumnId(), pinned, Map.of(), false);
    }

    public List<NestedField> fields() {
        return schema.columns();
    }

    /**
     * Returns the column for a record's field. Most readers ignore the case of names, so this does too, unless another field has the column's exact name.
     *
     * @param names of all fields of the record
     */
    public @Nullable NestedField find(String name, Collection<String> names) {
        NestedField exact = schema.asStruct().field(name);
        return exact != null
                ? exact
                : fields().stream()
                        .filter(column -> column.name().equalsIgnoreCase(name)
                                && names.stream().filter(name::equalsIgnoreCase).count() == 1)
                        .findFirst()
                        .orElse(null);
    }

    /** Gives a column another name. It keeps its id, and so its values. */
    public Columns renamed(String from, String to) {
        List<NestedField> all = fields().stream()
                .map(column -> column.name().equals(from)
                        ? NestedField.from(column).withName(to).build()
                        : column)
                .toList();
        return new Columns(new Schema(all, schema.identifierFieldIds()), lastId, pinned, former, isNarrowed);
    }

    public int placeOf(String name) {
        return fields().indexOf(schema.findField(name));
    }
}

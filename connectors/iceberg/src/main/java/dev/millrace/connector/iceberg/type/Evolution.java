package dev.millrace.connector.iceberg.type;

import dev.millrace.rows.ValueException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/** Changes a table's columns so that they hold the fields of a record. Use an instance once. */
public final class Evolution {

    /** The treatment of a column whose type Iceberg can't promote to the field's. */
    public enum Rule {
        /** It stays, and each value must fit it. */
        KEEP,
        /** It becomes text, unless it holds the new values. */
        TEXT,
        /** It gets a type that holds the old and the new values. */
        JOIN,
        /** It gets the field's type, since all rows come again. */
        FOLLOW,
        /** As {@link #FOLLOW}, and the columns that the record lacks are dropped. */
        RESET
    }

    private static final int FIELDS_MAX = 5_000;

    private final Columns before;
    private final ColumnTypes types;
    private final Rule rule;
    private final Map<Integer, NestedField> former;
    private int lastId;
    private boolean isNarrowed;
    private boolean needsRewrite;

    public Evolution(Columns before, ColumnTypes types, Rule rule) {
        this.before = before;
        this.types = types;
        this.rule = rule;
        this.former = new HashMap<>(before.former());
        this.lastId = before.lastId();
        this.isNarrowed = before.isNarrowed();
    }

    /** Returns the same instance if the columns hold the fields already. */
    public Columns fit(Map<String, org.apache.kafka.connect.data.Schema> fields, List<String> key)
            throws ValueException {
        Map<String, NestedField> columns = new LinkedHashMap<>();
        if (rule != Rule.RESET) {
            before.fields()
                    .forEach(column -> columns.put(column.name(), rule == Rule.KEEP ? column : column.asOptional()));
        }
        Map<String, String> renamed = new HashMap<>(before.renamed());
        boolean keepsIdentifiers = key.isEmpty() && rule != Rule.RESET;
        List<NestedField> identifiers = new ArrayList<>();
        fields.forEach((name, schema) -> {
            NestedField old = before.find(name, fields.keySet());
            Type wanted = types.of(schema, new AtomicInteger()::incrementAndGet);
            boolean isOptional =
                    schema.isOptional() || (old == null ? !before.fields().isEmpty() : old.isOptional());
            NestedField column = old == null
                    ? NestedField.required(nextId(), name, withNewIds(wanted))
                    : evolve(old, types.beside(old, schema, wanted));
            column = isOptional && (old == null || rule != Rule.KEEP) ? column.asOptional() : column;
            columns.put(column.name(), column);
            // The source may have followed the renaming.
            renamed.computeIfPresent(column.name(), (same, field) -> field.equals(name) ? field : null);
            if (keepsIdentifiers
                    ? before.schema().identifierFieldIds().contains(column.fieldId())
                    : key.contains(name)) {
                identifiers.add(column);
            }
        });
        before.fields().stream()
                .filter(before::isPinned)
                .forEach(column -> columns.putIfAbsent(column.name(), column.asOptional()));
        renamed.keySet().retainAll(columns.keySet());
        if (columns.isEmpty() || columns.size() > FIELDS_MAX) {
            throw ValueException.of(
                    "would give its table {} columns; select from 1 to {} fields", columns.size(), FIELDS_MAX);
        }
        var schema = new Schema(
                List.copyOf(columns.values()),
                rule == Rule.KEEP ? before.schema().identifierFieldIds() : idsIfAllowed(identifiers));
        return schema.sameSchema(before.schema()) && renamed.equals(before.renamed())
                ? before
                : new Columns(schema, lastId, before.pinned(), former, isNarrowed, renamed);
    }

    /** Iceberg's identifier fields are required scalars, and no floats. They only inform readers. */
    private static Set<Integer> idsIfAllowed(List<NestedField> key) {
        boolean isAllowed = key.stream()
                .allMatch(column -> column.isRequired()
                        && column.type().isPrimitiveType()
                        && !(column.type() instanceof Types.FloatType || column.type() instanceof Types.DoubleType));
        return isAllowed ? key.stream().map(NestedField::fieldId).collect(Collectors.toSet()) : Set.of();
    }

    private NestedField evolve(NestedField old, Type wanted) {
        needsRewrite = false;
        // A type that changes from row to row would otherwise begin a file at each change.
        Rule ofColumn = rule == Rule.FOLLOW && former.containsKey(old.fieldId()) ? Rule.JOIN : rule;
        Type type = merge(old.type(), wanted, before.isPinned(old) ? Rule.KEEP : ofColumn);
        if (!needsRewrite) {
            return NestedField.from(old).ofType(type).build();
        }
        NestedField replacement =
                NestedField.from(old).withId(nextId()).ofType(withNewIds(type)).build();
        former.put(replacement.fieldId(), old);
        return replacement;
    }

    private Type merge(Type old, Type wanted, Rule ofColumn) {
        if (old.isNestedType() && old.typeId() == wanted.typeId()) {
            return mergeMembers(old.asNestedType(), wanted.asNestedType(), ofColumn);
        }
        if (promotes(old, wanted)) {
            return wanted;
        }
        if (ofColumn == Rule.KEEP || promotes(wanted, old)) {
            return old;
        }
        Type joined = types.join(old, wanted);
        Type type = switch (ofColumn) {
            case TEXT -> promotes(old, joined) ? joined : Types.StringType.get();
            case JOIN -> joined;
            default -> wanted;
        };
        isNarrowed |= ofColumn == Rule.FOLLOW && !type.equals(joined);
        needsRewrite |= !promotes(old, type);
        return type;
    }

    private Type mergeMembers(Type.NestedType old, Type.NestedType wanted, Rule ofColumn) {
        Map<String, NestedField> byName = new LinkedHashMap<>();
        old.fields().forEach(member -> byName.put(member.name(), member));
        for (NestedField member : wanted.fields()) {
            byName.compute(
                    member.name(),
                    (name, known) -> known == null
                            ? NestedField.optional(nextId(), name, withNewIds(member.type()))
                            : NestedField.from(known)
                                    .ofType(merge(known.type(), member.type(), ofColumn))
                                    .build());
        }
        List<NestedField> members = List.copyOf(byName.values());
        if (members.equals(old.fields())) {
            return old;
        }
        NestedField first = members.get(0);
        return switch (old.typeId()) {
            case LIST -> Types.ListType.ofOptional(first.fieldId(), first.type());
            case MAP ->
                Types.MapType.ofOptional(
                        first.fieldId(),
                        members.get(1).fieldId(),
                        first.type(),
                        members.get(1).type());
            default -> Types.StructType.of(members);
        };
    }

    private static boolean promotes(Type from, Type to) {
        return to.isPrimitiveType() && TypeUtil.isPromotionAllowed(from, to.asPrimitiveType());
    }

    private Type withNewIds(Type type) {
        return TypeUtil.assignFreshIds(type, this::nextId);
    }

    private int nextId() {
        return ++lastId;
    }
}

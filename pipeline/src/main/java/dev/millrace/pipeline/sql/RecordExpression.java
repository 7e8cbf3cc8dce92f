package dev.millrace.pipeline.sql;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.contract.SqlExpression;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.sql.plan.RowExpression;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.streams.record.UnfitValueException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Binds an expression to each schema that its records have. One thread only. */
public final class RecordExpression implements SqlExpression {

    private static final int BINDINGS_MAX = 1_000;
    private static final JsonWriter JSON = new JsonWriter(ValueText.plain(ZoneOffset.UTC));

    /** Loads the planner for the first expression. */
    public static final class Service implements SqlExpression.Parser {
        @Override
        public SqlExpression parse(String text, boolean isCondition) {
            try {
                return new RecordExpression(text, isCondition);
            } catch (SqlException e) {
                throw new IllegalArgumentException(describe(text, e), e);
            } catch (StackOverflowError e) {
                throw new IllegalArgumentException("The expression is nested too deeply: split it", e);
            }
        }
    }

    private record Input(Schema rows, Set<String> nulls) {}

    private final String text;
    private final boolean isCondition;
    private final RowExpression parsed;
    private final List<String> names;
    private final Cache<Input, BoundExpression> bindings = new LRUCache<>(BINDINGS_MAX);

    private RecordExpression(String text, boolean isCondition) {
        this.text = text;
        this.isCondition = isCondition;
        this.parsed = QueryPlanners.get().parseExpression(text);
        this.names = parsed.names();
    }

    @Override
    public Schema schemaFor(Schema rows, Set<String> untyped) {
        return bind(new Input(rows, untyped)).schema();
    }

    @Override
    public SchemaAndValue evaluate(Object row) {
        try {
            Struct struct = row instanceof Struct given ? given : structOf(row);
            BoundExpression bound = bindings.get(new Input(struct.schema(), Set.of()));
            bound = bound == null ? bind(new Input(struct.schema(), nullTexts(struct))) : bound;
            Object result = bound.evaluate(struct);
            return row instanceof Struct
                    ? new SchemaAndValue(bound.schema(), result)
                    : new SchemaAndValue(
                            null, result == null ? null : JsonReader.read(JSON.text(bound.schema(), result)));
        } catch (ValueException | UnfitValueException e) {
            throw new DataException(describe(text, e), e);
        }
    }

    /** A source takes a column without any value for text. Where text does not fit, such a column is NULL. */
    private BoundExpression bind(Input input) {
        BoundExpression bound = bindings.get(input);
        if (bound != null) {
            return bound;
        }
        try {
            return compile(new Input(input.rows(), Set.of()));
        } catch (DataException e) {
            if (input.nulls().isEmpty()) {
                throw e;
            }
            return compile(input);
        }
    }

    private BoundExpression compile(Input input) {
        try {
            var bound = new BoundExpression(parsed, isCondition, input.rows(), input.nulls());
            bindings.put(input, bound);
            return bound;
        } catch (SqlException e) {
            throw new DataException(describe(text, e), e);
        }
    }

    private Set<String> nullTexts(Struct row) {
        return row.schema().fields().stream()
                .filter(field -> field.schema().type() == Schema.Type.STRING && Fields.value(row, field) == null)
                .map(Field::name)
                .filter(this::reads)
                .collect(Collectors.toSet());
    }

    private boolean reads(String field) {
        return names.stream().anyMatch(field::equalsIgnoreCase);
    }

    /** Without a schema, a field has the type of its value, and a missing one is null. */
    private Struct structOf(Object row) throws ValueException {
        if (!(row instanceof Map<?, ?> map)) {
            throw new ValueException("the record has no columns: check its converter");
        }
        List<String> present = Fields.names(map).stream().filter(this::reads).toList();
        Stream<String> missing = names.stream().filter(name -> present.stream().noneMatch(name::equalsIgnoreCase));
        SchemaBuilder schema = SchemaBuilder.struct();
        Stream.concat(present.stream(), missing.distinct())
                .forEach(name -> schema.field(
                        name,
                        Objects.requireNonNullElse(
                                WiderTypes.holding(null, map.get(name)), Schema.OPTIONAL_STRING_SCHEMA)));
        var struct = new Struct(schema.build());
        for (Field field : schema.fields()) {
            struct.put(field, ConnectValues.toConnect(field.schema(), map.get(field.name())));
        }
        return struct;
    }

    private static String describe(String text, Exception mistake) {
        return ("'" + text.strip() + "': " + mistake.getMessage()).replaceAll("\\s+", " ");
    }
}

package dev.millrace.sql.expression;

import dev.millrace.rows.Printable;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.LongSettings;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the collations of expressions. As in PostgreSQL, COLLATE goes before a column's own, and that before the database's default. */
public final class Collations {

    /** The call that returns its argument with the collation of its type. */
    public static final String COLLATE = "collate";

    private static final String DEFAULT = "default: ";

    /** PostgreSQL refuses two collations of one rank, but a query may join two databases. The stricter one finds no false matches. */
    private static final Comparator<String> PRECEDENCE = Comparator.comparing((String each) -> each.startsWith(DEFAULT))
            .thenComparing(each -> !Collation.of(each).isDeterministic())
            .thenComparing(each -> !each.endsWith("_bin"))
            .thenComparing(Comparator.naturalOrder());

    private Collations() {}

    /** @param columns those in scope, which may have a collation that their database defines */
    public static Expression collate(Expression value, String name, List<Expression> columns, Catalog catalog) {
        if (value.type().collated(name).equals(value.type().collated(null))) {
            throw SqlException.ofTypes(
                    "values of type " + Types.name(value.type()) + " have no collation: cast them to text");
        }
        String collation = name.equals("default")
                ? defaultOf(catalog, columns).orElse(DEFAULT + "C")
                : named(name + ": ", columns).orElse(name);
        if (collation.equals(name) && !Collation.isKnown(name)) {
            throw new SqlException("the collation " + Printable.line(name)
                    + " is unknown: use that of a column, \"C\", or one of ICU such as \"en-US-x-icu\"");
        }
        return new Call(COLLATE, List.of(value), value.type().collated(collation));
    }

    /** Gives the default to text that comes from no text column, such as a literal or the result of {@code ->>}. */
    public static Expression withDefault(Expression value, Catalog catalog, Supplier<List<Expression>> columns) {
        if (!Types.element(value.type()).equals(Types.TEXT) || readsText(value)) {
            return value;
        }
        SqlType type = value.type().collated(defaultOf(catalog, columns.get()).orElse(null));
        return value instanceof Call call
                ? new Call(call.function(), call.arguments(), type)
                : Functions.cast(value, type);
    }

    /**
     * Returns the default collation: that of a column in scope, or else that of the databases. Different defaults are joined to a name such as
     * "en_US or de_DE". No collation has that name, so the plan warns of it.
     */
    private static Optional<String> defaultOf(Catalog catalog, List<Expression> columns) {
        return named(DEFAULT, columns)
                .or(() -> catalog.defaultCollations().stream()
                        .map(each -> Collation.of(each).isBinary() ? DEFAULT + "C" : each)
                        .distinct()
                        .reduce((one, other) -> one + " or " + other.substring(DEFAULT.length()))
                        .filter(each -> !each.equals(DEFAULT + "C")));
    }

    /** Returns the defaults with which a stored plan was made. */
    public static List<String> defaultsIn(String json) {
        return Pattern.compile("\"collation\":\"(" + DEFAULT + "[^\"]+)")
                .matcher(LongSettings.unpack(json))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    private static boolean readsText(Expression value) {
        return value instanceof Call call
                ? call.arguments().stream().anyMatch(Collations::readsText)
                : value instanceof Expression.Reference
                        && Types.element(value.type()).equals(Types.TEXT);
    }

    private static Optional<String> named(String prefix, List<Expression> columns) {
        return of(columns.stream()).filter(each -> each.startsWith(prefix)).findFirst();
    }

    /** Returns a type of text with the collation of the values that it is made of. */
    public static SqlType inherited(SqlType type, List<Expression> values) {
        String common = Types.element(type).kind() == ValueType.STRING ? common(values) : null;
        return common == null ? type : type.collated(common);
    }

    /** Gives texts their common collation. */
    static List<Expression> alike(List<Expression> values) {
        return values.stream()
                .map(value -> Functions.cast(value, inherited(value.type(), values)))
                .toList();
    }

    private static @Nullable String common(List<Expression> values) {
        return of(values.stream().filter(Collations::isExplicit))
                .findFirst()
                .or(() -> of(values.stream()).distinct().min(PRECEDENCE))
                .orElse(null);
    }

    private static boolean isExplicit(Expression value) {
        return value instanceof Call call
                && Types.element(call.type()).collation() != null
                && (call.function().equals(COLLATE) || call.arguments().stream().anyMatch(Collations::isExplicit));
    }

    private static Stream<String> of(Stream<Expression> values) {
        return values.map(value -> Types.element(value.type()).collation()).filter(Objects::nonNull);
    }
}

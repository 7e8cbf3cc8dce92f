package dev.millrace.sql.plan;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value that depends on one row and on nothing else, except for {@code now()} in a {@link Timed}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
@JsonSubTypes({
    @JsonSubTypes.Type(Expression.Reference.class),
    @JsonSubTypes.Type(Expression.Literal.class),
    @JsonSubTypes.Type(Expression.Call.class)
})
public sealed interface Expression {

    SqlType type();

    /** Returns the columns that this expression reads, once for each use. */
    default Stream<Reference> columns() {
        return switch (this) {
            case Reference column -> Stream.of(column);
            case Literal _ -> Stream.of();
            case Call call -> call.arguments().stream().flatMap(Expression::columns);
        };
    }

    /** Returns this expression with another one in the place of each column. */
    default Expression replacing(Function<Reference, Expression> columns) {
        return switch (this) {
            case Reference column -> columns.apply(column);
            case Literal literal -> literal;
            case Call(String function, List<Expression> arguments, SqlType type) ->
                new Call(
                        function,
                        arguments.stream()
                                .map(argument -> argument.replacing(columns))
                                .toList(),
                        type);
        };
    }

    /** Returns whether a user's function is part of this expression. Such a function may be slow, or count its calls. */
    default boolean callsUserCode() {
        return this instanceof Call call
                && (UserFunction.isId(call.function())
                        || call.arguments().stream().anyMatch(Expression::callsUserCode));
    }

    record Reference(int column, SqlType type) implements Expression {}

    /** @param text as a cast from text reads it; null for NULL */
    record Literal(@Nullable String text, SqlType type) implements Expression {}

    /** A function, an operator or a cast. Its arguments have the types that it takes. */
    record Call(String function, List<Expression> arguments, SqlType type) implements Expression {}
}

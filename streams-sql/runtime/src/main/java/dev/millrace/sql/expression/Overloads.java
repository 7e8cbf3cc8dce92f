package dev.millrace.sql.expression;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Receives the declarations of one name, and keeps the best for some arguments. Of equally good ones, the first stays. */
final class Overloads {

    private record Choice(Signature signature, Function<Binding, Evaluator> body) {}

    private final String name;
    private final List<Expression> arguments;
    private final Set<String> declared = new TreeSet<>();
    private long lowestCost;
    private @Nullable Choice best;
    private boolean lastIsBest;
    private Function<Call, SqlType> typing = Call::type;

    private Overloads(String name, List<Expression> arguments, long costLimit) {
        this.name = name;
        this.arguments = arguments;
        this.lowestCost = costLimit;
    }

    static Expression call(String name, List<Expression> arguments) {
        Overloads overloads = new Overloads(name, arguments, Signature.UNFIT);
        Choice choice = overloads.choose();
        Call converted = choice.signature().call(name, arguments);
        Call call = new Call(
                name,
                converted.arguments(),
                Collations.inherited(overloads.typing.apply(converted), converted.arguments()));
        Expression keyed = ComparisonKeys.inPlaceOfValues(call);
        if (keyed.equals(call)) {
            // A trial refuses wrong patterns, units and types before any row flows.
            new Binding(call, choice.signature(), null).bind(choice.body());
        }
        return keyed;
    }

    /** Takes only an overload with exactly the call's types, so that new overloads don't change a stored call. */
    static Evaluator evaluator(Call call, Environment environment) {
        List<Expression> typed = call.arguments().stream()
                .<Expression>map(argument -> new Reference(0, argument.type()))
                .toList();
        Choice choice = new Overloads(call.function(), typed, 1).choose();
        return new Binding(call, choice.signature(), environment).bind(choice.body());
    }

    private Choice choose() {
        for (Family family : Family.values()) {
            if (lowestCost > 0) {
                family.declare(name, this);
            }
        }
        if (best == null) {
            String given = arguments.stream()
                    .map(argument -> Types.name(argument.type()))
                    .collect(Collectors.joining(", "));
            String remedy = declared.size() > 6 ? "cast an argument" : "give it " + String.join(" or ", declared);
            throw SqlException.ofTypes(name + " does not take (" + given + "): "
                    + (declared.isEmpty() ? "run the release that planned the query" : remedy));
        }
        return best;
    }

    /** Declares an overload that builds its own evaluator. */
    Overloads form(String signatures, Function<Binding, Evaluator> body) {
        lastIsBest = false;
        for (Signature signature : Signature.parse(signatures)) {
            declared.add("(" + String.join(", ", signature.parameters()).replace("T", "any") + ")");
            long cost = signature.cost(arguments, !Character.isLetter(name.charAt(0)));
            if (cost < lowestCost) {
                lowestCost = cost;
                best = new Choice(signature, body);
                typing = Call::type;
                lastIsBest = true;
            }
        }
        return this;
    }

    /** Computes the result type of the last declaration, or refuses its call. */
    Overloads typed(Function<Call, SqlType> rule) {
        typing = lastIsBest ? rule : typing;
        return this;
    }

    <A> Overloads one(String signatures, Binding.Unary<A> body) {
        return form(signatures, call -> call.one(body));
    }

    <A, B> Overloads two(String signatures, Binding.Binary<A, B> body) {
        return form(signatures, call -> call.two(body));
    }

    Overloads many(String signatures, Binding.Unary<Arguments> body) {
        return form(signatures, call -> call.many(call.size(), body));
    }

    <A> Overloads prepared(String signatures, int subject, Binding.Preparation<A> body) {
        return form(signatures, call -> call.prepared(subject, body));
    }
}

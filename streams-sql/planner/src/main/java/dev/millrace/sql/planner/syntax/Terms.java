package dev.millrace.sql.planner.syntax;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.jspecify.annotations.Nullable;

/** Turns Calcite's tree of an expression into a term with PostgreSQL's precedence, and spells out its short forms. */
public final class Terms {
    private static final SqlType TEXT = SqlType.of(ValueType.STRING);
    private static final Map<String, Integer> PRECEDENCE =
            Map.of("+", 1, "-", 1, "*", 2, "/", 2, "%", 2, "^", 3, "timezone", 4);

    private Terms() {}

    public static boolean returnsSet(String function) {
        return function.equals("unnest") || Functions.setNames().contains(function);
    }

    public static int lineOf(SqlNode node) {
        return node.getParserPosition().getLineNum();
    }

    public static List<Term> all(@Nullable List<SqlNode> nodes) {
        List<Term> terms = new ArrayList<>();
        if (nodes != null) {
            nodes.forEach(node -> terms.add(of(node)));
        }
        return terms;
    }

    /** Reads an expression. A missing condition is true. */
    public static Term of(@Nullable SqlNode node) {
        if (node == null) {
            return new Term.Value(new Literal("true", SqlType.of(ValueType.BOOLEAN)), 0);
        }
        try {
            return read(node, lineOf(node));
        } catch (SqlException e) {
            throw e.at(lineOf(node));
        }
    }

    private static Term read(SqlNode node, int line) {
        if (node instanceof SqlIdentifier name) {
            return new Term.Name(name.names, line);
        } else if (node instanceof SqlLiteral literal) {
            return new Term.Value(
                    switch (literal.getTypeName()) {
                        case NULL -> new Literal(null, TEXT);
                        case BOOLEAN ->
                            new Literal(String.valueOf(literal.booleanValue()), SqlType.of(ValueType.BOOLEAN));
                        case DECIMAL ->
                            Functions.number(
                                    literal.getValueAs(BigDecimal.class).toString());
                        default -> new Literal(literal.toValue(), TEXT);
                    },
                    line);
        } else if (node instanceof SqlNodeList list) {
            return new Term.Call("LIST", all(list), line);
        } else if (node.isA(SqlKind.QUERY)) {
            return new Term.Subquery(node, line);
        } else if (node instanceof SqlWindow window) {
            SqlIdentifier base = window.getRefName();
            return call(
                    "WINDOW",
                    of(window.getPartitionList()),
                    of(window.getOrderList()),
                    text(base == null ? "" : base.getSimple(), line));
        } else if (node instanceof SqlCase choice) {
            List<Term> operands = new ArrayList<>();
            for (int at = 0; at < choice.getWhenOperands().size(); at++) {
                operands.add(of(choice.getWhenOperands().get(at)));
                operands.add(of(choice.getThenOperands().get(at)));
            }
            operands.add(of(choice.getElseOperand()));
            return new Term.Call("case", operands, line);
        } else if (node instanceof SqlBasicCall call) {
            return switch (call.getKind()) {
                case PLUS, MINUS -> infix(chain(call, Set.of(SqlKind.PLUS, SqlKind.MINUS)), 0);
                case AND, OR ->
                    new Term.Call(
                            call.getKind().lowerName,
                            chain(call, Set.of(call.getKind())).stream()
                                    .filter(term -> !term.is("OPERATOR"))
                                    .toList(),
                            line);
                default -> readCall(call, line);
            };
        }
        throw new SqlException("parameters are not supported: write them out");
    }

    private static Term readCall(SqlCall call, int line) {
        List<Term> operands = all(call.getOperandList());
        String name = call.getOperator().getName();
        if (!Set.of("AS", "ROW", "row").contains(name)) {
            operands.replaceAll(Terms::wholeRow);
        }
        if (call.getOperator() instanceof SqlUnresolvedFunction function) {
            SqlIdentifier written = function.getNameAsId();
            if (!written.isSimple() || (written.isComponentQuoted(0) && !name.matches("[a-z_][a-z0-9_]*"))) {
                throw new SqlException("unknown function '" + written + "': write its name without quotes or a schema");
            } else if (written.isComponentQuoted(0) && name.equals("position")) {
                // As a plain function, it takes the text first.
                Collections.reverse(operands);
            } else if (returnsSet(name) && !written.isComponentQuoted(0)) {
                operands.remove(0);
            } else if (name.contains("json")) {
                operands.replaceAll(Terms::asValue);
            }
        } else if (call.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
            throw new SqlException("named arguments are not supported: give the arguments in their order");
        } else if (call.getKind() == SqlKind.ARRAY_QUERY_CONSTRUCTOR) {
            return call("ARRAY_QUERY", operands.get(0));
        } else if (call.isA(SqlKind.BINARY_COMPARISON)
                && call.operand(0).isA(Set.of(SqlKind.IS_DISTINCT_FROM, SqlKind.IS_NOT_DISTINCT_FROM))) {
            throw new SqlException("a comparison follows IS DISTINCT FROM: put one of them in parentheses");
        }
        SqlLiteral quantifier = call.getFunctionQuantifier();
        if (quantifier != null && quantifier.getValue() == SqlSelectKeyword.DISTINCT) {
            operands.set(0, call("DISTINCT", operands.get(0)));
        }
        if (call.getOperator() instanceof SqlQuantifyOperator operator) {
            boolean all = call.getKind() == SqlKind.ALL;
            SqlKind comparison = all ? operator.comparisonKind.negateNullSafe() : operator.comparisonKind;
            Term set = operands.get(1);
            if (set.is("LIST")
                    && (comparison != SqlKind.EQUALS || set.operands().size() != 1)) {
                throw new SqlException("only = ANY and <> ALL take an array: write (SELECT unnest(...))");
            }
            Term any = set.is("LIST")
                    ? PrintedTerms.comparison("= any", operands.get(0), set.operand(0))
                    : call("ANY", operands.get(0), set, text(comparison.sql, line));
            return all ? call("not", any) : any;
        }
        return name.startsWith("NOT ")
                ? call("not", spellOut(new Term.Call(name.substring("NOT ".length()), operands, line)))
                : spellOut(new Term.Call(name, operands, line));
    }

    /** Makes one value of {@code t.*}. */
    private static Term wholeRow(Term term) {
        return term instanceof Term.Name star && star.parts().size() > 1
                ? new Term.Name(
                        star.parts().stream()
                                .map(part -> part.isEmpty() ? "*" : part)
                                .toList(),
                        term.line())
                : term;
    }

    /** Makes one value of {@code (a, b)}, which a comparison takes apart. */
    private static Term asValue(Term term) {
        return term.is("ROW")
                ? new Term.Call(
                        "row", term.operands().stream().map(Terms::asValue).toList(), term.line())
                : term;
    }

    private static Term spellOut(Term term) {
        if (term.operands().isEmpty()) {
            return term;
        }
        Term first = term.operand(0);
        Term last = term.operand(term.operands().size() - 1);
        String lowerCase = term.function().toLowerCase(Locale.ROOT);
        return switch (term.function()) {
            case "row" -> new Term.Call("ROW", term.operands(), term.line());
            case "NUMBER" -> new Term.Value(Functions.number(first.text()), term.line());
            case "OVER" ->
                first.is("SORTED") ? new Term.Call("SORTED", last.operand(1).operands(), term.line()) : term;
            case "ITEM" ->
                last.is("CAST") && last.operands().size() == 1
                        ? PrintedTerms.cast(first, last.operand(0))
                        : last.is("COLLATE") && last.operands().size() == 1
                                ? call("COLLATE", first, last.operand(0))
                                : last.is("GROUP") ? first : call("item", first, last);
            case "DOT" ->
                last instanceof Term.Name field ? call("field", first, text(field.last(), term.line())) : term;
            case "BTRIM", "LTRIM", "RTRIM" -> term.operands().size() == 2 ? call(lowerCase, last, first) : term;
            case "BETWEEN ASYMMETRIC" -> between(first, term.operand(1), last);
            case "BETWEEN SYMMETRIC" ->
                call("or", between(first, term.operand(1), last), between(first, last, term.operand(1)));
            case "IN" -> in(first, last);
            case "=", "<", "<=", ">", ">=" -> compare(term.function(), first, last);
            case "<>" ->
                first.is("ROW") ? call("not", compare("=", first, last)) : PrintedTerms.comparison("<>", first, last);
            case "NOT" -> PrintedTerms.negation(term);
            case "SIMILAR TO" -> new Term.Call("similar", term.operands(), term.line());
            default ->
                term.function().matches("I?LIKE|ARRAY|IS .*")
                        ? new Term.Call(lowerCase, term.operands(), term.line())
                        : term;
        };
    }

    private static Term between(Term value, Term low, Term high) {
        return call("and", compare(">=", value, low), compare("<=", value, high));
    }

    private static Term in(Term value, Term set) {
        if (!set.is("LIST")) {
            return call("ANY", value, set, text("=", value.line()));
        }
        return value.is("ROW")
                ? new Term.Call(
                        "or",
                        set.operands().stream()
                                .map(row -> compare("=", value, row))
                                .toList(),
                        value.line())
                : new Term.Call(
                        "in",
                        Stream.concat(Stream.of(value), set.operands().stream()).toList(),
                        value.line());
    }

    /** Two rows are compared value by value. The first pair that is not equal decides their order. */
    private static Term compare(String operator, Term left, Term right) {
        List<Term> values = left.operands();
        if (!left.is("ROW")
                || !right.is("ROW")
                || values.size() != right.operands().size()) {
            return operator.equals("=") ? PrintedTerms.comparison("=", left, right) : call(operator, left, right);
        }
        List<Term> ties = new ArrayList<>();
        List<Term> outcomes = new ArrayList<>();
        for (int at = 0; at < values.size(); at++) {
            ties.add(call(
                    at == values.size() - 1 ? operator : operator.substring(0, 1), values.get(at), right.operand(at)));
            outcomes.add(new Term.Call("and", List.copyOf(ties), left.line()));
            ties.set(at, call("=", values.get(at), right.operand(at)));
        }
        return operator.equals("=")
                ? new Term.Call("and", ties, left.line())
                : new Term.Call("or", outcomes, left.line());
    }

    /** Returns operands with one OPERATOR between each two of them. */
    private static Deque<Term> chain(SqlNode node, Set<SqlKind> kinds) {
        Deque<Term> chain = new ArrayDeque<>();
        SqlNode rest = node;
        while (rest.isA(kinds) && rest instanceof SqlCall call) {
            Term right = of(call.operand(1));
            chain.push(right);
            rest = call.operand(0);
            if (rest.getKind() == SqlKind.PLUS
                    && rest instanceof SqlCall carrier
                    && carrier.operand(1) instanceof SqlCall marker
                    && marker.getOperator().getName().equals("OPERATOR")) {
                chain.push(of(marker));
                rest = carrier.operand(0);
            } else {
                chain.push(call("OPERATOR", text(call.getOperator().getName(), right.line())));
            }
        }
        chain.push(of(rest));
        return chain;
    }

    private static Term infix(Deque<Term> chain, int precedenceMin) {
        Term left = chain.pop();
        while (!chain.isEmpty()
                && PRECEDENCE.getOrDefault(chain.element().operand(0).text(), 0) >= precedenceMin) {
            Term sign = chain.pop().operand(0);
            Term right = infix(chain, PRECEDENCE.getOrDefault(sign.text(), 0) + 1);
            left = PrintedTerms.pattern(new Term.Call(
                    sign.text(),
                    sign.text().equals("timezone") ? List.of(right, left) : List.of(left, right),
                    sign.line()));
        }
        return left;
    }

    private static Term text(String text, int line) {
        return new Term.Value(new Literal(text, TEXT), line);
    }

    static Term call(String function, Term... operands) {
        return new Term.Call(function, List.of(operands), operands[0].line());
    }
}

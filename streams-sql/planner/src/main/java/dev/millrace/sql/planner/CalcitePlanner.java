package dev.millrace.sql.planner;

import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.OrderedQuery;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlanner;
import dev.millrace.sql.plan.RowExpression;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlFile;
import dev.millrace.sql.planner.algebra.Variables;
import dev.millrace.sql.planner.bind.Queries;
import dev.millrace.sql.planner.bind.RowTerm;
import dev.millrace.sql.planner.syntax.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Plans SQL that Apache Calcite has parsed. It has no state. Any thread. */
public final class CalcitePlanner implements QueryPlanner {

    @Override
    public List<Query> plan(String sql, String name, Catalog catalog, Predicate<String> wanted) {
        Queries queries = new Queries(catalog, SqlFile.relationsIn(sql));
        Function<Statement, Query> planning =
                statement -> queries.plan(statement, Objects.requireNonNullElse(statement.view(), name));
        return each(sql, queries, wanted, planning).stream()
                .filter(query -> wanted.test(query.name()))
                .toList();
    }

    @Override
    public List<String> names(String sql, String name) {
        List<String> names = new ArrayList<>();
        Statement.parse(sql, (view, mistake) -> names.add(view.isEmpty() ? name : view))
                .forEach(statement -> names.add(Objects.requireNonNullElse(statement.view(), name)));
        return names;
    }

    @Override
    public OrderedQuery planOrdered(String sql, Catalog catalog) {
        Queries queries = new Queries(catalog, SqlFile.relationsIn(sql));
        List<OrderedQuery> planned = each(sql, queries, view -> true, queries::planOrdered);
        return planned.get(planned.size() - 1);
    }

    private static <T> List<T> each(
            String sql, Queries queries, Predicate<String> wanted, Function<Statement, T> planning) {
        List<T> planned = new ArrayList<>();
        Set<SqlException> mistakes = new LinkedHashSet<>();
        List<String> refusedViews = new ArrayList<>();
        BiConsumer<String, SqlException> refused = (view, mistake) -> {
            queries.refuse(view, mistake);
            mistakes.add(mistake);
            refusedViews.add(view);
        };
        Consumer<Statement> attempt = statement -> {
            String view = Objects.requireNonNullElse(statement.view(), "");
            try {
                planned.add(planning.apply(statement));
            } catch (SqlException e) {
                refused.accept(view, e.at(statement.line()));
            } catch (StackOverflowError e) {
                refused.accept(view, Variables.tooLarge().at(statement.line()));
            }
        };
        List<Statement> statements = Statement.parse(sql, refused);
        if (SqlFile.split(sql).isEmpty()) {
            statements.forEach(attempt);
        } else {
            queries.inAnyOrder(statements, attempt);
        }
        // A quoted name or text in a message may have several lines.
        List<SqlException> all = mistakes.stream()
                .sorted(Comparator.comparingInt(SqlException::line))
                .map(e -> new SqlException(String.valueOf(e.getMessage()).replaceAll("\\R", " "), e.line(), e))
                .toList();
        if (refusedViews.stream().anyMatch(wanted.or(String::isEmpty))) {
            all.stream().skip(1).forEach(all.get(0)::addSuppressed);
            throw all.get(0);
        }
        return planned;
    }

    @Override
    public RowExpression parseExpression(String sql) {
        return RowTerm.parse(sql);
    }
}

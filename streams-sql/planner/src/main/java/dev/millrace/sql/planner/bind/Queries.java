package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;

import dev.millrace.sql.expression.Intervals;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.OrderedQuery;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.algebra.Variables;
import dev.millrace.sql.planner.optimize.Nodes;
import dev.millrace.sql.planner.syntax.Statement;
import dev.millrace.sql.planner.syntax.Terms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/** Plans the statements of one text in order, and finds the tables and views that they read. */
public final class Queries {
    final Variables variables = new Variables();

    /** The outermost query, if its rows are shown in order. Binding it sets that order. */
    @Nullable
    SqlNode shown;

    List<Order> shownOrder = List.of();

    /** Whether outer joins add a column that tells a missing row from a row of nulls. */
    boolean marksRows;

    final Catalog catalog;

    private String statementName = "";

    private int recursions;

    private final Map<String, Table> tables = new HashMap<>();
    private final Map<String, Node> views = new HashMap<>();
    private final Set<String> takenInLowerCase = new HashSet<>();
    private final TableNames names;
    private final Map<String, SqlException> refused = new HashMap<>();
    private WaitingViews waiting = new WaitingViews(List.of(), view -> {});

    public Queries(Catalog catalog) {
        this(catalog, Map.of());
    }

    /** @param relations those of the text's views, if it is a dbt project */
    public Queries(Catalog catalog, Map<String, String> relations) {
        this.catalog = catalog;
        this.names = new TableNames(
                catalog, relations, view -> views.containsKey(view) || refused.containsKey(view) || waiting.has(view));
    }

    /** Plans a statement, which later ones can read by its name. */
    public Query plan(Statement statement, String name) {
        if (takenInLowerCase.contains(name.toLowerCase(Locale.ROOT))) {
            throw new SqlException("two views are named '" + name + "': rename one");
        }
        Rows rows = bind(statement, name).as(name, statement.columns());
        Node root = new Nodes(variables).of(rows.relation(), rows.values(), Names.distinct(rows.names()));
        views.put(name, root);
        takenInLowerCase.add(name.toLowerCase(Locale.ROOT));
        names.addView(name);
        return new Query(name, statement.line(), Intervals.asDurations(root));
    }

    /** Does the same, and keeps the order of a query that is no view. */
    public OrderedQuery planOrdered(Statement statement) {
        if (statement.view() != null) {
            Query view = plan(statement, statement.view());
            return new OrderedQuery(view, view.root().columns().size(), List.of());
        }
        shown = statement.query();
        Rows rows = bind(statement, "query");
        int width = rows.fields().size();
        List<Rank.Order> order = new ArrayList<>();
        shownOrder.forEach(by -> order.add(new Rank.Order(width + order.size(), by.descending(), by.nullsFirst())));
        List<String> columns = Names.distinct(concat(rows.names(), map(order, by -> "order")));
        Node root =
                new Nodes(variables).of(rows.relation(), concat(rows.values(), map(shownOrder, Order::value)), columns);
        return new OrderedQuery(new Query("query", statement.line(), Intervals.asDurations(root)), width, order);
    }

    /** Passes each view to its planning, so that it can read all others. */
    public void inAnyOrder(List<Statement> statements, Consumer<Statement> planning) {
        waiting = new WaitingViews(statements, planning);
        statements.forEach(view -> names.addView(Objects.requireNonNull(view.view())));
        waiting.planAll();
    }

    /** Notes a view that has a mistake. A statement that reads it fails with the same one. */
    public void refuse(String view, SqlException mistake) {
        refused.put(view, mistake);
        names.addView(view);
    }

    /** Marks hinder the optimizer, so only a statement that needs them gets them. */
    private Rows bind(Statement statement, String name) {
        variables.onStatement();
        String reader = statementName;
        statementName = name;
        boolean ofReader = marksRows;
        marksRows = false;
        try {
            return bind(statement.query(), Scope.EMPTY);
        } catch (Scope.UnmarkedRowException e) {
            marksRows = true;
            return bind(statement.query(), Scope.EMPTY);
        } finally {
            marksRows = ofReader;
            statementName = reader;
        }
    }

    Rows bind(SqlNode query, Scope scope) {
        return Block.at(Terms.lineOf(query), () -> bind(query, scope, null));
    }

    private Rows bind(SqlNode query, Scope scope, @Nullable SqlOrderBy tail) {
        variables.countOperator();
        if (query instanceof SqlSelect select) {
            return Block.at(
                    Terms.lineOf(select),
                    () -> new Select(this, new From(this, scope, List.of()).bind(select.getFrom()), scope, tail)
                            .bind(select));
        } else if (query instanceof SqlWith with) {
            return bind(with.body, define(with, scope), tail);
        } else if (query instanceof SqlOrderBy && tail != null && tail.orderList.isEmpty()) {
            throw new SqlException(
                    "LIMIT follows a query in parentheses that has its own order or limit: move it inside");
        } else if (tail != null) {
            Rows rows = bind(query, scope);
            return new Select(this, rows, scope, tail).finish(rows.fields(), false);
        } else if (query instanceof SqlOrderBy ordered) {
            return bind(ordered.query, scope, ordered);
        } else if (query instanceof SqlCall call && call.getOperator() instanceof SqlSetOperator operator) {
            return new SetOperations(this, scope).bind(call, operator);
        }
        return switch (query.getKind()) {
            case VALUES -> new SetOperations(this, scope).values((SqlCall) query);
            case EXPLICIT_TABLE -> new From(this, scope, List.of()).bind(query);
            default -> throw new SqlException("a table or a query is missing: write its name, or (SELECT ...)");
        };
    }

    Scope define(SqlWith with, Scope outer) {
        Scope scope = outer;
        for (SqlNode node : with.withList) {
            if (node instanceof SqlWithItem later && later.recursive.booleanValue()) {
                scope = scope.with(later.name.getSimple(), () -> {
                    throw new SqlException("WITH RECURSIVE reads " + later.name + " before it is defined: move it up");
                });
            }
        }
        Set<String> defined = new HashSet<>();
        Set<String> used = new HashSet<>();
        for (SqlNode node : with.withList) {
            SqlWithItem item = (SqlWithItem) node;
            String name = item.name.getSimple();
            if (!defined.add(name)) {
                throw new SqlException("WITH has '" + name + "' twice: rename one", Terms.lineOf(item), null);
            }
            List<String> columns = item.columnList == null ? List.of() : namesOf(item.columnList);
            Rows rows = item.recursive.booleanValue()
                    ? new RecursiveQuery(this, scope, name, columns).bind(item.query)
                    : bind(item.query, scope).as(name, columns);
            scope = scope.with(name, () -> {
                if (!used.add(name)) {
                    variables.share(rows.relation());
                }
                return new SetOperations(this, outer).renamed(rows).as(name, List.of());
            });
        }
        return scope;
    }

    /** The id has the statement's name, since plans of several texts may be joined. */
    String newRecursionId() {
        return statementName + " " + ++recursions;
    }

    Rows table(String written, Scope scope) {
        var local = Names.matching(written, scope.queries().entrySet(), Map.Entry::getKey);
        if (!local.isEmpty()) {
            return local.get(0).getValue().get();
        }
        TableNames.Found found =
                names.find(written, statementName, scope.queries().keySet());
        return (found.isView() ? view(found.name()) : scan(found.name())).as(found.alias(), List.of());
    }

    private Rows view(String name) {
        waiting.require(name);
        Node root = views.get(name);
        if (root == null) {
            throw Objects.requireNonNull(refused.get(name));
        }
        return read(root);
    }

    private Rows scan(String name) {
        return read(new Node.Scan(tables.computeIfAbsent(name, catalog::table)));
    }

    Rows read(Node node) {
        Source source = variables.source(node);
        List<Reference> key = source.key();
        return new Rows(
                source, map(source.outputs(), column -> new Field("", variables.nameOf(column), column, false, key)));
    }

    static List<String> namesOf(List<SqlNode> identifiers) {
        return map(identifiers, name -> ((SqlIdentifier) name).getSimple());
    }
}

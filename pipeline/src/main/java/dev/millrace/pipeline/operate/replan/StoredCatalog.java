package dev.millrace.pipeline.operate.replan;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.sql.expression.Collations;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.UserFunction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The present tables of a deployed query, under the names that its pipeline has given them. */
final class StoredCatalog implements Catalog {

    private final Map<String, Table> tables = new LinkedHashMap<>();
    private final Map<String, String> origins = new HashMap<>();
    private final Map<String, String> models = new HashMap<>();
    private final List<String> names;
    private final List<String> collations;
    private final Function<String, List<UserFunction>> functions;

    StoredCatalog(PlanFit fit, Function<String, List<UserFunction>> functions) {
        this.functions = functions;
        this.collations = Collations.defaultsIn(fit.query().json());
        for (Table planned : fit.plan().tables()) {
            PlanFit.Input input = fit.inputOf(planned);
            DeployedPart writer = input.writer();
            if (!input.isGone()) {
                Table table = withTrustedKey(input.table(), planned, writer);
                tables.put(planned.topic(), table);
                origins.compute(planned.topic(), (topic, none) -> input.origin());
                if (writer == null && input.origin() != null) {
                    models.put(input.origin(), planned.topic());
                }
                // A source with one topic also stands for that.
                if (writer != null && writer.claims().equals(List.of(planned.topic()))) {
                    tables.putIfAbsent(writer.connector().replaceFirst("^\\Q" + writer.pipeline() + "-\\E", ""), table);
                }
            }
        }
        this.names = List.copyOf(tables.keySet());
    }

    /** A source's transformations may change the columns of a key. Only the pipeline's file tells which. */
    private static Table withTrustedKey(Table table, Table planned, @Nullable DeployedPart writer) {
        boolean mayBeAltered = writer != null && writer.config().containsKey(ConnectorDefinition.TRANSFORMS);
        return planned.key().containsAll(table.key()) || (table.changing() && !mayBeAltered)
                ? table
                : new Table(table.name(), table.topic(), table.columns(), List.of(), table.changing(), table.sparse());
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public String origin(String name) {
        return origins.getOrDefault(name, name.substring(name.lastIndexOf('.') + 1));
    }

    @Override
    public Optional<String> model(String relation) {
        return Optional.ofNullable(models.get(relation));
    }

    @Override
    public List<String> defaultCollations() {
        return collations;
    }

    @Override
    public Table table(String name) {
        return Objects.requireNonNull(tables.get(name));
    }

    @Override
    public List<UserFunction> functions(String name) {
        return functions.apply(name);
    }
}

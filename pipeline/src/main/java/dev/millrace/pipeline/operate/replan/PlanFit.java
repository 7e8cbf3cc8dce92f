package dev.millrace.pipeline.operate.replan;

import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.sql.InputChange;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.pipeline.sql.ViewInputs;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a deployed query beside its present tables. No I/O.
 *
 * @param inputs by topic
 */
public record PlanFit(DeployedPart job, StoredQuery query, QueryPlan plan, Map<String, Input> inputs) {

    /**
     * A table as it is now.
     *
     * @param origin its name in its database; null if it is not known
     * @param writer null for a view, and for a topic from outside the pipeline
     */
    public record Input(
            Table table, @Nullable String origin, @Nullable DeployedPart writer, boolean isGone) {}

    /** Returns a problem for each view or check that reads a changed type or key. */
    public List<Problem> outdatedViews() {
        List<Problem> problems = new ArrayList<>();
        ViewInputs.tablesOf(job.config(), plan).forEach((view, tables) -> {
            String changes = tables.stream()
                    .flatMap(table -> InputChange.misfits(table, inputOf(table).table()).stream())
                    .collect(Collectors.joining(", "));
            if (!changes.isEmpty()) {
                problems.add(Code.OUTDATED_PLAN.of(
                        "{} may be wrong, since {}; run millrace recompute {}",
                        Term.table(view),
                        changes,
                        job.connector()));
            }
        });
        return problems;
    }

    /** Returns the first reason why the plan does not fit, with its remedy. */
    public Optional<String> misfit() {
        return plan.tables().stream()
                .flatMap(this::lossesOf)
                .map(lost -> lost + " is gone: restore it, or change the query and apply its file with --recompute")
                .findFirst()
                .or(() -> outdatedViews().stream().map(Problem::toString).findFirst());
    }

    private Stream<String> lossesOf(Table planned) {
        Input present = inputOf(planned);
        return present.isGone()
                ? Stream.of("the table of " + planned.topic())
                : planned.columns().stream()
                        .filter(column -> Column.named(
                                        column.name(), present.table().columns())
                                .isEmpty())
                        .map(column -> "column " + column.name() + " of " + planned.topic());
    }

    Input inputOf(Table planned) {
        return Objects.requireNonNull(inputs.get(planned.topic()));
    }
}

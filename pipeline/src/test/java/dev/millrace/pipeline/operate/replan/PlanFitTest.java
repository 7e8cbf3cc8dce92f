package dev.millrace.pipeline.operate.replan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.deployed.Wiring;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.sql.QueryPlanners;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.translate.QueryPlans;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlanFitTest {
    private static final Column ID = new Column("id", SqlType.of(ValueType.INT32));
    private static final Column REGION = new Column("region", SqlType.of(ValueType.INT32));
    private static final Column QTY = new Column("qty", SqlType.of(ValueType.INT32));
    private static final Column DECIMAL_QTY = new Column("qty", SqlType.of(ValueType.DECIMAL));
    private static final List<String> KEY = List.of("id", "region");
    private static final String VIEWS =
            "CREATE VIEW halves AS SELECT qty / 2 FROM orders; CREATE VIEW ids AS SELECT id FROM orders";

    private static final Catalog AS_PLANNED = new Catalog() {
        @Override
        public List<String> names() {
            return List.of("db.orders");
        }

        @Override
        public Table table(String name) {
            return orders(KEY, ID, REGION, QTY);
        }
    };

    private static Table orders(List<String> key, Column... columns) {
        return new Table("db.orders", "db.orders", List.of(columns), key, true);
    }

    private static PlanFit fitOfViews(Table present) {
        return fit(QueryPlanners.get().plan(VIEWS, "sales", AS_PLANNED), Map.of(), present);
    }

    private static PlanFit fit(List<Query> queries, Map<String, String> config, Table present) {
        QueryPlan plan = QueryPlans.of(queries, topic -> topic, null, 1);
        var job = new DeployedPart(
                "shop-sales",
                "shop",
                ConnectorType.JOB,
                config,
                null,
                List.of(),
                new Wiring(Set.of(), Set.of(), Set.of()));
        return new PlanFit(
                job, new StoredQuery("", ""), plan, Map.of("db.orders", new PlanFit.Input(present, null, null, false)));
    }

    @Test
    void a_changed_type_outdates_only_the_views_that_read_it() {
        assertThat(fitOfViews(orders(KEY, ID, REGION, DECIMAL_QTY)).outdatedViews())
                .singleElement()
                .hasToString(
                        "halves may be wrong, since column qty of db.orders has changed from integer to numeric; run millrace recompute shop-sales");
    }

    @Test
    void a_changed_type_outdates_only_the_checks_that_read_it() {
        String text = "-- large\nSELECT id FROM orders WHERE qty > 9\n-- negative\nSELECT id FROM orders WHERE id < 0";
        Query checks = ChecksQuery.plan("shop-checks", text, List.of("large", "negative"), AS_PLANNED);
        Map<String, String> config = Map.of(SqlJob.TEXT_SETTING, text, "job.settings.checks", "large,negative");

        assertThat(fit(List.of(checks), config, orders(KEY, ID, REGION, DECIMAL_QTY))
                        .outdatedViews())
                .extracting(problem -> problem.subject().name())
                .containsExactly("check large");
    }

    @Test
    void another_key_outdates_all_views() {
        assertThat(fitOfViews(orders(List.of("qty"), ID, REGION, QTY)).outdatedViews())
                .hasSize(2);
        assertThat(fitOfViews(orders(List.of(), ID, REGION, QTY)).outdatedViews())
                .hasSize(2);
    }

    @Test
    void a_shorter_key_and_unread_columns_fit() {
        var note = new Column("note", SqlType.of(ValueType.STRING));
        var region = new Column("region", SqlType.of(ValueType.STRING));

        assertThat(fitOfViews(orders(List.of("id"), ID, region, QTY, note)).misfit())
                .isEmpty();
    }

    @Test
    void a_lost_column_does_not_fit_but_leaves_no_mark_since_its_job_waits_for_it() {
        PlanFit fit = fitOfViews(orders(KEY, ID, REGION));

        assertThat(fit.misfit().orElseThrow()).startsWith("column qty of db.orders is gone");
        assertThat(fit.outdatedViews()).isEmpty();
    }
}

package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.Copy.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.connect.data.Schema;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Test;

class H2DescribedCopyTest extends DescribedCopySuite {

    H2DescribedCopyTest() {
        super(TestDatabase.H2);
    }

    @Test
    void a_table_keeps_its_schema_its_types_and_its_checks() {
        source("""
                create schema sales;
                create table sales.deals (id int primary key, tags varchar(5) array, stage enum('new', 'won'), total int check (total > 0));
                insert into sales.deals values (1, array['a'], 'won', 3)""");
        copy.run();

        String columns =
                "select column_name, data_type from information_schema.columns where table_schema = 'sales' order by 1";
        assertThat(rows(columns)).isEqualTo(texts(copy.from, columns));
        assertThatThrownBy(() -> target("update sales.deals set total = 0")).isInstanceOf(JdbiException.class);
    }

    @Test
    void a_warning_of_the_sink_is_about_the_topic_of_its_table_and_has_its_column() {
        copy.sink.put("table.name.format", "copy_of_${topic}");
        copy.add("t", 1, Schema.INT32_SCHEMA, 1).add("t", 2, Schema.STRING_SCHEMA, "many");

        Problem warning = onlyWarningOf(copy::write);

        assertThat(warning.subject()).isEqualTo(Term.table("t").as("public.copy_of_t"));
        assertThat(warning.text().terms()).contains(Term.column("v"));
    }

    @Test
    void a_warning_of_the_source_is_about_the_topic_of_its_table_and_has_its_column() {
        source("create table t (id int primary key, v decfloat) as select 1, 'NaN'");
        copy.source.set("topic.prefix=shop_");

        Problem warning = onlyWarningOf(copy::read);

        assertThat(warning.subject()).isEqualTo(Term.table("shop_t").as("table public.t"));
        assertThat(warning.text().terms()).contains(Term.column("v"));
    }

    private static Problem onlyWarningOf(Runnable work) {
        List<Problem> warnings = new CopyOnWriteArrayList<>();
        WarningListener.OF_THREAD.set((warning, log) -> warnings.add(warning));
        try {
            work.run();
        } finally {
            WarningListener.OF_THREAD.remove();
        }
        assertThat(warnings).hasSize(1);
        return warnings.get(0);
    }
}

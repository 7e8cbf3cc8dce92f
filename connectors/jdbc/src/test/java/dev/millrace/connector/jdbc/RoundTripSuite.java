package dev.millrace.connector.jdbc;

import dev.millrace.testing.Sample;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes a database's table of samples from SQL to Connect and back. Each type also travels as null. */
abstract class RoundTripSuite extends SourceFixture {

    private final Sample[] samples;
    private final String[] setUp;

    /** @param setUp statements that the samples need */
    RoundTripSuite(TestDatabase kind, Sample[] samples, String... setUp) {
        super(kind);
        this.samples = samples;
        this.setUp = setUp;
    }

    /** Returns SQL for a text that has all of a column's value. */
    String text(String column, String type) {
        return column;
    }

    /** Returns the literals that do not come back as they were. */
    Set<String> unwritable() {
        return Set.of();
    }

    @Test
    void reads_each_type() {
        sql(setUp);
        assertArrive(samples);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writes_each_value_back_unchanged(boolean tableExists) {
        List<Sample> written = Stream.of(samples)
                .filter(sample -> !unwritable().contains(sample.literal()))
                .toList();
        var creation = new StringJoiner(", ", "create table trips (id int primary key, ", ")");
        var insert = new StringJoiner(", ", "insert into trips values (1, ", ")");
        for (int i = 0; i < written.size(); i++) {
            creation.add("c" + i + " " + written.get(i).type());
            insert.add(written.get(i).literal());
        }
        sql(setUp);
        sql(creation.toString(), insert.toString(), "insert into trips (id) values (2)");
        try (Copy copy = new Copy(url, newDatabase())) {
            if (tableExists) {
                Copy.execute(copy.to, String.join(";\n", setUp) + ";\n" + creation);
            }

            copy.run();

            SoftAssertions softly = new SoftAssertions();
            for (int i = 0; i < written.size(); i++) {
                String query = "select " + text("c" + i, written.get(i).type()) + " from trips order by id";
                softly.assertThat(Copy.texts(copy.to, query))
                        .as("%s", written.get(i))
                        .hasSize(2)
                        .isEqualTo(Copy.texts(copy.from, query));
            }
            softly.assertAll();
        }
    }
}
